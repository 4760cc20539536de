import AppCore
import Database
import Foundation
import MessageStore

/// An agent's mail that waits for a supervisor's decision, or has one.
struct MailReview: APIModel {
    enum State: String, Choice {
        case pending, approved, rejected
    }

    static let table: SQL = "mail_reviews JOIN mail_outgoing USING (id)"
    static let rules = ["position": FieldRule(note: "Rises in the order of arrival.")]

    let id: String
    let position: Int
    let conversation: String
    let division: String
    let queue: String
    let agent: String
    let agentName: String
    let mail: OutgoingMail
    let text: String
    let files: [StoredFile]
    let time: Date
    let state: State
    let reviewer: String?
    let reviewerName: String?
    let comment: String?
    let decidedAt: Date?

    init(_ row: Row) throws {
        (id, position, conversation) = try (row.get("id"), row.get("position"), row.get("conversation"))
        (division, queue, time) = try (row.get("division"), row.get("queue"), row.get("time"))
        (agent, agentName) = try (row.get("agent"), row.get("agent_name"))
        (mail, text, files) = try (row.json("mail"), row.get("text"), row.json("files"))
        state = State(rawValue: try row.get("state")) ?? .pending
        (reviewer, reviewerName) = try (row.optional("reviewer"), row.optional("reviewer_name"))
        (comment, decidedAt) = try (row.optional("comment"), row.optional("decided_at"))
    }

    /// - Parameter clauses: the query after its `WHERE`.
    static func all(where clauses: SQL, in database: some SQLExecutor) async throws -> [MailReview] {
        try await database.query("SELECT * FROM \(sql: table) WHERE \(sql: clauses)").map(MailReview.init)
    }

    /// Selects the reviews of a conversation's mails, and the rejections that were returned to it.
    static func concerns(_ conversation: String) -> SQL {
        """
        id IN (SELECT id FROM mail_outgoing WHERE conversation = \(conversation)
            UNION SELECT id FROM mail_reviews WHERE returned_to = \(conversation))
        """
    }
}
