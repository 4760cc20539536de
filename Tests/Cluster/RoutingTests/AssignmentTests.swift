import Primitives
import Routing
import Testing

/// Work that an agent picks from the line, or is given by force (routing-semantics 14).
@Suite struct AssignmentTests {
    @Test(arguments: [Approach.taken, .forced])
    func `what waits is the agent's as soon as it has a slot for it`(approach: Approach) throws {
        var queue = Bench.queue("ben")
        queue.enqueue("c1", skills: [SkillRequest(skill: "english")])
        queue.wait(.seconds(9))
        let said = queue.give(.assign(Ticket("c1"), to: ann, approach))
        let work = try #require(said.offered(to: "ann"))
        #expect(said.reply == .done && work.approach == approach)
        // It counts under what it asked, though the agent was not asked for it.
        #expect(work.skills.isEmpty && work.droppedSkills == ["english"])
        let rings = queue.give(.ringing(work.ticket, attempt: work.attempt, ann))
        #expect(rings.toAgents == [To("ann", .connected(work.ticket, attempt: work.attempt))])
        let counts = queue.state.figures.halfHours.all.first?.figures.media[.chat]
        #expect(counts?.offered == 1 && counts?.answered == 1)
        #expect(counts?.waited.seconds.rounded() == 9)
        #expect(queue.give(.assign(Ticket("c1"), to: ann, approach)).reply == .done)
        #expect(queue.give(.assign(Ticket("c1"), to: ben, .forced)).reply == .gone)
    }

    @Test func `two agents take the same, and the first has it`() throws {
        var queue = Bench.queue()
        queue.enqueue("c1")
        let first = queue.give(.assign(Ticket("c1"), to: ann, .taken))
        #expect(queue.give(.assign(Ticket("c1"), to: ben, .taken)).reply == .gone)
        let work = try #require(first.offered(to: "ann"))
        // Without room it waits again, in its place.
        queue.enqueue("c2")
        let snapshot = queue.snapshot("ann", free: [:])
        queue.give(.refused(work.ticket, attempt: work.attempt, snapshot))
        #expect(queue.order == ["c1", "c2"])
        #expect(queue.give(.assign(Ticket("c1"), to: ben, .taken)).reply == .done)
    }

    @Test func `what rings at somebody else is withdrawn, and at the same agent answered`() throws {
        var queue = Bench.queue("ann", "ben")
        let work = try queue.alerting()
        let said = queue.give(.assign(work.ticket, to: ben, .forced))
        #expect(said.toAgents.first == To("ann", .free(work.ticket, attempt: work.attempt, .off)))
        #expect(said.offered(to: "ben")?.attempt == work.attempt + 1)

        var other = Bench.queue("ann")
        let own = try other.alerting()
        let answered = other.give(.assign(own.ticket, to: ann, .taken))
        #expect(answered.toAgents == [To("ann", .connected(own.ticket, attempt: own.attempt))])
    }

    @Test func `what has left the line cannot be taken`() {
        var queue = Bench.queue()
        #expect(queue.give(.assign(Ticket("c1"), to: ann, .taken)).reply == .gone)
        var entry = Enqueue(ticket: Ticket("c1"), media: .callback)
        entry.waitingSince = queue.now + .seconds(60)
        queue.give(.enqueue(entry))
        #expect(queue.give(.assign(Ticket("c1"), to: ann, .taken)).reply == .gone)
    }

    // MARK: the agent

    private func chosen(_ agent: Bench<AgentState>, _ approach: Approach, _ key: String = "c9") -> OfferedWork {
        var work = agent.work(key, place: 0)
        work.approach = approach
        return work
    }

    @Test func `an agent who is full takes nothing, and is given anything`() {
        var agent = Bench.agent(onQueue: false)
        agent.reserved(chosen(agent, .taken, "c1"))
        #expect(agent.give(.reserve(chosen(agent, .taken))).refusals == [Ticket("c9")])
        agent.reserved(chosen(agent, .forced))
        #expect(agent.state.slots.count == 2 && agent.state.slots.last?.ignoresCapacity == true)
    }

    @Test func `what the agent has merely asked for makes room for what it takes`() throws {
        var agent = Bench.agent()
        let reservation = try agent.awarded()
        agent.reserved(chosen(agent, .taken))
        #expect(agent.state.slots.allSatisfy { $0.reservation != reservation })
        let late = agent.give(.granted(agent.work(), reservation: reservation))
        #expect(late.toQueues == [To("sales", .release(Ticket("c1"), attempt: 1, ann))])
    }

    @Test func `nobody is given work while nobody is there`() {
        var agent = Bench.agent()
        agent.give(.here(session: 1))
        agent.give(.left(session: 1))
        agent.wait(ProtocolTiming.reannouncement * 20)
        agent.give(.due)
        #expect(agent.state.connectionState != .connected)
        #expect(agent.give(.reserve(chosen(agent, .forced))).refusals == [Ticket("c9")])
        // Whoever takes work is.
        agent.reserved(chosen(agent, .taken))
        #expect(agent.state.connectionState == .connected)
    }
}
