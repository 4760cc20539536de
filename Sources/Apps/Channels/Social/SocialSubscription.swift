import AppCore
import Channels
import Database
import Foundation

/// An agent's claim to be asked first when a contact writes to an account again. A contact has one for each account.
struct SocialSubscription: APIModel {
    private static let lifetime: TimeInterval = 30 * 86_400
    /// Selects a row of `social_subscriptions` as the JSON column `item`.
    static let item: SQL = """
        json_build_object(
            'id', id::text, 'platform', platform, 'address', address, 'name', name, 'conversation', conversation,
            'expiresAt', expires_at) AS item
        """

    let id: String
    let platform: SocialPlatform
    let address: String
    let name: String?
    let conversation: String
    let expiresAt: Date

    static func agent(
        for address: String, _ context: ChannelContext, in transaction: Transaction
    ) async throws -> String? {
        try await transaction.query(
            """
            SELECT agent FROM social_subscriptions
            WHERE account = \(context.key) AND address = \(address.storable(600))
                AND expires_at > \(context.services.now)
            """
        ).first?.get("agent")
    }

    /// Replaces an older subscription to the conversation's contact.
    static func add(
        _ agent: String, to conversation: ChannelConversation, on platform: SocialPlatform, at time: Date,
        in transaction: Transaction
    ) async throws {
        let thread = conversation.thread
        try await transaction.query(
            """
            INSERT INTO social_subscriptions AS old (account, address, platform, name, agent, conversation, expires_at)
            VALUES (\(thread.account), \(thread.address), \(platform.rawValue), \(thread.name), \(agent),
                \(conversation.id),
                \(time + lifetime))
            ON CONFLICT (account, address) DO UPDATE SET id = DEFAULT, name = excluded.name, agent = excluded.agent,
                conversation = excluded.conversation, expires_at = excluded.expires_at
            WHERE old.expires_at <= excluded.expires_at
            """)
    }

    /// Returns the newest subscriptions first.
    static func list(
        of agent: String, before cursor: Int, limit: Int, _ services: Services
    ) async throws -> ItemList<SocialSubscription> {
        let rows = try await services.database.query(
            """
            SELECT * FROM social_subscriptions
            WHERE agent = \(agent) AND expires_at > \(services.now) AND id < \(cursor)
            ORDER BY id DESC LIMIT \(limit + 1)
            """
        )
        return try ItemList(rows: rows, limit: limit, services)
    }

    static func delete(_ id: String, of agent: String, in database: Database) async throws {
        try await database.query("DELETE FROM social_subscriptions WHERE agent = \(agent) AND id::text = \(id)")
    }
}
