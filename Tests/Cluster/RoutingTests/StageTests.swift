import Primitives
import Routing
import Testing

/// routing-semantics 4, as a queue decides it.
@Suite struct StageTests {
    private static func bench(
        _ members: [Membership], groups: [AgentGroup] = [], _ change: (inout RoutingRules) -> Void
    ) -> Bench<QueueState> {
        var bench = Bench<QueueState>("sales")
        var settings = QueueSettings(version: 1, members: members, groups: groups)
        change(&settings.routing)
        bench.give(.configure(settings))
        return bench
    }

    private static func enqueue(
        _ bench: inout Bench<QueueState>, _ targets: TargetedAgents, key: String = "c1", skills: [SkillRequest] = []
    ) -> Said<QueueState> {
        bench.give(
            .enqueue(
                Enqueue(ticket: Ticket(key), media: .chat, routing: RoutingRequest(skills: skills, targets: targets))))
    }

    private static func away(_ bench: inout Bench<QueueState>, _ agent: String) -> Said<QueueState> {
        let snapshot = AgentSnapshot(
            agent: AgentID(agent), sequence: bench.now, isAvailable: false, room: .none, skills: [], idleSince: .zero)
        return bench.give(.available(snapshot, awards: 0))
    }

    @Test func `only the preferred are asked at first, and everybody after their time`() throws {
        var bench = Self.bench([Membership(ann), Membership(ben)]) { $0.preferred.rules = [.init(wait: .seconds(7))] }
        bench.available("ben")
        let said = Self.enqueue(&bench, TargetedAgents(preferred: [PreferredAgent(ann)]))
        #expect(said.offered(to: "ben") == nil)
        bench.wait(.seconds(7))
        let work = try #require(bench.passTime().offered(to: "ben"))
        #expect(work.ticket == Ticket("c1"))
    }

    @Test func `a busy preferred agent is waited for and then asked, though another has been idle for longer`() {
        var bench = Self.bench([Membership(ann), Membership(ben)]) { $0.preferred.rules = [.init(wait: .seconds(7))] }
        bench.available("ben")
        bench.give(.available(bench.snapshot("ann", free: [:]), awards: 0))
        _ = Self.enqueue(&bench, TargetedAgents(preferred: [PreferredAgent(ann)]))
        #expect(bench.available("ann", idle: 9).bids(to: "ann") == [Ticket("c1")])
    }

    @Test func `whom a supervisor names is asked when it has rung elsewhere in vain, each time anew`() throws {
        var bench = Self.bench([Membership(ann), Membership(ben)]) { $0.direct.wait = .seconds(9) }
        bench.available("ann", idle: 1)
        let work = try #require(Self.enqueue(&bench, TargetedAgents()).offered(to: "ann"))
        bench.give(.ringing(work.ticket, attempt: work.attempt, ann))
        func assign(_ count: UInt8) -> Said<QueueState> {
            var routing = RoutingRequest(targets: TargetedAgents(direct: ben))
            routing.targets.assignments = count
            return bench.give(.change(Ticket("c1"), routing))
        }
        #expect(assign(1).toAgents.isEmpty)
        // Longer than the stage lasts.
        bench.wait(.seconds(12))
        bench.available("ben", idle: 2)
        let said = bench.give(.declineOffer(work.offer, ann))
        let second = try #require(said.offered(to: "ben"))
        bench.give(.ringing(second.ticket, attempt: second.attempt, ben))
        bench.give(.decline(second.ticket, attempt: second.attempt, ben, why: .disconnected))
        bench.wait(.seconds(40))
        bench.passTime()
        bench.available("ben", free: [:])
        #expect(assign(2).toAgents.isEmpty)
        guard case .reason(let why?) = bench.give(.whyWaiting(Ticket("c1"))).reply else {
            Issue.record("it does not wait")
            return
        }
        #expect(why.stage == .direct && why.obstacles == [.busy: 1])
    }

