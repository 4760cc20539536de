import Primitives
import Routing
import Testing

/// What a queue writes down with each offer, and what it says of a wait (routing-semantics 12).
@Suite struct ReceiptTests {
    private let billing = SkillRequest(skill: "billing", minimum: 20)

    private func bench(_ members: String..., rules: (inout RoutingRules) -> Void = { _ in }) -> Bench<QueueState> {
        var bench = Bench<QueueState>("sales")
        var settings = QueueSettings(version: 7, members: members.map { Membership(AgentID($0)) })
        rules(&settings.routing)
        bench.give(.configure(settings))
        return bench
    }

    private func receipt(_ bench: Bench<QueueState>, _ key: String) throws -> Receipt {
        try #require(bench.ticket(key)?.receipt).value
    }

    private func why(_ bench: Bench<QueueState>, _ key: String) throws -> WhyWaiting {
        var copy = bench
        guard case .reason(let why?) = copy.give(.whyWaiting(Ticket(key))).reply else {
            throw WireError.unknownTag("no reason", 0)
        }
        return why
    }

    @Test func `an arrival's receipt names who was chosen, who else could have been, and who could not`() throws {
        var bench = bench("ann", "ben", "cat", "dan", "eve")
        bench.available("ann", skills: [HeldSkill(skill: "billing", level: 30)], idle: 5)
        bench.available("ben", skills: [HeldSkill(skill: "billing", level: 20)], idle: 9)
        bench.available("cat", idle: 1)
        bench.available("dan", free: [:])
        bench.enqueue("c1", skills: [billing])
        let receipt = try receipt(bench, "c1")
        #expect(receipt.cause == .interaction && receipt.version == 7)
        #expect(receipt.candidates.map(\.agent) == [ann, ben] && !receipt.passesSomebody)
        #expect(receipt.crew == .init(agents: 5, onQueue: 4, free: 3, lacking: ["billing": 1]))
        #expect((receipt.position, receipt.waiting) == (1, 1) && receipt.nextKey == nil)
        #expect(receipt.skills == [billing] && receipt.stage == .own && receipt.ring == nil)
    }

    @Test func `a freed agent's receipt tells what stood before it in the line, and whom it passed`() throws {
        var bench = bench("ann")
        bench.enqueue("c1", skills: [billing])
        bench.wait(.seconds(1))
        bench.enqueue("c2")
        bench.wait(.seconds(1))
        bench.enqueue("c3")
        bench.available("ann")
        bench.give(.award(Ticket("c2"), reservation: 1, media: .chat, bench.snapshot("ann")))
        let receipt = try receipt(bench, "c2")
        #expect(receipt.cause == .agent && receipt.candidates.map(\.agent) == [ann] && receipt.firstSince == nil)
        #expect(receipt.crew == .init(agents: 1, onQueue: 1, free: 1))
        #expect((receipt.position, receipt.waiting) == (2, 3))
        #expect(receipt.nextKey.map { $0 - receipt.key } == 1_000)
    }

    @Test func `a receipt tells since when it was first, when its ring opened, and what that dropped`() throws {
        var bench = Bench<QueueState>("sales")
        var settings = QueueSettings(version: 1, members: [ann, ben, AgentID("cat")].map { Membership($0) })
        settings.members[2].ring = 3
        settings.routing.method = .bullseye([
            Ring(wait: .seconds(25), dropSkills: ["french"]), Ring(wait: .seconds(60)), Ring(wait: .seconds(60)),
        ])
        bench.give(.configure(settings))
        bench.enqueue("c0", skills: [billing])
        let asked = RoutingRequest(skills: [SkillRequest(skill: "french")])
        bench.give(
            .enqueue(Enqueue(ticket: Ticket("c1"), media: .chat, routing: asked, exclusions: Exclusions(never: [ben]))))
        let start = bench.now
        bench.wait(.seconds(12))
        #expect(try why(bench, "c1").firstSince == nil)
        bench.give(.withdraw(Ticket("c0"), .abandon))
        let first = bench.now
        bench.wait(.seconds(29))
        bench.give(.due)
        let why = try why(bench, "c1")
        #expect(why.firstSince == first && why.ringSince == start + .seconds(25))
        #expect(why.dropped == ["french"])
        bench.available("ben")
        bench.available("ann")
        bench.give(.award(Ticket("c1"), reservation: 1, media: .chat, bench.snapshot("ann")))
        let receipt = try receipt(bench, "c1")
        #expect(receipt.firstSince == why.firstSince && receipt.ringSince == why.ringSince && receipt.ring == 2)
        #expect(receipt.dropped == ["french"] && receipt.skills.isEmpty)
        #expect(receipt.crew == .init(agents: 3, onQueue: 2, free: 2, excluded: 1, inLaterRings: 1))
        #expect(try bench.audited().flaws.isEmpty)
    }

    @Test func `an award names the best of each other queue that it beat, and the receipt keeps them`() throws {
        var agent = Bench<AgentState>.agent()
        let bids = [("c1", "sales", 1), ("c2", "help", 4), ("c3", "mail", 2)].map {
            agent.bid($0, queue: $1, place: Int64($2))
        }
        agent.give(.bids([bids[0], agent.bid("c4", place: 3)]))
        agent.give(.bids([bids[1], agent.bid("c5", queue: "help", place: 6)]))
        agent.give(.bids([bids[2]]))
        guard case .award(let ticket, _, _, _, let beaten) = try #require(agent.passTime().toQueues.first).command
        else {
            Issue.record("nothing is awarded")
            return
        }
        #expect(ticket == Ticket("c1") && beaten == [bids[2].rank, bids[1].rank])

        var queue = bench("ann")
        queue.enqueue("c1")
        let (lower, higher) = (Rank(1 << 40, of: "help"), Rank(-1 << 40, of: "mail"))
        queue.give(.award(ticket, reservation: 1, media: .chat, queue.snapshot("ann"), beaten: [higher, lower]))
        #expect(try receipt(queue, "c1").beaten == [lower])
    }

