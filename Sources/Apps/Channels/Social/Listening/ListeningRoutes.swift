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
        let selected = topics.map(\.id).filter { query.filter.topics.isEmpty || query.filter.topics.contains($0) }
        return try await query.filter.read(from: reports, as: user) { range, condition, transaction in
            let starts = try await ListeningSummary.starts(of: query.interval, within: range, in: transaction)
            let groups = try await ListeningSummary.groups(
                where: condition, starts: starts, topics: selected, in: transaction)
            return ListeningSummary(intervals: starts, to: range.upperBound, topics: topics, groups: groups)
        }
    }

    @Sendable private func posts(
        _ call: Call, _ user: Principal, _ query: ListenedPostQuery
    ) async throws -> ItemList<ListenedPost> {
        try await query.filter.read(from: reports, as: user) { _, condition, transaction in
            try await ListenedPost.page(where: condition, cursor: query.cursor, limit: query.limit, in: transaction)
        }
    }

    @Sendable private func accounts(_ call: Call, _ user: Principal) async throws -> ItemList<ListeningOption> {
        let cursor = call.query["cursor"] ?? ""
        let options = try await rules.directory.accounts()
            .filter { SocialPlatform(rawValue: $0.channel) != nil && $0.isOwned(by: user) && $0.key > cursor }
            .map { ListeningOption(id: $0.key, name: "\($0.account.name) (\(type(of: $0.account).info.singular))") }
        return ItemList(options.sorted { $0.id < $1.id }, limit: call.limit, cursor: \.id)
    }
}