    @Test func `the pool of the preferred grows by score, and the highest score in it wins`() throws {
        let cat = AgentID("cat")
        var bench = Self.bench([Membership(ann), Membership(ben), Membership(cat)]) {
            $0.preferred.rules = [
                .init(minimumScore: 90, wait: .seconds(5)), .init(minimumScore: 10, wait: .seconds(5)),
            ]
        }
        for name in ["ann", "ben"] { bench.available(name) }
        let targets = TargetedAgents(preferred: [
            PreferredAgent(ann, score: 20), PreferredAgent(ben, score: 50), PreferredAgent(cat, score: 95),
        ])
        #expect(Self.enqueue(&bench, targets).toAgents.isEmpty)
        bench.wait(.seconds(5))
        #expect(bench.passTime().offered(to: "ben") != nil)
    }

    @Test func `a stage whose agents are all away is left at once, also when they go later`() {
        var bench = Self.bench([Membership(ann), Membership(ben)]) { $0.lastAgent = .seconds(30) }
        bench.available("ben")
        bench.give(.available(bench.snapshot("ann", free: [:]), awards: 0))
        #expect(Self.enqueue(&bench, TargetedAgents(lastAgent: ann)).toAgents.isEmpty)
        #expect(Self.away(&bench, "ann").offered(to: "ben")?.ticket == Ticket("c1"))
        _ = bench.available("ben")
        #expect(
            Self.enqueue(&bench, TargetedAgents(lastAgent: ann), key: "c2").offered(to: "ben")?.ticket == Ticket("c2"))
    }

    @Test func `a last agent who is no member is skipped`() {
        var bench = Self.bench([Membership(ben)]) { $0.lastAgent = .seconds(30) }
        bench.available("ben")
        #expect(Self.enqueue(&bench, TargetedAgents(lastAgent: ann)).offered(to: "ben") != nil)
    }

    @Test func `a direct agent needs no membership and no skill, is asked how it is, and gets the work`() throws {
        var bench = Self.bench([Membership(ben)]) { $0.direct.wait = .seconds(60) }
        let asked = [SkillRequest(skill: "french")]
        let said = Self.enqueue(&bench, TargetedAgents(direct: ann), skills: asked)
        #expect(said.softToAgents == [To("ann", .announce(sales))])
        #expect(bench.available("ann").bids(to: "ann") == [Ticket("c1")])
        let award = QueueCommand.award(Ticket("c1"), reservation: 1, media: .chat, bench.snapshot("ann"))
        #expect(bench.give(award).offered(to: "ann")?.ticket == Ticket("c1"))
    }

    @Test func `what an outsider said when nothing aimed at it counts no more`() throws {
        var bench = Self.bench([Membership(ben)]) { _ in }
        _ = Self.enqueue(&bench, TargetedAgents(direct: ann))
        _ = Self.away(&bench, "ann")
        bench.give(.withdraw(Ticket("c1"), .end))
        #expect(bench.passTime().softToAgents.map(\.key) == ["ben"], "only the silent member is asked again")
        bench.available("ben")
        let said = Self.enqueue(&bench, TargetedAgents(direct: ann), key: "c2")
        #expect(said.softToAgents == [To("ann", .announce(sales))])
        #expect(said.offered(to: "ben") == nil)
    }

    @Test func `who is aimed at is asked again by a new leader`() {
        var bench = Self.bench([Membership(ben)]) { _ in }
        _ = Self.enqueue(&bench, TargetedAgents(direct: ann))
        bench.failOver()
        let said = bench.give(.due)
        #expect(said.softToAgents.contains(To("ann", .announce(sales))))
    }

    @Test func `after a direct agent's decline the conversation is sent to the backup queue, and nobody is asked here`()
        throws
    {
        let backup = QueueID("backup")
        var bench = Self.bench([Membership(ann), Membership(ben)]) { $0.direct.backupQueue = backup }
        bench.available("ben")
        bench.available("ann")
        let work = try #require(Self.enqueue(&bench, TargetedAgents(direct: ann)).offered(to: "ann"))
        let said = bench.give(.declineOffer(work.offer, ann))
        #expect(said.toConversations == [To("c1", .leaveQueue(Ticket("c1"), .queue(backup)))])
        #expect(said.offered(to: "ben") == nil)
        #expect(bench.state("c1") == .waiting)
        #expect(bench.give(.withdraw(Ticket("c1"), .move)).toConversations.count == 1)
        #expect(bench.ticket("c1") == nil)
    }

    @Test func `a stage's clock goes on while it rings, and over a failover`() throws {
        var bench = Self.bench([Membership(ann), Membership(ben)]) { $0.lastAgent = .seconds(30) }
        bench.available("ann")
        let work = try #require(Self.enqueue(&bench, TargetedAgents(lastAgent: ann)).offered(to: "ann"))
        bench.give(.ringing(work.ticket, attempt: work.attempt, ann))
        bench.wait(.seconds(20))
        bench.give(.declineOffer(work.offer, ann))
        bench.failOver()
        bench.available("ben")
        #expect(bench.state("c1") == .waiting)
        bench.wait(.seconds(10))
        #expect(bench.passTime().offered(to: "ben") != nil)
    }

    @Test func `a ring opens after its wait, drops its skills and adds its groups`() throws {
        var outer = Membership(ben)
        outer.ring = 2
        let rings = [
            Ring(wait: .seconds(10)), Ring(wait: .seconds(5), dropSkills: ["french"], addGroups: ["experts"]),
            Ring(wait: .zero),
        ]
        var bench = Self.bench([Membership(ann), outer], groups: [AgentGroup("experts", [AgentID("cat")])]) {
            $0.method = .bullseye(rings)
        }
        let french = [HeldSkill(skill: "french")]
        bench.available("cat")
        let asked = [SkillRequest(skill: "french")]
        #expect(Self.enqueue(&bench, TargetedAgents(), skills: asked).toAgents.isEmpty)
        #expect(bench.available("ben", skills: french).bids(to: "ben").isEmpty)
        bench.wait(.seconds(10))
        let work = try #require(bench.passTime().offered(to: "ben"))
        bench.give(.declineOffer(work.offer, ben))
        bench.wait(.seconds(5))
        #expect(bench.passTime().offered(to: "cat") != nil)
    }

    @Test func `a member with a delay is asked when the interaction has waited so long`() throws {
        var late = Membership(ann)
        late.delay = .seconds(12)
        var bench = Self.bench([late]) { _ in }
        bench.available("ann")
        #expect(bench.enqueue("c1").toAgents.isEmpty)
        let work = try #require(bench.enqueue("c2", since: bench.now + .seconds(-12)).offered(to: "ann"))
        #expect(work.ticket == Ticket("c2"))
        bench.give(.acceptOffer(work.offer, ann))
        bench.available("ann")
        bench.wait(.seconds(12))
        #expect(bench.passTime().offered(to: "ann")?.ticket == Ticket("c1"))
    }

    @Test func `a cascade relaxes what is asked by the age in the queue`() {
        var bench = Self.bench([Membership(ann)]) {
            $0.cascade = [
                CascadeStep(after: .seconds(5), lowerMinimumBy: 10),
                CascadeStep(after: .seconds(9), dropSupplementary: true),
            ]
        }
        bench.available("ann", skills: [HeldSkill(skill: "english", level: 30)])
        let asked = [
            SkillRequest(skill: "english", minimum: 40), SkillRequest(skill: "orders", isSupplementary: true),
        ]
        #expect(bench.enqueue("c1", skills: asked).toAgents.isEmpty)
        bench.wait(.seconds(5))
        #expect(bench.passTime().toAgents.isEmpty)
        bench.wait(.seconds(4))
        #expect(bench.passTime().offered(to: "ann") != nil)
    }

    @Test func `a change of the rules is matched at once`() {
        var bench = Self.bench([Membership(ann)]) { _ in }
        bench.available("ann")
        #expect(bench.enqueue("c1", skills: [SkillRequest(skill: "french")]).toAgents.isEmpty)
        var settings = QueueSettings(version: 2, members: [Membership(ann)])
        settings.routing.evaluation = .disregardSkills
        bench.give(.configure(settings))
        #expect(bench.passTime().offered(to: "ann") != nil)
    }
}
