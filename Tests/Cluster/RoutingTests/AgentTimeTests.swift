import Primitives
import Routing
import Testing

/// After-contact work, idle time, and what an agent says again: offer-protocol sections 2 to 4, routing-semantics 3.
@Suite struct AgentTimeTests {
    private typealias Word = To<QueueCommand>

    @Test(arguments: [AfterContactWork.none, .optional])
    func `where no code is owed the end frees at once and starts the idle time`(_ after: AfterContactWork) {
        var agent = Bench.agent()
        agent.connected(agent.work(after: after))
        agent.wait(.seconds(60))
        agent.give(.free(Ticket("c1"), attempt: 1, .end))
        #expect(agent.state.slots.isEmpty)
        #expect(agent.state.idleSince == agent.now)
    }

    @Test func `mandatory work stays until the code is given`() {
        var agent = Bench.agent()
        agent.connected(agent.work(after: .mandatory))
        agent.give(.free(Ticket("c1"), attempt: 1, .end))
        agent.wait(.seconds(100_000))
        agent.give(.due)
        #expect(agent.slot("c1")?.isWrapUp == true)
        agent.give(.wrappedUp(Ticket("c1"), attempt: 1, code: "sold"))
        #expect(agent.state.slots.isEmpty)
        #expect(agent.state.idleSince == agent.now)
    }

    @Test func `a code that overtakes all words of the queue ends the offer at the desktop, too`() {
        var agent = Bench.agent()
        agent.reserved(agent.work(after: .mandatory))
        let said = agent.give(.wrappedUp(Ticket("c1"), attempt: 1, code: "sold"))
        #expect(said.notices.map(\.name) == ["offer.ended", "agent.status"] && agent.state.slots.isEmpty)
    }

    @Test(arguments: [false, true])
    func `work without a time limit ends when its conversation is lost, though no recovery is told`(isLost: Bool) {
        var agent = Bench.agent()
        agent.connected(agent.work(after: .mandatory))
        agent.give(.free(Ticket("c1"), attempt: 1, .end))
        let ended = agent.now
        agent.failOver()
        var asked: [(after: Int64, word: To<ConversationCommand>)] = []
        for _ in 0..<100 where asked.count < 2 {
            agent.give(.heartbeat)
            agent.now = min(agent.now + .seconds(7), max(agent.now, agent.state.nextDue(soft: agent.soft) ?? .zero))
            asked += agent.give(.due).softToConversations.map { ((agent.now - ended).milliseconds, $0) }
        }
        #expect(asked.map(\.after) == [30_000, 60_000] && asked.allSatisfy { $0.word.key == "c1" })
        var conversation = isLost ? Bench<ConversationState>("c1") : Bench.conversation()
        for (_, word) in asked {
            for answer in conversation.give(word.command).softToAgents { agent.give(answer.command) }
        }
        #expect(agent.state.slots.isEmpty == isLost)
    }

    @Test func `timed work ends by the agent's own clock, and the conversation is told`() {
        var agent = Bench.agent()
        agent.connected(agent.work(after: .mandatoryTimed(.seconds(10))))
        agent.give(.free(Ticket("c1"), attempt: 1, .end))
        let ended = agent.now
        agent.wait(.milliseconds(9_990))
        agent.give(.due)
        #expect(agent.slot("c1")?.isWrapUp == true)
        var told: [To<ConversationCommand>] = []
        while !agent.state.slots.isEmpty, agent.now - ended < .seconds(20) { told += agent.passTime().toConversations }
        #expect(told == [To("c1", .wrapUpTimedOut(Ticket("c1"), attempt: 1, code: nil))])
        #expect(agent.now - ended >= .seconds(10))
        #expect(agent.now - ended < .milliseconds(10_010))
        #expect(agent.state.idleSince == agent.now)
    }

    @Test(arguments: [false, true])
    func `fixed time lasts as long as it is, also once a code is given`(_ isCodeFirst: Bool) {
        var agent = Bench.agent()
        agent.connected(agent.work(after: .mandatoryTimed(.seconds(10), isFixed: true)))
        let free = AgentCommand.free(Ticket("c1"), attempt: 1, .end)
        let code = AgentCommand.wrappedUp(Ticket("c1"), attempt: 1, code: "sold")
        let begin = agent.now
        var said: [To<QueueCommand>] = []
        for command in isCodeFirst ? [code, free] : [free, code] { said += agent.give(command).toQueues }
        // Corrected; the conversation tells the queue.
        #expect(agent.give(.wrappedUp(Ticket("c1"), attempt: 1, code: "lost")).saysNothing)
        #expect(agent.slot("c1")?.isWrapUp == true)
        var late: [To<ConversationCommand>] = []
        while !agent.state.slots.isEmpty, agent.now - begin < .seconds(20) {
            let passed = agent.passTime()
            (said, late) = (said + passed.toQueues, late + passed.toConversations)
        }
        #expect(agent.now - begin >= .seconds(10) && agent.now - begin < .milliseconds(10_100))
        let told = said.compactMap { if case .worked(let work, _, _) = $0.command { work } else { nil } }
        #expect(told.map(\.code) == ["sold"], "the queue counts it once")
        #expect(told.first.map { $0.times.afterContactWork >= .milliseconds(9_900) } == true)
        #expect(late.isEmpty, "the code that was given stays")
    }

