import Primitives
import Routing
import Testing

/// Whether anybody sits at the desktop, and what follows when nobody does (routing-semantics 5, "Agent connection").
@Suite struct AgentConnectionTests {
    private typealias Word = To<QueueCommand>

    /// Due commands until `length` has passed.
    private func pass(_ length: TimeSpan, _ agent: inout Bench<AgentState>) -> [Said<AgentState>] {
        let end = agent.now + length
        var said: [Said<AgentState>] = []
        while let due = agent.state.nextDue(soft: agent.soft), due <= end { said.append(agent.passTime()) }
        agent.now = max(agent.now, end)
        return said
    }

    @Test func `when the last session closes the offer is given back at once, and nobody is to blame`() {
        var agent = Bench.agent()
        _ = pass(.seconds(29), &agent)
        agent.give(.here(session: 1))
        agent.give(.here(session: 2))
        agent.wait(.seconds(5))
        agent.reserved(agent.work())
        #expect(agent.give(.left(session: 1)).saysNothing, "the other desktop is there")
        let said = agent.give(.left(session: 2))
        #expect(
            said.toQueues.contains(Word("sales", .decline(Ticket("c1"), attempt: 1, ann, why: .disconnected))))
        #expect(!agent.takes(.chat))
        agent.give(.here(session: 3))
        #expect(agent.state.connectionState == .connected)
    }

    @Test func `a heartbeat speaks for an agent for 30 s, and a new leader counts them afresh`() {
        var agent = Bench.agent()
        agent.give(.heartbeat)
        _ = pass(.seconds(29), &agent)
        #expect(agent.state.connectionState == .connected)
        agent.failOver()
        _ = pass(.seconds(29), &agent)
        #expect(agent.state.connectionState == .connected)
        _ = pass(.seconds(2), &agent)
        #expect(agent.state.connectionState != .connected)
        #expect(agent.state.onQueue)
        _ = pass(.seconds(20), &agent)
        #expect(!agent.state.onQueue)
    }

    @Test func `what is connected waits for the agent, and then goes on without it`() {
        var agent = Bench.agent()
        agent.give(.here(session: 1))
        agent.connected(agent.work(after: .mandatory))
        let code = agent.work("c2", media: .chat, after: .mandatory)
        _ = pass(.seconds(40), &agent)
        #expect(agent.state.connectionState != .connected, "a session that is silent counts no longer")
        let early = pass(.seconds(100), &agent)
        #expect(early.allSatisfy { $0.toConversations.isEmpty })
        let late = pass(.seconds(30), &agent)
        #expect(
            late.flatMap(\.toConversations) == [To("c1", .agentLost(Ticket("c1"), attempt: 1, code.onAgentLost))])
        let freed = agent.give(.free(Ticket("c1"), attempt: 1, .end))
        #expect(freed.events.contains { if case .freed(_, _, _, .some) = $0 { true } else { false } })
        _ = pass(.seconds(1), &agent)
        #expect(agent.state.slots.isEmpty, "nobody is there to give a code: it is set")
    }

    @Test func `requests and expired sessions do not delay the loss of a closed session`() {
        var agent = Bench.agent()
        agent.give(.here(session: 1))
        agent.wait(.seconds(31))
        agent.give(.here(session: 2))
        agent.give(.setPresence(.available, onQueue: true))
        agent.give(.here(session: AgentCommand.noSession))
        agent.give(.left(session: 2))
        #expect(agent.state.connectionState == .lost(since: agent.now))
    }

    @Test func `a heartbeat outlasts a closed session`() {
        var agent = Bench.agent()
        agent.give(.here(session: 1))
        agent.give(.heartbeat)
        agent.give(.left(session: 1))
        #expect(agent.state.connectionState == .connected)
    }

    @Test func `a deleted agent returns its work, even where a lost agent would end it`() {
        var agent = Bench.agent()
        var work = agent.work()
        work.onAgentLost = .end
        agent.connected(work)
        let said = agent.give(.configure(.deleted(version: 99)))
        #expect(said.toConversations == [To("c1", .agentLost(Ticket("c1"), attempt: 1, .requeue))])
        #expect(agent.give(.setPresence(.available, onQueue: true)).reply == .unknown)
        #expect(agent.give(.here(session: 1)).events.isEmpty)
    }

    @Test func `an accept that crosses the deletion is returned too`() {
        var agent = Bench.agent()
        agent.reserved(agent.work())
        let said = agent.give(.configure(.deleted(version: 99)))
        #expect(said.toQueues == [Word("sales", .decline(Ticket("c1"), attempt: 1, ann, why: .offQueue))])
        agent.give(.connected(Ticket("c1"), attempt: 1))
        agent.failOver()
        #expect(agent.passTime().softToConversations == [To("c1", .agentLost(Ticket("c1"), attempt: 1, .requeue))])
    }

    @Test func `an agent deleted by the previous release returns its work after the upgrade`() {
        var agent = Bench.agent()
        agent.connected(agent.work())
        var state = agent.state
        state.apply(
            .configured(AgentSettings(version: 99, utilization: UtilizationRules(maximum: .none))), at: agent.now)
        #expect(state.nextDue(soft: agent.soft) == .zero && !state.settings.knowsDivision)
        var context = DecisionContext(now: agent.now, random: SeededRandom(seed: 1), shardCount: 1, format: .v23)
        let said = Said(state.decide(.due, soft: &agent.soft, in: &context))
        #expect(said.toConversations == [To("c1", .agentLost(Ticket("c1"), attempt: 1, .requeue))])
    }

    @Test func `an agent whom an integration looks after needs no session`() {
        var agent = Bench<AgentState>("ann")
        agent.give(.configure(AgentSettings(version: 1, managedBy: "crm", queues: [sales])))
        agent.give(.setPresence(.available, onQueue: true))
        _ = pass(.seconds(1_000), &agent)
        #expect(agent.takes(.voice))
    }
}
