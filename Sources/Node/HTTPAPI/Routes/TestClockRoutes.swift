import Cluster
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// Reads and moves the test clock of this node. A node without one does not have these routes.
struct TestClockRoutes {
    private static let path = "\(Route.base)/cluster/test-clock"
    /// How far the messages that timers cause are followed from shard to shard, and for how long.
    private static let hops = 6
    private static let timeout = Duration.seconds(20)
    private static let pause = Duration.milliseconds(10)

    private static let seconds = Schema.integer(0...TestClock.maximumOffset)
    private static let input = Schema.object(
        "TestClockInput",
        [
            .optional("advanceSeconds", seconds, "Moves the clock forward by this much. Send this or offsetSeconds."),
            .optional("offsetSeconds", seconds, "The distance from real time; not less than the current one."),
        ])
    private static let output = Schema.object(
        "TestClock", [.required("offsetSeconds", seconds), .required("now", .time)])

    let clock: TestClock

    var routes: [Route] {
        [
            Route(
                method: "GET", template: Self.path, summary: "Read this node's test clock", roles: [.admin],
                answers: [.init(status: 200, note: "The clock.", schema: Self.output)]
            ) { _, _ in answer },
            Route(
                method: "POST", template: Self.path, summary: "Move this node's test clock forward", roles: [.admin],
                body: .json(Self.input),
                answers: [
                    .init(status: 200, note: "Moved; the timers that became due have fired.", schema: Self.output)
                ]
            ) { try await move($0, $1) },
        ]
    }

    private var answer: APIAnswer {
        APIAnswer(200, ["offsetSeconds": .integer(clock.offsetSeconds), "now": .time(clock.now)])
    }

    private func move(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let key = request.context(keyed: true).key
        try await clock.exclusively {
            if try clock.hasApplied(key) { return }
            let offset = try offset(request.body)
            if offset == clock.offsetSeconds { return try clock.set(offsetSeconds: offset, key: key) }
            let agents = try await services.rules().agents.keys
            try await services.node.withTimersPaused {
                try clock.set(offsetSeconds: offset, key: key)
                for agent in agents where services.node.leader(of: agent.entity) == services.node.id {
                    // If the shard has just lost its leader, the next one starts every agent's timeout again.
                    try? await Self.renewSessions(of: agent, services)
                }
            }
        }
        try await Self.settle(services)
        return answer
    }

    private func offset(_ body: JSONValue) throws(Problem) -> Int64 {
        let current = clock.offsetSeconds
        switch (body["advanceSeconds"]?.integer, body["offsetSeconds"]?.integer) {
        case (let advance?, nil):
            guard current + advance <= TestClock.maximumOffset else {
                throw .invalid(
                    "/advanceSeconds", "would put the clock more than \(TestClock.maximumOffset) seconds ahead")
            }
            return current + advance
        case (nil, let offset?):
            guard offset >= current else {
                throw .conflict("The test clock is \(current) seconds ahead already and never moves backwards")
            }
            return offset
        default: throw .invalid("", "must have either advanceSeconds or offsetSeconds")
        }
    }

    /// Keeps an agent connected across the jump if it has an open event stream, on any node.
    private static func renewSessions(of id: AgentID, _ services: APIServices) async throws {
        guard let state = await services.node.replica(of: id.entity, as: AgentState.self),
            state.connectionState == .connected,
            state.onQueue || !state.slots.isEmpty
        else { return }
        try await services.system.agent(id).renewSession(AgentCommand.allSessions)
    }

    /// Registers this node's sessions and waits until pending messages are processed, through an election if need be.
    ///
    /// Sessions are not replicated. A new leader would learn of them only at their next heartbeat, and a jump before
    /// that would disconnect their agents.
    private static func settle(_ services: APIServices) async throws {
        let end = ContinuousClock.now + timeout
        func wait() async throws {
            guard ContinuousClock.now < end else {
                throw Problem.outcomeUnknown(
                    "The clock has moved, but not all timers have fired: a shard does not respond")
            }
            try await Task.sleep(for: pause)
        }
        while true {
            do {
                for session in services.feeds.sessions { try await session.register() }
                return try await services.node.awaitDelivery(hops: hops, pause: wait)
            } catch is CallError {
                try await wait()
            }
        }
    }
}
