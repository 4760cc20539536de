import Primitives
import Routing
import Testing

/// Several bids in hand: what they keep away, and how long (offer-protocol sections 2 and 6).
@Suite struct AgentBidTests {
    private typealias Word = To<QueueCommand>

    @Test func `reserve below what a queue has behind its award is refused`() throws {
        var agent = Bench.agent(maximum: PerMedia { $0 == .chat ? 2 : 0 }, queues: [sales, QueueID("help")])
        let bids = ["c0", "c1"].map { agent.bid($0, queue: "help", media: .chat, place: 1) }
        agent.give(.bids(bids))
        #expect(agent.passTime().awards.map(\.ticket) == [Ticket("c0")])
        let said = agent.give(.reserve(agent.work("c9", media: .chat, place: 9)))
        #expect(said.refusals == [Ticket("c9")])
        #expect(said.awards.map(\.ticket) == [Ticket("c1")])
        #expect(agent.state.slots.map(\.ticket) == [Ticket("c0"), Ticket("c1")])
    }

    @Test func `a window that is closed by a push forgets no other claim`() throws {
        var agent = Bench.agent(maximum: PerMedia { $0 == .chat ? 2 : 0 }, queues: [sales, QueueID("help")])
        agent.give(.bids(["c0", "c1"].map { agent.bid($0, queue: "help", media: .chat, place: 1) }))
        let first = agent.give(.reserve(agent.work("c8", queue: "q8", media: .chat, place: 8)))
        #expect(first.refusals == [Ticket("c8")] && first.awards.map(\.ticket) == [Ticket("c0")])
        let second = agent.give(.reserve(agent.work("c9", queue: "q9", media: .chat, place: 9)))
        #expect(second.refusals == [Ticket("c9")] && second.awards.map(\.ticket) == [Ticket("c1")])
    }

    @Test func `a bid whose window waits for a late timer still keeps a lower push away`() {
        var agent = Bench.agent(queues: [sales, QueueID("help")])
        agent.give(.bids([agent.bid("c0", queue: "help", place: 1)]))
        agent.now = agent.now + AgentState.bidClaim * 2
        let said = agent.give(.reserve(agent.work("c1", place: 2)))
        #expect(said.refusals == [Ticket("c1")] && said.awards.map(\.ticket) == [Ticket("c0")])
    }

    @Test func `about a tentative bid the agent asks its queue once, and awards nothing`() {
        var agent = Bench.agent(queues: [sales, QueueID("help")])
        agent.give(.tentativeBids(QueueID("help"), [agent.bid("c0", queue: "help", place: 1)]))
        agent.wait(ProtocolTiming.bidWindow)
        let said = agent.give(.due)
        #expect(said.announced == ["help"] && said.awards.isEmpty)
        agent.wait(ProtocolTiming.bidWindow)
        #expect(agent.give(.due).announced.isEmpty)
    }

    @Test(arguments: [false, true])
    func `a tentative bid keeps a lower push away while its queue is asked, unless it is taken back`(isGone: Bool) {
        var agent = Bench.agent(queues: [sales, QueueID("help")])
        agent.give(.tentativeBids(QueueID("help"), [agent.bid("c0", queue: "help", place: 1)]))
        agent.wait(AgentState.bidClaim * 2)
        agent.give(.due)
        if isGone { agent.give(.tentativeBids(QueueID("help"), [])) }
        let said = agent.give(.reserve(agent.work("c1", place: 2)))
        #expect(said.refusals == (isGone ? [] : [Ticket("c1")]))
    }

    @Test func `a tentative bid is awarded before a lower firm one`() {
        var agent = Bench.agent(queues: [sales, QueueID("help")])
        agent.give(.tentativeBids(QueueID("help"), [agent.bid("c0", queue: "help", place: 1)]))
        agent.give(.bids([agent.bid("c1", place: 2)]))
        #expect(agent.passTime().awards.map(\.ticket) == [Ticket("c0")])
    }

    @Test func `who has awarded in vain awards a tentative bid without asking`() throws {
        var agent = Bench.agent(queues: [sales, QueueID("help")])
        agent.give(.bids([agent.bid("c0", place: 1)]))
        agent.give(.tentativeBids(QueueID("help"), [agent.bid("c1", queue: "help", place: 2)]))
        let reservation = try #require(agent.passTime().awards.first?.reservation)
        let said = agent.give(.gone(reservation: reservation, queue: sales, next: nil))
        #expect(said.awards.map(\.ticket) == [Ticket("c1")])
    }

