import AppsTestSupport
import HTTPTypes
import JSONDocuments
import Testing

/// Report queries that are refused before they read any facts.
@Suite(.applications) struct ReportQueryRouteTests {
    private static let badQueries: [(JSONValue, String)] = [
        (["view": "queue"], "/view"),
        (["columns": ["offered", "occupancy"]], "/columns/1"),
        (["groupBy": ["colour"]], "/groupBy/0"),
        (["filters": ["colour": ["red"]]], "/filters/colour"),
        (["sort": "offered\""], "/sort"),
        (["timeZone": "UTC+3"], "/timeZone"),
        (["from": "2025-02-30", "to": "2025-03-05"], "/from"),
        (["from": "yesterday", "to": "2025-03-05"], "/from"),
        (["from": "2025-03-05"], "/to"),
        (["from": "2025-03-05", "to": "2025-03-05"], "/to"),
        (["from": "2020-03-05", "to": "2025-03-05"], "/to"),
        (["period": "today", "from": "2025-04-04T00:00:00+00:00", "to": "2025-04-07T00:00:00+00:00"], "/period"),
        (["cursor": "-1"], "/cursor"),
        (["view": "interactions", "cursor": "1 2"], "/cursor"),
        (["view": "interactions", "interval": "day"], "/interval"),
        (["view": "agents", "drillDown": ["metric": "occupancy", "key": [:]]], "/drillDown/metric"),
        (
            ["interval": "day", "drillDown": ["metric": "offered", "key": ["interval": "2"]]], "/drillDown/key/interval"
        ),
    ]

    private func query(_ fields: JSONValue) async throws -> Reply {
        let base: JSONValue = ["view": "queues"]
        return try await Centre().program(role: "reporting").send(.post, "/reports/query", base.with(fields))
    }

    @Test func `a query with too many intervals is refused`() async throws {
        let reply = try await query([
            "from": "2025-01-07T00:00:00+00:00", "to": "2025-04-07T00:00:00+00:00", "interval": "quarterHour",
        ])
        #expect(try reply.refused(422, "query-too-large").contains("3000 intervals"))
    }

    @Test(arguments: badQueries)
    func `a bad query is refused at its field`(fields: JSONValue, pointer: String) async throws {
        #expect(try await query(fields).pointers() == [pointer])
    }
}
