import Primitives
import Routing
import Testing

/// Agents announce changes, and queues ask for whatever else they lack.
@Suite struct AnnouncementTests {
    private let request = [To("ann", AgentCommand.announce(sales))]

    /// Runs the agent's timers with its desktop connected, and returns its soft messages to queues.
    private func run(_ agent: inout Bench<AgentState>, seconds: Int) -> [To<QueueCommand>] {
        var sent: [To<QueueCommand>] = []
        for _ in 0..<seconds {
            agent.wait(.seconds(1))
            agent.give(.heartbeat)
            if let due = agent.nextDue, due <= agent.now { sent += agent.give(.due).softToQueues }
        }
        return sent
    }

    private func review(_ queue: inout Bench<QueueState>) throws -> [To<AgentCommand>] {
        queue.wait(ProtocolTiming.reannouncement)
        let due = try #require(queue.state.nextDue(soft: queue.soft))
        #expect(due <= queue.now)
        return queue.give(.due).softToAgents
    }

    @Test(arguments: [(FormatVersion.v24, 60), (.v25, 2)])
    func `an agent repeats itself every minute, and every two seconds below the floor`(
        format: FormatVersion, count: Int
    ) {
        var agent = Bench.agent()
        agent.format = format
        agent.connected(agent.work(media: .chat))
        _ = run(&agent, seconds: 2)
        let sent = run(&agent, seconds: 120)
        let queries = sent.count { $0 == To("sales", .status(Ticket("c1"), attempt: 1, ann)) }
        #expect(queries == count && sent.count == 2 * count)
    }

    @Test func `a sweep leaves out the other queues, which are still warned of a push`() throws {
        var agent = Bench.agent(queues: [sales, QueueID("help")])
        let full = try #require(agent.give(.announce(sales)).softToQueues.first).command
        let sweep = try #require(run(&agent, seconds: 60).last { $0.key == "sales" }).command
        #expect(sweep.encoded.count < full.encoded.count)
        var queue = Bench.queue("ann")
        for command in [full, sweep] { queue.give(command) }
        queue.wait(ProtocolTiming.bidWindow)
        #expect(queue.enqueue("c1", media: .voice).softToQueues.map(\.key) == ["help"])
    }

    @Test func `an agent off queue repeats that to the shards that may have missed it`() {
        var agent = Bench.agent(onQueue: false, queues: [sales, QueueID("help")])
        let said = agent.give(.repeatTo([sales.entity.shard(of: Bench<AgentState>.shardCount)]))
        #expect(said.softToQueues.map(\.key) == ["sales"] && said.announced.isEmpty)
    }

    @Test func `an agent keeps asking about a ticket that its queue does not know`() {
        var agent = Bench.agent()
        agent.connected(agent.work())
        _ = run(&agent, seconds: 2)
        agent.give(.statusAnswer(Ticket("c1"), attempt: 1, .free(.off)))
        let queries = run(&agent, seconds: 10).count { $0 == To("sales", .status(Ticket("c1"), attempt: 1, ann)) }
        #expect(queries == 5)
    }

    @Test func `a reservation ends by the agent's timer when its prospect is not renewed`() {
        var agent = Bench.agent()
        let rules = UtilizationRules(media: [.voice: .init(reserveAfter: .seconds(20))])
        agent.give(.configure(AgentSettings(version: 2, utilization: rules, queues: [sales])))
        agent.connected(agent.work(media: .chat))
        agent.give(.prospect(sales, Prospect(agent.bid("c2"), waitingSince: .zero)))
        let start = agent.now
        for _ in 0..<10 where !agent.takes(.chat) { agent.passTime() }
        #expect((agent.now - start).milliseconds == 6_000)
    }

    @Test func `a queue asks a member until it replies, and then has no timer`() throws {
        var queue = Bench.queue("ann")
        #expect(try review(&queue) == request)
        #expect(try review(&queue) == request)
        queue.available("ann")
        #expect(queue.state.nextDue(soft: queue.soft) == nil)
    }

    @Test func `a large queue asks all its silent members, in slices`() throws {
        var queue = Bench<QueueState>("sales")
        queue.give(.configure(QueueSettings(version: 1, members: (1...200).map { Membership(AgentID("a\($0)")) })))
        let slices = [try review(&queue), try review(&queue)]
        #expect(slices.map(\.count) == [128, 72] && Set(slices.joined().map(\.key)).count == 200)
    }

    enum Doubt: CaseIterable { case refusal, spokenFor, lowSequence, recovery, lostBid }

    @Test(arguments: Doubt.allCases)
    func `a queue asks an agent who has no change to announce`(after doubt: Doubt) throws {
        var queue = Bench.queue("ann")
        let old = queue.snapshot("ann")
        if doubt == .lostBid { queue.enqueue("c1") }
        queue.available("ann")
        switch doubt {
        case .refusal:
            queue.enqueue("c1")
            queue.give(.refused(Ticket("c1"), attempt: 1, queue.snapshot("ann")))
        case .spokenFor: queue.give(.spokenFor(ann, .chat, sequence: queue.now))
        case .lowSequence: queue.give(.available(old, awards: 0))
        case .recovery: queue.give(.recovered(ann.entity.shard(of: Bench<QueueState>.shardCount)))
        case .lostBid: break
        }
        #expect(try review(&queue) == request)
    }

    @Test func `a backlog that no free agent can take causes no message`() throws {
        var queue = Bench.queue("ann")
        queue.available("ann")
        queue.enqueue("c1", media: .email)
        #expect(try review(&queue).isEmpty)
    }

    @Test func `a queue sends, renews and withdraws a prospect without any announcement`() throws {
        var queue = Bench.queue("ann")
        var snapshot = queue.snapshot("ann", free: [:])
        snapshot.roomAlone = queue.snapshot("ann", free: [.voice: 1]).room
        queue.give(.available(snapshot, awards: 0))
        queue.enqueue("c1", media: .voice)
        for _ in 0..<2 {
            let tickets = try review(&queue).map { message -> Ticket? in
                if case .prospect(_, let prospect) = message.command { prospect?.bid.ticket } else { nil }
            }
            #expect(tickets == [Ticket("c1")])
        }
        queue.give(.withdraw(Ticket("c1"), .end))
        #expect(try review(&queue) == [To("ann", .prospect(sales, nil))])
    }
}
