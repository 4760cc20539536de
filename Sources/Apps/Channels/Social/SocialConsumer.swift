import AppCore
import Channels
import Database
import JSONDocuments
import TandemSDK

/// Links each social conversation to its posts, and subscribes the agent who accepts it.
struct SocialConsumer: FeedConsumer {
    private static let connected = "com.tandem.conversation.connected.v1"
    private static let posted = "com.tandem.conversation.messagePosted.v1"

    let name = "social"
    let eventTypes: EventSelection = ["conversation.connected", "conversation.messagePosted"]
    let batchInterval = Duration.milliseconds(250)
    private let directory: ChannelDirectory
    private let data: SocialData

    init(_ directory: ChannelDirectory, _ services: Services) {
        self.directory = directory
        data = SocialData(services)
    }

    func isAffected(by events: [TandemEvent], in database: Database) async throws -> Bool {
        let ids = events.map { String($0.subject.trimmingPrefix("conversation/")) }
        return try await !data.socialConversations(among: ids, in: database).isEmpty
    }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        let relevant = Dictionary(grouping: events.filter { $0.type == Self.connected || $0.type == Self.posted }) {
            String($0.subject.trimmingPrefix("conversation/"))
        }
        for (conversation, platform) in try await link(Array(relevant.keys), in: transaction) {
            guard let event = relevant[conversation.id]?.last(where: { $0.type == Self.connected }),
                let agent = event.document["data"]?["agent"]?.text,
                // A Facebook or Instagram account without public posts does not route by subscription.
                try await directory.account(conversation.thread.account)?.account.mediaType == "social"
            else { continue }
            try await SocialSubscription.add(agent, to: conversation, on: platform, at: event.time, in: transaction)
        }
    }

    /// Links the posts that were routed during a gap. Conversations that were accepted then subscribe no agent.
    func resynchronize(in database: Database) async throws {
        var cursor = 0
        while let row = try await database.query(
            """
            SELECT id, account, routed_thread FROM social_posts
            WHERE id > \(cursor) AND routed_thread IS NOT NULL AND conversation IS NULL ORDER BY id LIMIT 1
            """
        ).first {
            cursor = try row.get("id")
            let context = try await directory.account(row.get("account"))
            guard let conversation = try await context?.conversation(ofThread: row.get("routed_thread")) else {
                continue
            }
            try await database.transaction { _ = try await link([conversation], in: $0) }
        }
    }

    /// Returns the social conversations among these.
    private func link(
        _ ids: [String], in transaction: Transaction
    ) async throws -> [(ChannelConversation, SocialPlatform)] {
        let social = try await data.socialConversations(among: ids, in: transaction)
        guard !social.isEmpty else { return [] }
        try await transaction.lock(SocialData.lock)
        let erased = try await ErasedConversations.among(ids, in: transaction)
        let remaining = social.filter { !erased.contains($0.0.id) }
        for (conversation, platform) in remaining {
            let thread = conversation.thread
            let author = platform.authorKey(thread.address)
            try await transaction.query(
                """
                WITH linked AS (INSERT INTO social_conversations VALUES (\(conversation.id)) ON CONFLICT DO NOTHING)
                UPDATE social_posts SET conversation = \(conversation.id) WHERE author_key = \(author)
                AND account = \(thread.account) AND routed_thread = \(thread.key) AND conversation IS NULL
                """)
        }
        return remaining
    }
}
