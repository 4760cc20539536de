import AppCore
import Database
import JSONDocuments
import TandemSDK

/// Exports and erases the posts of an author, who need not be a customer. A body names the author, as URLs are logged.
enum AuthorRoutes {
    private struct SocialAuthor: APIModel {
        static let rules = [
            "author": FieldRule(.text(1...600), note: "The platform's id, or the handle in any case."),
            "cursor": FieldRule(.text(1...256), note: "The nextCursor of an export's previous page."),
        ]
        let platform: SocialPlatform
        let author: String
        let cursor: String?

        /// Also finds the posts that the author wrote under another handle.
        func condition(for user: Principal) -> SQL {
            """
            (\(user.seesAllDivisions) OR division = ANY(\(user.divisions))) AND author_key IN (
                SELECT author_key FROM social_posts
                WHERE platform = \(platform.rawValue) AND (
                    content->>'author' = \(author) OR lower(ltrim(content->>'handle', '@')) = lower(ltrim(\(author), '@'))))
            """
        }
    }

    private struct ErasedSocialPosts: APIModel {
        let posts: Int
    }

    private static let pageSize = 500

    static var routes: [Route] {
        let access = Access.permission(.eraseAuthors)
        return [
            Route(.post, "/social-authors/export", "Export an author's stored posts", access: access, handler: export),
            Route(.post, "/social-authors/erase", "Erase an author's stored posts", access: access, handler: erase),
        ]
    }

    @Sendable private static func export(
        _ call: Call, _ user: Principal, _ author: SocialAuthor
    ) async throws -> ItemList<ListenedPost> {
        try await ListenedPost.page(
            where: author.condition(for: user), cursor: author.cursor, limit: pageSize, in: call.services.database)
    }

    @Sendable private static func erase(
        _ call: Call, _ user: Principal, _ author: SocialAuthor
    ) async throws -> ErasedSocialPosts {
        let addresses: [String] = try await call.services.database.query(
            "SELECT DISTINCT content->>'author' AS address FROM social_posts WHERE \(sql: author.condition(for: user))"
        ).map { try $0.get("address") }
        for address in addresses where try await isHeld("\(author.platform.rawValue):\(address)", call.services) {
            throw Problem.conflict("The author is a customer with a legal hold. Release the hold first.")
        }
        return try await call.services.database.transaction { transaction in
            let rows = try await transaction.query(
                """
                WITH erased AS (DELETE FROM social_posts WHERE \(sql: author.condition(for: user)) RETURNING id)
                SELECT count(*) FROM erased
                """)
            let result = ErasedSocialPosts(posts: try rows[0].get("count"))
            guard result.posts > 0 else { return result }
            try await AuditLog.record(
                kind: "social-posts", id: author.platform.rawValue, before: result.json(), after: .none, by: user,
                at: call.services.now, in: transaction)
            return result
        }
    }

    /// Whether a customer with this handle has a legal hold, in any division.
    private static func isHeld(_ handle: String, _ services: Services) async throws -> Bool {
        let officer = Principal(
            id: "apps:\(Social.name)", name: Social.name, clusterRoles: [.compliance], divisions: ["*"], permissions: []
        )
        let cluster = services.cluster.client(for: officer)
        let customers: [JSONValue]
        do {
            customers = try await cluster.json("customers?handle=\(FormEncoding.escape(handle))")["items"]?.list ?? []
        } catch let error as TandemError where error.status == 400 || error.status == 422 {
            // No customer can have a handle that the cluster refuses.
            return false
        }
        for id in customers.compactMap({ $0["id"]?.text }) {
            if try await cluster.json("customers/\(id)/legal-hold")["active"] == true { return true }
        }
        return false
    }
}
