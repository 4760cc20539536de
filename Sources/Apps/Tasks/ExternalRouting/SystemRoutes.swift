import AppCore
import JSONDocuments
import Webhooks

/// A case system's presence, health, callback log and connection test.
struct SystemRoutes: Sendable {
    private struct MappedPresenceInput: APIModel {
        static let rules = ["agent": FieldRule(RequestInput.name), "presence": FieldRule(RequestInput.name)]
        let agent: String
        let presence: String
    }

    private let store: ConfigurationStore<CaseSystem>
    private let tests = RateLimiter(30, per: 60, of: "connection tests")

    init(_ store: ConfigurationStore<CaseSystem>) { self.store = store }

    var routes: [Route] {
        let path = "/case-systems/{id}"
        let reader = store.access(.readCaseSystems)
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
        ItemList(try await PresenceTracker.reportedPresences(of: link))
    }

    @Sendable private func setPresence(
        _ call: Call, _ link: SystemLink, _ input: MappedPresenceInput
    ) async throws -> MappedPresence {
        try await PresenceTracker(link: link, agent: link.system.agent(named: input.agent)).set(input.presence)
    }

    @Sendable private func health(_ call: Call, _ link: SystemLink) async throws -> CaseSystemHealth {
        try await CaseSystemHealth.read(link)
    }

    @Sendable private func callbacks(_ call: Call, _ link: SystemLink) async throws -> ItemList<CaseCallback> {
        try await CallbackOutbox(link: link)
            .page(about: call.query["subject"], before: call.descendingCursor(), limit: call.limit)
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
