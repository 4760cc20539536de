import AppCore
import Database

/// One browser on one site.
struct TrackedVisitor: Decodable, Sendable {
    let id: String
    let division: String
    /// The visitor's own record among the cluster's customers, which holds its journey.
    let record: String?
    /// The customer who has the visitor's email address.
    let customer: String?
    private(set) var name: String?
    private(set) var email: String?

    static func find(_ id: String, in database: some SQLExecutor) async throws -> TrackedVisitor? {
        try await database.query("SELECT * FROM web_visitors WHERE id = \(id)").first?.decode(Self.self)
    }

    /// Stores details that the visitor has submitted.
    /// The first address stays, because the journey has joined its customer.
    mutating func identify(
        _ address: String, name: String?, _ services: Services, in transaction: Transaction
    ) async throws {
        let address = address.lowercased()
        guard email == nil || email == address else { return }
        email = address
        self.name = name.flatMap { $0.isEmpty ? nil : String($0.prefix(100)) } ?? self.name
        try await transaction.query("UPDATE web_visitors SET email = \(email), name = \(self.name) WHERE id = \(id)")
        guard customer == nil else { return }
        try await services.jobs.schedule(VisitorRecords.identifyName, key: id, at: services.now, in: transaction)
    }
}
