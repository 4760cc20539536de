import AppCore
import Database
import Foundation

/// The addresses that a division's agents have entered themselves, such as a depot's, for completion.
struct RecipientStore {
    static let matchLimit = 8
    /// A search reads only this many of the division's newest rows.
    private static let scanLimit = 10_000

    let database: Database

    func add(_ addresses: [String], of conversation: String, division: String, at time: Date) async throws {
        try await database.transaction { transaction in
            try await ErasedConversations.refuse(conversation, in: transaction)
            try await transaction.query(
                """
                INSERT INTO mail_recipients SELECT \(conversation), unnest(\(addresses)::text[]), \(division), \(time)
                ON CONFLICT DO NOTHING
                """)
        }
    }

    /// Returns the addresses that contain the text: those that start with it first, and then the most used.
    func matching(_ text: String, in division: String) async throws -> [String] {
        try await database.query(
            """
            SELECT address FROM (
                SELECT address, strpos(lower(address), lower(\(text))) AS found FROM mail_recipients
                WHERE division = \(division) ORDER BY time DESC LIMIT \(Self.scanLimit)) recent
            WHERE found > 0 GROUP BY address ORDER BY min(found) > 1, count(*) DESC, address LIMIT \(Self.matchLimit)
            """
        ).map { try $0.get("address") }
    }
}
