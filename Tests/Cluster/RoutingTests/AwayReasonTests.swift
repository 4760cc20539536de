import Primitives
import Routing
import Testing

@Suite struct AwayReasonTests {
    private func away(_ reason: String?) -> AgentCommand { .setPresence(.meal, onQueue: false, awayReason: reason) }

    @Test func `a new reason for the same presence is logged and published`() {
        var agent = Bench.agent()
        agent.give(away("lunch"))
        let said = agent.give(away("dinner"))
        #expect(said.events == [.presenceChanged(.meal, onQueue: false, awayReason: "dinner")])
        #expect(said.notices.map(\.name) == ["agent.presence", "agent.status"])
        #expect(said.notices.allSatisfy { $0.text("awayReason") == "dinner" })
        #expect(agent.give(away("dinner")).saysNothing)
    }

    @Test func `the next presence clears the reason`() {
        var agent = Bench.agent()
        agent.give(away("lunch"))
        let said = agent.give(away(nil))
        #expect(agent.state.awayReason == nil)
        #expect(said.notices.count == 2 && said.notices.allSatisfy { $0["awayReason"] == nil })
    }

    @Test func `a reason survives a snapshot, and only then changes the state's version`() throws {
        var agent = Bench.agent()
        agent.give(away("lunch"))
        #expect(agent.state.stateBytes.first == 2)
        #expect(try AgentState(key: "ann", stateBytes: agent.state.stateBytes) == agent.state)
        agent.give(away(nil))
        #expect(agent.state.stateBytes.first == 1)
    }

    @Test func `a reason is an added field of the command and the event`() throws {
        let event = AgentEvent.presenceChanged(.meal, onQueue: false, awayReason: "a")
        #expect(event.encoded.hex == "fe01020400010161")
        #expect(away("a").encoded.hex == "fe010b0400010161")
        #expect(try AgentEvent(decoding: event.encoded) == event)
        #expect(try AgentCommand(decoding: away("a").encoded) == away("a"))
    }
}