    @Test func `a bid of the queue that pushes keeps its push not away`() throws {
        var agent = Bench.agent()
        agent.give(.bids([agent.bid("c0", place: 1)]))
        let said = agent.give(.reserve(agent.work("c1", place: 2)))
        #expect(said.toQueues == [Word("sales", .ringing(Ticket("c1"), attempt: 1, ann))])
    }

    @Test func `what stands behind a bid that is gone is not awarded when the queue has nothing left`() throws {
        var agent = Bench.agent(maximum: PerMedia { $0 == .chat ? 3 : 0 }, queues: [sales, QueueID("help")])
        agent.give(.bids(["c0", "c1"].map { agent.bid($0, queue: "help", media: .chat, place: 1) }))
        let reservation = try #require(agent.passTime().awards.first?.reservation)
        let said = agent.give(.gone(reservation: reservation, queue: QueueID("help"), next: nil))
        #expect(said.awards.isEmpty)
    }

    @Test func `what the agent has awarded does not ring beside a call that came into it`() throws {
        var agent = Bench.agent()
        let rules = UtilizationRules(media: [.email: .init(mayBeInterruptedBy: [.voice])])
        agent.give(.configure(AgentSettings(version: 2, utilization: rules, queues: [sales, QueueID("help")])))
        _ = try agent.awarded("mail", queue: "sales", media: .email, place: 5)
        let call = agent.give(.reserve(agent.work("call", queue: "help", media: .voice, place: 1)))
        #expect(call.toQueues == [Word("help", .ringing(Ticket("call"), attempt: 1, ann))])
        let mail = agent.give(.reserve(agent.work("mail", media: .email, place: 5)))
        #expect(mail.refusals == [Ticket("mail")])
    }

    @Test func `a bid of an earlier window keeps nothing away`() throws {
        var agent = Bench.agent(maximum: PerMedia { $0 == .chat ? 2 : 0 }, queues: [sales, QueueID("help")])
        agent.give(.bids(["c0", "c1"].map { agent.bid($0, queue: "help", media: .chat, place: 1) }))
        #expect(agent.passTime().awards.map(\.ticket) == [Ticket("c0")])
        agent.wait(ProtocolTiming.bidWindow)
        // No queue has bid anew since: nothing is waiting there any more.
        let said = agent.give(.reserve(agent.work("c9", media: .chat, place: 9)))
        #expect(said.toQueues == [Word("sales", .ringing(Ticket("c9"), attempt: 1, ann))])
    }

    @Test func `an agent with room for more says so again to whoever has just given it something`() throws {
        var agent = Bench.agent()
        let reservation = try agent.awarded("c1", media: .chat)
        let said = agent.give(.granted(agent.work("c1", media: .chat), reservation: reservation))
        #expect(said.announced == ["sales"], "its room is what it was with the award, and the queue takes it for busy")
    }

    @Test func `a bid from before the agent could take more is forgotten`() throws {
        var agent = Bench.agent(maximum: PerMedia { $0 == .chat ? 2 : 0 })
        // What fills one slot; then a bid for the other one, which nobody awards any more.
        let work = agent.work("c1", media: .chat, place: 1)
        agent.give(.reserve(work))
        agent.give(.bids([agent.bid("old", queue: "help", media: .chat, place: 2)]))
        agent.give(.free(work.ticket, attempt: work.attempt, .off))
        agent.wait(AgentState.bidClaim)
        let said = agent.give(.reserve(agent.work("c3", media: .chat, place: 9)))
        agent.give(.reserve(agent.work("c4", media: .chat, place: 9)))
        #expect(said.awards.isEmpty)
        #expect(agent.state.slots.map(\.ticket) == [Ticket("c3"), Ticket("c4")])
    }

    @Test(arguments: [false, true])
    func `a push that comes as the agent gets more room competes with what a higher bidder bids anew`(bidsAnew: Bool) {
        var agent = Bench.agent(queues: [sales, QueueID("help")])
        agent.connected(agent.work("c0", media: .chat))
        let higher = AgentCommand.bids([agent.bid("c1", queue: "help", media: .chat, place: 1)])
        agent.give(higher)
        agent.give(.free(Ticket("c0"), attempt: 1, .end))
        let said = agent.give(.reserve(agent.work("c2", place: 2)))
        #expect(said.refusals == [Ticket("c2")] && said.awards.isEmpty)
        if bidsAnew { agent.give(higher) }
        #expect(agent.passTime().awards.map(\.ticket) == [Ticket(bidsAnew ? "c1" : "c2")])
    }

