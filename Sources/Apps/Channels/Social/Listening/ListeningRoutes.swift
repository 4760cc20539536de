import AppCore
import Channels
import JSONDocuments
import Reporting

struct ListeningRoutes: Sendable {
    private struct ListeningSummaryQuery: APIModel {
        static let rules = ["filter": FieldRule(standard: [:]), "interval": FieldRule(standard: "day")]
        let filter: ListeningFilter
        let interval: ListeningSummary.Interval
    }

    private struct ListenedPostQuery: APIModel {
        static let rules = [
            "filter": FieldRule(standard: [:]), "limit": FieldRule(.integer(1...500), standard: 50),
            "cursor": FieldRule(.text(1...256)),
        ]
        let filter: ListeningFilter
        let limit: Int
        let cursor: String?
    }

    let rules: RuleStore
    let reports: Reports

    var routes: [Route] {
        let read = Access.permission(.readListening)
        return [
            Route(.post, "/social-listening/summary", "Count public posts", access: read, handler: summary),
            Route(.post, "/social-listening/posts", "List public posts, newest first", access: read, handler: posts),
            Route(
                .get, "/social-accounts", "List the accounts that an ingestion rule can name",
                access: .permission(.manageListening), query: Route.paging, handler: accounts),
        ]
    }

    @Sendable private func summary(
        _ call: Call, _ user: Principal, _ query: ListeningSummaryQuery
    ) async throws -> ListeningSummary {
        let visible = try await rules.current().topics
            .filter { user.seesAllDivisions || $0.value.division.map(user.divisions.contains) ?? true }
        let topics = visible.map { ListeningOption(id: $0, name: $1.name) }.sorted {
            ($0.name, $0.id) < ($1.name, $1.id)
        }
        return try await query.filter.summary(by: query.interval, visibleTopics: topics, from: reports, as: user)
    }

    @Sendable private func posts(
        _ call: Call, _ user: Principal, _ query: ListenedPostQuery
    ) async throws -> ItemList<ListenedPost> {
        try await query.filter.posts(cursor: query.cursor, limit: query.limit, from: reports, as: user, call.services)
    }

    @Sendable private func accounts(_ call: Call, _ user: Principal) async throws -> ItemList<ListeningOption> {
        let cursor = call.query["cursor"] ?? ""
        let options = try await rules.directory.accounts()
            .filter { SocialPlatform(rawValue: $0.channel) != nil && $0.isOwned(by: user) && $0.key > cursor }
            .map { ListeningOption(id: $0.key, name: "\($0.account.name) (\(type(of: $0.account).info.singular))") }
        return ItemList(options.sorted { $0.id < $1.id }, limit: call.limit, cursor: \.id)
    }
}