    @Test func `by skill level the receipt holds the levels, and an altered one shows`() throws {
        var bench = bench("ann", "ben") { $0.evaluation = .bestAvailableSkills }
        bench.available("ann", skills: [HeldSkill(skill: "billing", level: 30)], idle: 5)
        bench.available("ben", skills: [HeldSkill(skill: "billing", level: 40)], idle: 9)
        bench.enqueue("c1", skills: [billing])
        var receipt = try receipt(bench, "c1")
        #expect(receipt.candidates.map(\.merit) == [40, 30] && !receipt.passesSomebody)
        receipt.candidates.reverse()
        #expect(receipt.passesSomebody)
    }

    @Test func `an altered receipt is not what the log comes to`() throws {
        var bench = bench("ann", "ben")
        bench.available("ann", skills: [HeldSkill(skill: "billing", level: 30)])
        bench.available("ben", skills: [HeldSkill(skill: "billing", level: 30)], idle: 5)
        bench.enqueue("c1", priority: 2)
        bench.enqueue("c2", skills: [billing])
        #expect(try bench.audited().flaws.isEmpty && bench.audited().count == 2)
        let changes: [(String, (inout Receipt) -> Void)] = [
            ("priority", { $0.priority = 1 }), ("position", { $0.position += 1 }), ("waiting", { $0.waiting += 1 }),
            ("nextKey", { $0.nextKey = 1 }), ("skills", { $0.skills = [SkillRequest(skill: "french")] }),
            ("version", { $0.version = 8 }), ("ring", { $0.ring = 2 }),
            ("firstSince", { $0.firstSince = .zero }), ("ringSince", { $0.ringSince = .zero }),
            ("dropped", { $0.dropped = ["french"] }), ("ranks higher", { $0.beaten = [Rank(-1 << 40, of: "help")] }),
            ("as chosen", { $0.candidates = [.init(AgentID("eve"), idleSince: .zero)] }),
        ]
        for (name, change) in changes {
            let flaws = try bench.audited(change).flaws
            #expect(!flaws.isEmpty && flaws.allSatisfy { $0.detail.contains(name) }, "\(name): \(flaws)")
        }
    }

    @Test func `the least loaded is chosen before others`() throws {
        var bench = bench("ann", "ben") { $0.evaluation = .leastLoaded }
        for (name, load) in [("ann", 2), ("ben", 1)] {
            var snapshot = bench.snapshot(name, free: [.chat: 4 - load])
            snapshot.load = PerMedia { $0 == .chat ? load : 0 }
            snapshot.maximum = PerMedia { $0 == .chat ? 4 : 0 }
            bench.give(.available(snapshot, awards: 0))
            bench.wait(ProtocolTiming.bidWindow)
        }
        bench.enqueue("c1")
        let receipt = try receipt(bench, "c1")
        #expect(receipt.candidates.map(\.merit) == [0.25, 0.5] && !receipt.passesSomebody)
    }

    @Test func `the conversation hears of the receipt, and the queue keeps it no longer`() throws {
        var bench = bench("ann")
        let work = try bench.alerting()
        let receipt = try receipt(bench, "c1")
        let said = bench.give(.acceptOffer(work.offer, ann))
        guard case .connected(_, let connection, _) = try #require(said.toConversations.first).command else {
            Issue.record("the conversation is not told")
            return
        }
        #expect(connection.receipt?.value == receipt)
        #expect(bench.ticket("c1")?.receipt == nil)
    }

    @Test func `why something waits: each agent counts once, by what keeps it away`() throws {
        var bench = bench("ann", "ben", "cat", "dan", "eve") { rules in
            rules.method = .bullseye([
                Ring(wait: .seconds(9), dropSkills: ["billing"]), Ring(wait: .seconds(5)),
            ])
        }
        bench.available("ann", free: [:], skills: [HeldSkill(skill: "billing", level: 30)])
        bench.available("ben", skills: [HeldSkill(skill: "billing", level: 10)])
        bench.available("cat")
        bench.give(
            .available(
                AgentSnapshot(
                    agent: AgentID("dan"), sequence: bench.now, isAvailable: false, room: .none, skills: [],
                    idleSince: .zero), awards: 0))
        bench.enqueue("c1", skills: [billing])
        let why = try why(bench, "c1")
        #expect(why.obstacles == [.busy: 1, .unskilled: 2, .away: 1, .unheard: 1] && why.lacking == ["billing": 2])
        #expect(why.ring == 1 && why.skills == [billing])
        #expect(why.nextChange == bench.ticket("c1").map { $0.waitingSince + .seconds(9) })
        #expect(why.changes == [.ringOpens, .asksLess])
    }

    @Test func `why something waits for named agents`() throws {
        var bench = bench("ann", "ben") { $0.preferred.rules = [.init(wait: .seconds(7))] }
        bench.available("ann", free: [:])
        bench.available("ben")
        let targets = TargetedAgents(preferred: [PreferredAgent(ann)])
        bench.give(
            .enqueue(Enqueue(ticket: Ticket("c1"), media: .chat, routing: RoutingRequest(targets: targets))))
        let why = try why(bench, "c1")
        #expect(why.stage == .preferred && why.obstacles == [.busy: 1] && why.changes == [.stageEnds])
    }
}
