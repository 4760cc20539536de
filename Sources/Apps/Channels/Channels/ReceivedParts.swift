import AppCore
import Database
import JSONDocuments

/// A received message with the numbers of all the parts into which it was split, for redactions of its adapter's data.
package struct ReceivedParts: Sendable {
    private let id: Int
    package let number: Int
    package let numbers: [Int]
    package var details: [String: String]

    /// Returns a conversation's messages, oldest first, and locks them if `database` is a transaction.
    package static func all(in conversation: String, _ database: some SQLExecutor) async throws -> [ReceivedParts] {
        let length = ReceiveJob.digestLength
        return try await database.query(
            """
            SELECT id, number, details::text, to_json(number || ARRAY(
                SELECT part.number FROM inbound_messages part
                WHERE part.conversation = incoming.conversation AND part.number > incoming.number
                    AND left(outside_id, \(length)::integer) = left(external_id, \(length)::integer)))::text AS numbers
            FROM channel_incoming incoming WHERE conversation = \(conversation) ORDER BY number FOR UPDATE
            """
        ).map {
            try ReceivedParts(
                id: $0.get("id"), number: $0.get("number"), numbers: $0.json("numbers"), details: $0.json("details"))
        }
    }

    /// Returns the conversation of the message whose `original` is this file, if that message has the detail `marker`.
    package static func conversation(
        ofOriginal file: String, having marker: String, _ database: some SQLExecutor
    ) async throws -> String? {
        try await database.query(
            """
            SELECT conversation FROM conversation_files JOIN channel_incoming USING (conversation)
            WHERE file = \(file) AND details->>'original' = file AND details ? \(marker)
            """
        ).first?.get("conversation")
    }

    package func saveDetails(in transaction: Transaction) async throws {
        let stored = JSONValue.object(details.map { .init($0.key, .text($0.value)) })
        try await transaction.query("UPDATE channel_incoming SET details = \(stored.encodedText) WHERE id = \(id)")
    }
}
