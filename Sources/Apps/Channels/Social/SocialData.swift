import AppCore
import Channels
import Database
import Foundation
import TandemSDK

/// Erases and exports a customer's subscriptions and all of their posts, also those that reached no agent.
struct SocialData: AddressKeyedData, ConversationAddressData {
    /// The customer's handle of a post's author.
    static let handle: SQL = "platform || ':' || (content->>'author')"
    /// Keeps the feed consumer from linking a conversation during its erasure.
    static let lock = "social conversations"

    let kind = "socialPosts"
    private let services: Services
    /// By the kind of account.
    private var platforms: [String: SocialPlatform] = [:]

    init(_ services: Services) {
        self.services = services
        for kind in services.providers(of: (any ChannelFeature.Type).self).flatMap({ $0.accountKinds }) {
            platforms[kind.info.path] = SocialPlatform(rawValue: kind.channel)
        }
    }

    func socialConversations(
        among ids: [String], in database: some SQLExecutor
    ) async throws -> [(ChannelConversation, SocialPlatform)] {
        try await ChannelConversation.among(ids, in: database).compactMap { conversation in
            platforms[String(conversation.thread.account.prefix { $0 != "/" })].map { (conversation, $0) }
        }
    }

    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT conversation FROM social_conversations WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func addresses(of conversation: String, in transaction: Transaction) async throws -> [String] {
        try await socialConversations(among: [conversation], in: transaction).map {
            "\($1.rawValue):\($0.thread.address)"
        }
    }

    func erase(address: String, receivedBy time: Date, in transaction: Transaction) async throws {
        try await transaction.lock(Self.lock)
        try await erase(identifiers: services.withoutHeld([address]), receivedBy: time, in: transaction)
    }

    func arrivals(under address: String) -> SQL {
        "SELECT time FROM social_posts WHERE author_key = ANY(\(Self.authors([address])))"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        try await transaction.lock(Self.lock)
        try await expire(conversations, in: transaction)
    }

    func redact(_ redactions: [Redaction], of conversation: String, in transaction: Transaction) async throws {
        for (own, platform) in try await socialConversations(among: [conversation], in: transaction) {
            try await UnscoredPost.discard(ofAuthors: [platform.authorKey(own.thread.address)], in: transaction)
            let references = try await own.references(of: redactions.textNumbers, in: transaction)
            try await transaction.query(
                """
                UPDATE social_posts SET content = content || jsonb_build_object('text', \(Redaction.placeholder)::text)
                WHERE author_key = \(platform.authorKey(own.thread.address)) AND content->>'reference' = ANY(\(references))
                """)
        }
    }

    /// Those that were erased by their author, who need not be a customer.
    var erasedPosts: ErasedItems { ErasedItems("social_posts", key: "social_posts.key", services) }

    func eraseItemsFromRestored(in transaction: Transaction) async throws {
        let isErased = try await erasedPosts.erasedSinceBackup(in: transaction)
        let authors: [String] = try await transaction.query(
            "DELETE FROM social_posts WHERE \(sql: isErased) RETURNING author_key"
        ).map { try $0.get("author_key") }
        try await UnscoredPost.discard(ofAuthors: authors, in: transaction)
    }

    func storedIdentifiers(in transaction: Transaction) -> SQL {
        "SELECT \(sql: Self.handle) AS identifier FROM social_posts"
    }

    func erase(identifiers: [String], receivedBy time: Date, in transaction: Transaction) async throws {
        try await UnscoredPost.discard(ofAuthors: Self.authors(identifiers), in: transaction)
        try await transaction.query(
            "DELETE FROM social_posts WHERE author_key = ANY(\(Self.authors(identifiers))) AND time <= \(time)")
    }

    func export(_ subject: DataSubject, limit: Int) async throws -> KeyValuePairs<String, SQL> {
        let isListed = try await isByAuthor(of: subject.conversations, in: services.database)
        return [
            "socialPostsByHandle": """
            SELECT \(sql: ListenedPost.item) FROM social_posts
            WHERE author_key = ANY(\(Self.authors(subject.identifiers))) AND NOT \(sql: isListed)
                AND \(sql: subject.isVisible("division"))
            ORDER BY time, id LIMIT \(limit)
            """
        ]
    }

    private static func authors(_ identifiers: [String]) -> [String] {
        identifiers.compactMap { handle in
            let platform = String(handle.prefix { $0 != ":" })
            return SocialPlatform(rawValue: platform)?.authorKey(String(handle.dropFirst(platform.count + 1)))
        }
    }

    /// The posts stay for their topics' retention.
    func expire(_ conversations: [String], in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM social_conversations WHERE conversation = ANY(\(conversations))")
    }

    func export(_ conversations: [String], limit: Int) async throws -> KeyValuePairs<String, SQL> {
        let isTheirs = try await isByAuthor(of: conversations, in: services.database)
        return [
            "socialPosts": """
            SELECT \(sql: ListenedPost.item) FROM social_posts WHERE \(sql: isTheirs)
            ORDER BY time, id LIMIT \(limit)
            """,
            "socialSubscriptions": """
            SELECT \(sql: SocialSubscription.item) FROM social_subscriptions WHERE conversation = ANY(\(conversations))
            ORDER BY id LIMIT \(limit)
            """,
        ]
    }

    /// Reads the threads, because the feed consumer may not have linked a conversation.
    private func isByAuthor(of conversations: [String], in database: some SQLExecutor) async throws -> SQL {
        let social = try await socialConversations(among: conversations, in: database)
        let authors = social.map { $1.authorKey($0.thread.address) }
        return "author_key = ANY(\(authors))"
    }
}
