import AppCore
import Database
import JSONDocuments
import TandemSDK

/// Gives each queue at most one script, one screen pop and one copilot.
package enum QueueAssignments: String {
    case script, copilot
    case screenPop = "screen pop"

    private struct Assignment: Decodable {
        let queue: String
        let document: String
    }

    package static let rule = FieldRule(.identifier, standard: [], count: 0...1_000, unique: "", references: "queues")

    package static func problems(
        of queues: [String], in division: String?, _ services: Services
    ) async throws -> [FieldProblem] {
        let cluster = services.cluster.client(forChannel: AgentScripts.name)
        var problems: [FieldProblem] = []
        for (index, id) in queues.enumerated() {
            let queue: DocumentScope? = try await cluster.referencedDocument("queues", id)
            guard queue == nil || (division != nil && queue?.division != division) else { continue }
            problems.append(
                FieldProblem("/queues/\(index)", "does not exist" + (division == nil ? "" : " in this division")))
        }
        return problems
    }

    package func document(of queue: String, in database: Database) async throws -> String? {
        try await database.query("SELECT document FROM queue_guidance WHERE queue = \(queue) AND kind = \(rawValue)")
            .first?.get("document")
    }

    package func isUsed(in database: some SQLExecutor) async throws -> Bool {
        try await !database.query("SELECT FROM queue_guidance WHERE kind = \(rawValue) LIMIT 1").isEmpty
    }

    /// Returns a problem for each of the queues that another document has.
    func conflicts(of queues: [String], with id: String, in database: some SQLExecutor) async throws -> [FieldProblem] {
        let rows = try await database.query(
            "SELECT * FROM queue_guidance WHERE queue = ANY(\(queues)) AND kind = \(rawValue) AND document <> \(id)")
        return try rows.decode(Assignment.self).map { other in
            FieldProblem(
                "/queues/\(queues.firstIndex(of: other.queue) ?? 0)", "already has the \(rawValue) '\(other.document)'")
        }
    }

    package func assign(_ queues: [String], to id: String, in transaction: Transaction) async throws {
        let taken = try await conflicts(of: queues, with: id, in: transaction)
        guard taken.isEmpty else { throw Problem.invalid(taken) }
        try await transaction.query("DELETE FROM queue_guidance WHERE kind = \(rawValue) AND document = \(id)")
        try await transaction.query("INSERT INTO queue_guidance SELECT unnest(\(queues)::text[]), \(rawValue), \(id)")
    }
}
