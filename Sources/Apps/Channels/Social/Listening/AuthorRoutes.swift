import AppCore
import JSONDocuments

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

        func posts(for user: Principal, _ services: Services) -> AuthorPosts {
            AuthorPosts(platform: platform, author: author, user: user, services: services)
        }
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
        try await author.posts(for: user, call.services).export(cursor: author.cursor, limit: pageSize)
    }

    @Sendable private static func erase(
        _ call: Call, _ user: Principal, _ author: SocialAuthor
    ) async throws -> ErasedSocialPosts {
        try await author.posts(for: user, call.services).erase()
    }
}
