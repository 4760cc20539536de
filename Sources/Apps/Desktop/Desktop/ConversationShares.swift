import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments

/// The users to whom colleagues have given the right to read a conversation, by a mention or a link in a team chat.
///
/// A share is no exception to divisions: the cluster checks the reader's at every request.
package enum ConversationShares: ConversationShareSource {
    struct Share: APIModel {
        struct SharingUser: APIModel {
            static let rules = ["name": FieldRule(note: "Absent if the user is disabled or deleted.")]
            let id: String
            let name: String?
        }

        static let schemaName = "ConversationShare"

        let user: SharingUser
        let sharedBy: SharingUser
        let expiresAt: Date
    }

    private static let lifetime: TimeInterval = 30 * 86_400
    private static let listLimit = 500
    private static let auditKind = "conversation-shares"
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
                AND time > \(services.now - lifetime)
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
            kind: auditKind, id: reader.conversation, before: nil,
            after: ["users": .list(recipients.map(JSONValue.text))], by: reader.user, at: services.now, in: transaction)
    }

    /// Returns the newest shares that are in force.
    static func shares(of conversation: String, _ services: Services) async throws -> [Share] {
        let rows = try await services.database.query(
            """
            SELECT * FROM conversation_shares WHERE conversation = \(conversation) AND time > \(services.now - lifetime)
            ORDER BY time DESC, user_id LIMIT \(listLimit)
            """)
        var names: [String: String] = [:]
        for id in Set<String>(try rows.flatMap { [try $0.get("user_id"), try $0.get("shared_by")] }) {
            names[id] = try await services.sessions.currentPrincipal(id)?.name
        }
        func user(_ id: String) -> Share.SharingUser { .init(id: id, name: names[id]) }
        return try rows.map {
            Share(
                user: user(try $0.get("user_id")), sharedBy: user(try $0.get("shared_by")),
                expiresAt: try $0.get("time", as: Date.self) + lifetime)
        }
    }

    /// Ends a share and the alert of its mention, and audits that. Without a share it has no effect.
    static func withdraw(from user: String, by reader: ConversationReader, _ services: Services) async throws {
        let conversation = reader.conversation
        try await services.database.transaction { transaction in
            let rows = try await transaction.query(
                "DELETE FROM conversation_shares WHERE conversation = \(conversation) AND user_id = \(user) RETURNING 1"
            )
            guard !rows.isEmpty else { return }
            try await Revocable.conversationShare.note(["\(conversation) \(user)"], services.hub, in: transaction)
            try await AlertInbox(services).resolve("mention/\(conversation)/\(user)", in: transaction)
            try await AuditLog.record(
                kind: auditKind, id: conversation, before: ["users": [.text(user)]], after: nil, by: reader.user,
                at: services.now, in: transaction)
        }
    }

    static func remove(user: String, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM conversation_shares WHERE user_id = \(user)")
    }
}
