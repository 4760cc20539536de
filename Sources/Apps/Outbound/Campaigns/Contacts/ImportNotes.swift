import AppCore
import Database
import Foundation

/// Decides which entries of a do-not-contact file become revocations, so that a registry cannot fill the key file.
///
/// A file can be imported again, which a person's own opt-out cannot. A restore names the lists that need that.
struct ImportNotes {
    /// The notes of all imports together.
    static let limit = 100_000
    /// An older note gives way to the next import.
    static let period: TimeInterval = 90 * 86_400
    static let sourcePrefix = "import:"
    private static let isImported: SQL = "starts_with(state->>'source', \(sourcePrefix))"

    private let list: String
    private let services: Services
    private let transaction: Transaction
    private let capacity: Int
    private var count = 0

    init(of list: String, _ services: Services, in transaction: Transaction) async throws {
        self.list = list
        self.services = services
        self.transaction = transaction
        let kept = try await Revocable.doNotContact.count(
            where: Self.isImported, since: services.now - Self.period, in: transaction)
        capacity = max(0, Self.limit - kept)
    }

    mutating func add(_ ids: some Collection<String>) async throws {
        let keys = ids.prefix(max(0, capacity - count)).map { "\(list) \($0)" }
        count += ids.count
        try await Revocable.doNotContact.note(keys, services.hub, in: transaction)
    }

    /// Notes the import itself, under a key of the form `list seconds whole` or `list seconds part`.
    func finish() async throws {
        guard count > 0 else { return }
        let key = "\(list) \(Int(services.now.timeIntervalSince1970)) \(count <= capacity ? "whole" : "part")"
        try await Revocable.doNotContactImport.note([key], services.hub, in: transaction)
        try await Revocable.doNotContact.discard(
            where: Self.isImported, before: services.now - Self.period, in: transaction)
    }
}