    @Test func `time after a contact comes only where the agent has asked for it`() {
        var agent = Bench.agent()
        agent.connected(agent.work(after: .agentRequested(.seconds(10))))
        var other = agent
        agent.give(.free(Ticket("c1"), attempt: 1, .end))
        #expect(agent.state.slots.isEmpty)
        let late = agent.give(.wrapUpRequested(Ticket("c1"), attempt: 1)).toConversations
        #expect(late == [To("c1", .wrapUpTimedOut(Ticket("c1"), attempt: 1, code: nil))], "no code is waited for")

        other.give(.wrapUpRequested(Ticket("c1"), attempt: 1))
        #expect(other.give(.wrapUpRequested(Ticket("c1"), attempt: 1)).saysNothing)
        other.give(.free(Ticket("c1"), attempt: 1, .end))
        #expect(other.slot("c1")?.isWrapUp == true)
        other.give(.wrappedUp(Ticket("c1"), attempt: 1, code: "sold"))
        #expect(other.state.slots.isEmpty)
    }

    @Test func `an offer that was not accepted does not touch the idle time`() {
        var agent = Bench.agent()
        let since = agent.state.idleSince
        agent.wait(.seconds(5))
        agent.reserved(agent.work())
        agent.give(.free(Ticket("c1"), attempt: 1, .off))
        #expect(agent.state.idleSince == since)
    }

    @Test func `taking work does not touch the idle time`() {
        var agent = Bench.agent()
        let since = agent.state.idleSince
        agent.wait(.seconds(5))
        agent.connected(agent.work(media: .chat))
        #expect(agent.state.idleSince == since)
    }

    @Test func `the queue's answer to status frees or connects`() {
        var agent = Bench.agent()
        agent.reserved(agent.work())
        #expect(agent.give(.statusAnswer(Ticket("c1"), attempt: 1, .current)).saysNothing)
        agent.give(.statusAnswer(Ticket("c1"), attempt: 1, .connected))
        #expect(agent.slot("c1")?.isConnected == true)
        agent.give(.statusAnswer(Ticket("c1"), attempt: 1, .free(.notReached)))
        #expect(agent.state.slots.isEmpty)
        #expect(agent.give(.statusAnswer(Ticket("c1"), attempt: 1, .free(.rona))).saysNothing)
        #expect(!agent.state.notResponding)
    }

    @Test func `how a contact ended is what the queue's own word says, also when it comes late`() {
        var agent = Bench.agent()
        agent.connected(agent.work())
        let forgotten = AgentCommand.statusAnswer(Ticket("c1"), attempt: 1, .free(.off))
        #expect(agent.give(forgotten).saysNothing)
        keepGiving(forgotten, to: &agent, seconds: 28)
        #expect(agent.slot("c1")?.isConnected == true)
        keepGiving(forgotten, to: &agent, seconds: 2)
        #expect(agent.state.slots.isEmpty, "a word that never comes is not waited for")
        agent.connected(agent.work(attempt: 2))
        #expect(agent.give(.statusAnswer(Ticket("c1"), attempt: 2, .free(.off))).saysNothing)
    }

    @Test func `how a ring ended is what the queue's own word says, also when it comes late`() {
        var agent = Bench.agent()
        agent.reserved(agent.work())
        let forgotten = AgentCommand.statusAnswer(Ticket("c1"), attempt: 1, .free(.off))
        #expect(agent.give(forgotten).saysNothing)
        var other = agent
        agent.give(.free(Ticket("c1"), attempt: 1, .rona))
        #expect(agent.state.slots.isEmpty && agent.state.notResponding)
        keepGiving(forgotten, to: &other, seconds: 30)
        #expect(other.state.slots.isEmpty && !other.state.notResponding, "a word that never comes is not waited for")
    }

    @Test(arguments: [false, true])
    func `a partition does not use up the wait for the queue's own word`(isConnected: Bool) {
        var agent = Bench.agent()
        if isConnected { agent.connected(agent.work()) } else { agent.reserved(agent.work()) }
        for _ in 1...2 {
            agent.wait(.seconds(600))
            agent.give(.statusAnswer(Ticket("c1"), attempt: 1, .free(.off)))
            #expect(agent.slot("c1") != nil)
        }
    }

    /// As a queue answers that is asked every two seconds.
    private func keepGiving(_ answer: AgentCommand, to agent: inout Bench<AgentState>, seconds: Int) {
        for _ in 0..<seconds / 2 {
            agent.wait(.seconds(2))
            agent.give(answer)
        }
    }
}
