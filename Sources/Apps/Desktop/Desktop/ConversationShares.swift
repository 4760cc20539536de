import AppCore
import Database
import Foundation
import JSONDocuments

/// The users to whom colleagues have given the right to read a conversation, by a mention or a link in a team chat.
///
/// A share is no exception to divisions: the cluster checks the reader's at every request.
package enum ConversationShares: ConversationShareSource {
    static let days = 30
    static let migration = """
        CREATE TABLE conversation_shares (
            conversation text, user_id text, shared_by text NOT NULL, time timestamptz NOT NULL,
            PRIMARY KEY (conversation, user_id)
        );
        ALTER TABLE notes ADD COLUMN mentions json;
        """

    package static func isShared(_ conversation: String, with user: String, _ services: Services) async throws -> Bool {
        try await !services.database.query(
            """
            SELECT FROM conversation_shares WHERE conversation = \(conversation) AND user_id = \(user)
                AND time > \(services.now - TimeInterval(days * 86_400))
            """
        ).isEmpty
    }

    /// Adds or renews the shares, and audits them. Call `ErasedConversations.refuse` first.
    package static func add(
        _ users: [String], by reader: ConversationReader, _ services: Services, in transaction: Transaction
    ) async throws {
        let recipients = Set(users).subtracting([reader.user.id]).sorted()
        guard !recipients.isEmpty else { return }
        try await transaction.query(
            """
            INSERT INTO conversation_shares
            SELECT \(reader.conversation), unnest(\(recipients)::text[]), \(reader.user.id), \(services.now)
            ON CONFLICT (conversation, user_id) DO UPDATE SET shared_by = excluded.shared_by, time = excluded.time
            """)
        try await AuditLog.record(
            kind: "conversation-shares", id: reader.conversation, before: nil,
            after: ["users": .list(recipients.map(JSONValue.text))], by: reader.user, at: services.now, in: transaction)
    }

    static func remove(user: String, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM conversation_shares WHERE user_id = \(user)")
    }
}