    @Test(arguments: [false, true], [false, true])
    func `a push waits for what stands behind a higher bid that fits no more`(isBidLate: Bool, hasMore: Bool) throws {
        var agent = Bench.agent(queues: [sales, QueueID("help")])
        let email = AgentCommand.bids([agent.bid("email", queue: "help", media: .email, place: 2)])
        if !isBidLate { agent.give(email) }
        _ = try agent.awarded("c1", media: .chat, place: 1)
        if isBidLate { agent.give(email) }
        let push = AgentCommand.reserve(agent.work("c4", media: .chat, place: 4))
        var (above, answered) = (agent, agent)
        #expect(above.give(.reserve(agent.work("c0", media: .chat, place: 0))).refusals.isEmpty)
        answered.give(.bids([agent.bid("c5", queue: "help", media: .chat, place: 5)]))
        #expect(answered.give(push).refusals.isEmpty)
        #expect(agent.give(push).refusals == [Ticket("c4")])
        if hasMore { agent.give(.bids([agent.bid("c3", queue: "help", media: .chat, place: 3)])) }
        #expect(agent.passTime().awards.map(\.ticket) == [Ticket(hasMore ? "c3" : "c4")])
    }

    @Test func `a push waits for what stands behind a higher award of another medium`() throws {
        var agent = Bench.agent()
        let rules = UtilizationRules(media: [.email: .init(mayBeInterruptedBy: [.chat])])
        agent.give(.configure(AgentSettings(version: 2, utilization: rules, queues: [sales, QueueID("help")])))
        _ = try agent.awarded("email", queue: "help", media: .email, place: 1)
        let push = AgentCommand.reserve(agent.work("c3", media: .chat, place: 3))
        var later = agent
        later.wait(AgentState.bidClaim)
        #expect(later.give(push).refusals.isEmpty)
        #expect(agent.give(push).refusals == [Ticket("c3")])
        agent.give(.bids([agent.bid("c2", queue: "help", media: .chat, place: 2)]))
        #expect(agent.passTime().awards.map(\.ticket) == [Ticket("c2")])
    }

    @Test func `what a queue bid above its best of now is not awarded`() throws {
        var agent = Bench.agent(queues: [sales, QueueID("help")])
        // The email was the best while the agent seemed to be kept for emails.
        agent.give(.bids([agent.bid("email", media: .email, place: 1)]))
        agent.give(.bids([agent.bid("chat", media: .chat, place: 2)]))
        #expect(agent.passTime().awards.map(\.ticket) == [Ticket("chat")])
    }

    @Test func `what a queue bid before the agent lost the room for it counts again when an award comes to nothing`()
        throws
    {
        var agent = Bench.agent(
            maximum: PerMedia { $0 == .voice || $0 == .chat ? 1 : 0 }, queues: [sales, QueueID("help")])
        agent.give(.bids([agent.bid("call", media: .voice, place: 2)]))
        agent.give(.bids([agent.bid("other", queue: "help", media: .chat, place: 1)]))
        let reservation = try #require(agent.passTime().awards.first?.reservation)
        agent.give(.bids([agent.bid("chat", media: .chat, place: 3)]))
        let said = agent.give(.gone(reservation: reservation, queue: QueueID("help"), next: nil))
        #expect(said.awards.map(\.ticket) == [Ticket("call")])
    }

    @Test(arguments: [false, true], [false, true])
    func `what is lowered after its award gives way to a bid that it had beaten`(isPushed: Bool, isBeaten: Bool) throws
    {
        var agent = Bench.agent(queues: [sales, QueueID("help")])
        agent.give(.bids([agent.bid("c0", place: 1)]))
        agent.give(.bids([agent.bid("c1", queue: "help", place: 3)]))
        let reservation = try #require(agent.passTime().awards.first?.reservation)
        let work = agent.work("c0", place: isBeaten ? 4 : 2)
        let said = agent.give(isPushed ? .reserve(work) : .granted(work, reservation: reservation))
        #expect(said.awards.map(\.ticket) == (isBeaten ? [Ticket("c1")] : []))
        #expect(said.toQueues.contains(Word("sales", .ringing(Ticket("c0"), attempt: 1, ann))) == !isBeaten)
        #expect(said.refusals == (isBeaten && isPushed ? [Ticket("c0")] : []))
        #expect(
            said.toQueues.contains(Word("sales", .release(Ticket("c0"), attempt: 1, ann))) == (isBeaten && !isPushed))
    }
}
