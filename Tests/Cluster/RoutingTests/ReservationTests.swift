import Primitives
import Routing
import Testing

/// Agents who are kept for a medium (routing-semantics 1, `reserveAfterSeconds`).
@Suite struct ReservationTests {
    /// Kept for calls that have waited for 20 s, and with a chat in hand.
    private func chatting() -> Bench<AgentState> {
        var agent = Bench<AgentState>("ann")
        let rules = UtilizationRules(media: [.voice: .init(reserveAfter: .seconds(20))])
        agent.give(.configure(AgentSettings(version: 1, utilization: rules, queues: [sales])))
        agent.give(.setPresence(.available, onQueue: true))
        agent.connected(agent.work("c1", media: .chat))
        return agent
    }

    private func call(_ agent: Bench<AgentState>, since: Instant) -> AgentCommand {
        .prospect(sales, Prospect(agent.bid("c2", place: 1), waitingSince: since))
    }

    @Test func `nothing else comes once a call has waited for long enough`() {
        var agent = chatting()
        agent.give(call(agent, since: agent.now))
        #expect(agent.takes(.chat))
        let said = agent.give(.heartbeat)
        #expect(said.softToQueues.isEmpty)
        agent.wait(.seconds(21))
        let kept = agent.give(call(agent, since: agent.now + .seconds(-21)))
        #expect(!agent.takes(.chat) && kept.softToQueues.count == 1 && kept.announced.isEmpty)
        // Its chat ends, and there is room for the call alone.
        agent.wait(.seconds(1))
        let free = agent.give(.free(Ticket("c1"), attempt: 1, .end))
        #expect(free.announced == ["sales"] && agent.takes(.voice) && !agent.takes(.chat))
    }

    @Test func `the call is gone, or nobody speaks of it any more`() {
        var agent = chatting()
        agent.give(call(agent, since: .zero))
        #expect(!agent.takes(.chat))
        #expect(agent.give(.prospect(sales, nil)).announced == ["sales"])
        #expect(agent.takes(.chat))
        agent.give(call(agent, since: .zero))
        agent.wait(ProtocolTiming.reannouncement * 4)
        agent.give(.heartbeat)
        #expect(agent.takes(.chat))
    }

    @Test func `what ranks higher than the call is taken first`() {
        var agent = chatting()
        agent.give(call(agent, since: .zero))
        let chat = Prospect(agent.bid("c3", queue: "help", media: .chat, place: 0), waitingSince: agent.now)
        agent.give(.prospect(QueueID("help"), chat))
        #expect(agent.takes(.chat))
    }

    @Test func `a queue tells what an agent could have, were it free of other media`() throws {
        var agent = chatting()
        var queue = Bench.queue("ann")
        queue.enqueue("c2", media: .voice)
        agent.wait(ProtocolTiming.reannouncement)
        let words = agent.give(.due).softToQueues.map(\.command)
        let word = try #require(words.first { if case .available = $0 { true } else { false } })
        let said = queue.give(word)
        let told = said.softToAgents.compactMap { word in
            if case .prospect(_, let prospect) = word.command { prospect?.bid.ticket } else { nil }
        }
        #expect(told == [Ticket("c2")] && said.bids(to: "ann").isEmpty)
    }
}
