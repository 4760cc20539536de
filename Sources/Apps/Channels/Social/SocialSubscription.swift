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

    static var routes: [Route] {
        let access = Access.permission(.useDesktop)
        return [
            Route(
                .get, "/social-subscriptions", "List the social contacts who reach you first", access: access,
                query: Route.paging, handler: list),
            Route(.delete, "/social-subscriptions/{id}", "Unsubscribe from a contact", access: access, handler: delete),
        ]
    }

    static func agent(
        for address: String, _ context: ChannelContext, in transaction: Transaction
    ) async throws -> String? {
        try await transaction.query(
            """
            SELECT agent FROM social_subscriptions
            WHERE account = \(context.key) AND address = \(address.storable(600)) AND expires_at > \(context.services.now)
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
            VALUES (\(thread.account), \(thread.address), \(platform.rawValue), \(thread.name), \(agent), \(conversation.id),
                \(time + lifetime))
            ON CONFLICT (account, address) DO UPDATE SET id = DEFAULT, name = excluded.name, agent = excluded.agent,
                conversation = excluded.conversation, expires_at = excluded.expires_at
            WHERE old.expires_at <= excluded.expires_at
            """)
    }

    @Sendable private static func list(_ call: Call, _ user: Principal) async throws -> ItemList<SocialSubscription> {
        let items: [SocialSubscription] = try await call.services.database.query(
            """
            SELECT \(sql: item) FROM social_subscriptions
            WHERE agent = \(user.id) AND expires_at > \(call.services.now) AND id < \(call.descendingCursor())
            ORDER BY id DESC LIMIT \(call.limit + 1)
            """
        ).map { try $0.json("item") }
        return ItemList(items, limit: call.limit, cursor: \.id)
    }

    /// Also succeeds if the subscription has just expired or passed to another agent.
    @Sendable private static func delete(_ call: Call, _ user: Principal) async throws -> NoContent {
        try await call.services.database.query(
            "DELETE FROM social_subscriptions WHERE agent = \(user.id) AND id::text = \(call["id"])")
        return NoContent()
    }
}
