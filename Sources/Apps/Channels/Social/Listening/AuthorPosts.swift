import AppCore
import Database

/// The stored posts of one author in a user's divisions, also those written under another handle.
struct AuthorPosts {
    let platform: SocialPlatform
    /// The platform's id, or the handle in any case.
    let author: String
    let user: Principal
    let services: Services

    private var condition: SQL {
        """
        (\(user.seesAllDivisions) OR division = ANY(\(user.divisions))) AND author_key IN (
            SELECT author_key FROM social_posts
            WHERE platform = \(platform.rawValue) AND (
                content->>'author' = \(author)
                OR lower(ltrim(content->>'handle', '@')) = lower(ltrim(\(author), '@'))))
        """
    }

    func export(cursor: String?, limit: Int) async throws -> ItemList<ListenedPost> {
        try await ListenedPost.page(
            where: condition, cursor: cursor, limit: limit, skipsUnreadable: false, services, in: services.database)
    }

    /// Deletes the posts, unless the author has a legal hold.
    func erase() async throws -> ErasedSocialPosts {
        let addresses: [String] = try await services.database.query(
            "SELECT DISTINCT content->>'author' AS address FROM social_posts WHERE \(sql: condition)"
        ).map { try $0.get("address") }
        for address in addresses where try await services.isHeld("\(platform.rawValue):\(address)") {
            throw Problem.conflict("The author is a customer with a legal hold. Release the hold first.")
        }
        return try await services.database.transaction { transaction in
            try await UnscoredPost.discard(ofAuthors: addresses.map(platform.authorKey), in: transaction)
            try await SocialData(services).erasedPosts.add(where: condition, in: transaction)
            let rows = try await transaction.query(
                """
                WITH erased AS (DELETE FROM social_posts WHERE \(sql: condition) RETURNING id)
                SELECT count(*) FROM erased
                """)
            let result = ErasedSocialPosts(posts: try rows[0].get("count"))
            guard result.posts > 0 else { return result }
            try await AuditLog.record(
                kind: "social-posts", id: platform.rawValue, before: result.json(), after: .none, by: user,
                at: services.now, in: transaction)
            return result
        }
    }
}
