import AppCore
import Database
import JSONDocuments
import Webhooks

/// A case system's presence, health, callback log and connection test.
struct SystemRoutes: Sendable {
    private struct MappedPresenceInput: APIModel {
        static let rules = ["agent": FieldRule(RequestInput.name), "presence": FieldRule(RequestInput.name)]
        let agent: String
        let presence: String
    }

    private struct CaseSystemHealth: APIModel {
        let waiting: Int
        let withAgents: Int
        let pendingCallbacks: Int
        let pausedAgents: Int
        let lastAttempt: DeliveryAttempt?
    }

    private static let countLimit = 10_000

    private let store: ConfigurationStore<CaseSystem>
    private let tests = RateLimiter(30, per: 60, of: "connection tests")

    init(_ store: ConfigurationStore<CaseSystem>) { self.store = store }

    var routes: [Route] {
        let (path, reader) = ("/case-systems/{id}", store.access(.readCaseSystems))
        let subject = Schema.Field.optional("subject", .text(1...100), "As request/EXTERNAL-ID or agent/TANDEM-ID.")
        return [
            Route(
                .get, "\(path)/presence", "List the presence of all mapped agents", access: reader, handler: presences),
            Route(
                .put, "\(path)/presence", "Set an agent's presence from the case system",
                access: store.access(.routeForCaseSystems), handler: setPresence),
            Route(
                .get, "\(path)/health", "Read a case system's health; counts stop at 10,000", access: reader,
                handler: health),
            Route(
                .get, "\(path)/callbacks", "List the callbacks of the last seven days, newest first", access: reader,
                query: [subject] + Route.paging, handler: callbacks),
            Route(
                .post, "\(path)/test", "Send a test callback and return the result",
                access: store.access(.manageCaseSystems), handler: test),
        ]
    }

    @Sendable private func presences(_ call: Call, _ link: SystemLink) async throws -> ItemList<MappedPresence> {
        let rows = try await link.services.database.query(
            "SELECT record FROM case_agents WHERE system = \(link.id) ORDER BY agent")
        return ItemList(try rows.compactMap { try $0.json("record", as: PresenceRecord.self).reported })
    }

    @Sendable private func setPresence(
        _ call: Call, _ link: SystemLink, _ input: MappedPresenceInput
    ) async throws -> MappedPresence {
        try await PresenceTracker(link: link, agent: link.system.agent(named: input.agent)).set(input.presence)
    }

    @Sendable private func health(_ call: Call, _ link: SystemLink) async throws -> CaseSystemHealth {
        func count(_ rows: SQL) async throws -> Int {
            try await link.services.database.query(
                "SELECT count(*) FROM (\(sql: rows) LIMIT \(Self.countLimit)) AS found")[0]
                .get("count")
        }
        let requests: SQL = "SELECT FROM case_requests WHERE system = \(link.id) AND state IN"
        let rows = try await link.services.database.query("SELECT last_attempt FROM case_systems WHERE id = \(link.id)")
        return try await CaseSystemHealth(
            waiting: count("\(sql: requests) ('requested', 'queued', 'alerting')"),
            withAgents: count("\(sql: requests) ('accepted', 'held', 'parked')"),
            pendingCallbacks: count("SELECT FROM case_callbacks WHERE \(sql: CallbackOutbox(link: link).pending)"),
            pausedAgents: count(PresenceTracker.pausedAgents(of: link)), lastAttempt: rows.first?.lastAttempt())
    }

    @Sendable private func callbacks(_ call: Call, _ link: SystemLink) async throws -> ItemList<CaseCallback> {
        let about: SQL = call.query["subject"].map { "subject = \($0)" } ?? "true"
        let rows = try await link.services.database.query(
            """
            SELECT * FROM case_callbacks WHERE system = \(link.id) AND \(sql: about) AND id < \(try call.descendingCursor())
            ORDER BY id DESC LIMIT \(call.limit + 1)
            """)
        return ItemList(try rows.map(CaseCallback.init), limit: call.limit, cursor: \.id)
    }

    @Sendable private func test(_ call: Call, _ link: SystemLink) async throws -> DeliveryTest {
        try tests.take(link.id, now: link.services.now)
        let outbox = CallbackOutbox(link: link)
        let result = try await link.endpoint.test(outbox.event(.init(type: "test", data: [:]), about: "test"))
        try await outbox.recordHealth(result.attempt)
        if result.delivered { try await outbox.retryNow(in: link.services.database) }
        return result
    }
}
