import AppCore
import Database

/// The highest message number that each side of a conversation has read.
package struct ReadMarks: APIModel {
    package let customer: Int
    package let agent: Int

    package static func of(_ conversation: String, _ services: Services) async throws -> ReadMarks {
        try await services.database.query("SELECT * FROM read_marks WHERE conversation = \(conversation)").first?
            .decode() ?? ReadMarks(customer: 0, agent: 0)
    }

    /// Moves the marks forward, never back, and signals the change.
    @discardableResult
    package static func advance(
        _ conversation: String, customer: Int = 0, agent: Int = 0, _ services: Services
    ) async throws -> ReadMarks {
        let rows = try await services.database.query(
            """
            INSERT INTO read_marks VALUES (\(conversation), \(customer), \(agent)) ON CONFLICT (conversation) DO UPDATE
            SET customer = greatest(read_marks.customer, excluded.customer),
                agent = greatest(read_marks.agent, excluded.agent)
            RETURNING *
            """)
        let marks: ReadMarks = try rows[0].decode()
        let details = ["from": agent > 0 ? "agent" : "customer", signalDetail: "\(marks.customer) \(marks.agent)"]
        services.hub.publish(ConversationSignal.read.on(conversation, details))
        return marks
    }
}

extension ReadMarks {
    package static let signalDetail = "numbers"

    /// Returns nil for any other signal than `read`, and for one from release 5f47f1c.
    package init?(_ signal: Signal) {
        let numbers = signal.details[Self.signalDetail]?.split(separator: " ").compactMap { Int($0) } ?? []
        guard numbers.count == 2 else { return nil }
        self.init(customer: numbers[0], agent: numbers[1])
    }
}
