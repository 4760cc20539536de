import Primitives
import Routing
import Testing

/// Utilization, routing-semantics section 6: what an agent may have in hand at once.
@Suite struct AgentCapacityTests {
    @Test(arguments: [
        (MediaType.voice, 1), (.callback, 1), (.chat, 4), (.message, 4), (.email, 1), (.social, 4), (.workitem, 1),
    ])
    func `so many of a medium fit unless something else is configured`(_ media: MediaType, _ maximum: Int) {
        var agent = Bench.agent()
        for count in 0..<maximum {
            #expect(agent.takes(media))
            agent.connected(agent.work("c\(count)", media: media))
        }
        #expect(!agent.takes(media))
        #expect(agent.state.room.isZero)
    }

    @Test func `a configured maximum counts, and 0 takes nothing`() {
        var agent = Bench.agent(maximum: PerMedia { $0 == .chat ? 2 : 0 })
        #expect(!agent.takes(.voice))
        agent.connected(agent.work("c1", media: .chat))
        agent.reserved(agent.work("c2", media: .chat))
        #expect(!agent.takes(.chat))
    }

    @Test(arguments: MediaType.allCases) func `no other medium beside work in hand`(_ media: MediaType) {
        var agent = Bench.agent()
        agent.connected(agent.work("c1", media: media))
        for other in MediaType.allCases where other != media { #expect(!agent.takes(other)) }
    }

    @Test func `an awarded slot counts as well`() throws {
        var agent = Bench.agent()
        _ = try agent.awarded("c0", media: .chat, place: 0)
        #expect(agent.state.room.free(.chat) == 3)
        #expect(agent.state.room.free(.voice) == 0)
    }

    @Test(arguments: [MediaType.voice, .callback]) func `a call rings alone`(_ media: MediaType) {
        var agent = Bench.agent(maximum: PerMedia { _ in 4 })
        agent.reserved(agent.work("c1", media: media))
        for other in MediaType.allCases { #expect(!agent.takes(other)) }
        agent.give(.connected(Ticket("c1"), attempt: 1))
        #expect(agent.takes(media))
    }

    @Test func `chats ring side by side`() {
        var agent = Bench.agent()
        agent.reserved(agent.work("c1", media: .chat))
        #expect(agent.takes(.chat))
    }

    @Test(arguments: [MediaType.voice, .callback])
    func `after-contact work of a call blocks every offer`(_ media: MediaType) {
        var agent = Bench.agent(maximum: PerMedia { _ in 4 })
        agent.connected(agent.work("c1", media: media, after: .mandatory))
        agent.give(.free(Ticket("c1"), attempt: 1, .end))
        #expect(agent.slot("c1")?.isWrapUp == true)
        for other in MediaType.allCases { #expect(!agent.takes(other)) }
        agent.give(.wrappedUp(Ticket("c1"), attempt: 1, code: "sold"))
        for other in MediaType.allCases { #expect(agent.takes(other)) }
    }

    @Test func `after-contact work of a chat blocks only its own slot`() {
        var agent = Bench.agent()
        agent.connected(agent.work("c1", media: .chat, after: .mandatory))
        agent.give(.free(Ticket("c1"), attempt: 1, .end))
        #expect(agent.state.room.free(.chat) == 3)
        #expect(agent.takes(.voice))
    }

    @Test func `lowering a maximum takes nothing away and offers nothing more`() {
        var agent = Bench.agent()
        for key in ["c1", "c2"] { agent.connected(agent.work(key, media: .chat)) }
        agent.give(
            .configure(
                AgentSettings(version: 2, utilization: UtilizationRules(maximum: PerMedia { _ in 1 }), queues: [sales]))
        )
        #expect(agent.state.slots.count == 2)
        #expect(!agent.takes(.chat))
        agent.give(.free(Ticket("c1"), attempt: 1, .end))
        #expect(!agent.takes(.chat))
        agent.give(.free(Ticket("c2"), attempt: 1, .end))
        #expect(agent.takes(.chat))
    }

    @Test func `an agent has so many slots as its form holds, whatever takes no room`() throws {
        var agent = Bench.agent()
        for number in 0..<600 {
            var work = agent.work("c\(number)", media: .chat)
            work.approach = .own
            agent.give(.reserve(work))
        }
        #expect(agent.state.slots.count == 500 && agent.state.room.isZero)
    }

    @Test func `labels of the organization and of the agent count together`() throws {
        func labels(_ name: String) -> [String: UtilizationRules.Label] {
            Dictionary(uniqueKeysWithValues: (0..<100).map { ("\(name)\($0)", .init(maximum: 1)) })
        }
        var centre = Bench<CentreState>(CentreState.key)
        centre.give(.put(.utilization(UtilizationRules(labels: labels("o"))), expected: nil))
        let own = AgentSettings(utilization: UtilizationRules(labels: labels("a")))
        centre.give(.put(.agent(ann, own), expected: nil))
        var agent = Bench<AgentState>("ann")
        agent.give(.configure(try #require(centre.state.effective(ann))))
        let said = agent.give(.setPresence(.available, onQueue: true))
        #expect(agent.state.utilization.labels.count == 200 && said.reply == .done)
        let room = agent.state.room
        #expect(try RemainingCapacity(decoding: room.encoded) == room)
    }

    @Test func `what comes after an interrupted contact counts as what it is`() {
        var agent = Bench<AgentState>("ann")
        var rules = UtilizationRules(mode: .weighted, capacity: 100)
        rules.media = [.chat: .init(mayBeInterruptedBy: [.voice], weight: 60, afterContactWorkBlocksAll: false)]
        rules.media[.voice] = .init(mayBeInterruptedBy: [.chat], weight: 40)
        agent.give(.configure(AgentSettings(version: 1, utilization: rules, queues: [sales])))
        agent.give(.setPresence(.available, onQueue: true))
        agent.connected(agent.work("c1", media: .chat, after: .mandatory))
        agent.connected(agent.work("c2", media: .voice))
        #expect(agent.state.room.free(.voice) == 1)
        agent.give(.free(Ticket("c1"), attempt: 1, .end))
        #expect(agent.state.room.free(.voice) == 0)
    }

    @Test func `an end that is heard of before the beginning counts no time`() throws {
        var agent = Bench.agent()
        agent.reserved(agent.work("c1", after: .mandatory))
        agent.wait(.seconds(30))
        agent.give(.over(Ticket("c1")))
        #expect(agent.slot("c1")?.isWrapUp == true)
        agent.wait(.seconds(5))
        let said = agent.give(.wrappedUp(Ticket("c1"), attempt: 1, code: "sold"))
        let times = said.toQueues.compactMap { word -> ContactTimes? in
            if case .worked(let work, _, _) = word.command { work.times } else { nil }
        }
        #expect(
            times.map(\.talk) == [.zero] && times.first.map { $0.afterContactWork >= .seconds(5) } == true, "\(times)")
    }

    @Test func `a call that no queue has sent keeps calls away where it counts, until it ends or the agent goes home`()
    {
        for counts in [false, true] {
            var agent = Bench<AgentState>("ann")
            let rules = UtilizationRules(mode: counts ? .weighted : nil, countsDirectCalls: counts)
            agent.give(.configure(AgentSettings(version: 1, utilization: rules, queues: [sales])))
            agent.give(.setPresence(.available, onQueue: true))
            #expect(agent.give(.directCall(true)).announced == (counts ? ["sales"] : []))
            #expect(agent.state.isInDirectCall)
            #expect([agent.takes(.voice), agent.takes(.callback), agent.takes(.chat)] == [!counts, !counts, true])
            agent.give(.directCall(false))
            #expect(agent.takes(.voice))
            agent.reserved(agent.work("rings"))
            let declined = agent.give(.directCall(true)).toQueues
            #expect(declined.count == (counts ? 1 : 0), "what rings is given back")
            agent.give(.free(Ticket("rings"), attempt: 1, .off))
            agent.give(.setPresence(.offline, onQueue: false))
            agent.give(.directCall(true))
            agent.give(.setPresence(.available, onQueue: true))
            #expect(!agent.state.isInDirectCall && agent.takes(.voice))
        }
    }

    @Test func `raising a maximum makes the agent say that there is room`() {
        var agent = Bench.agent(maximum: PerMedia { $0 == .chat ? 1 : 0 })
        agent.connected(agent.work("c1", media: .chat))
        let said = agent.give(
            .configure(
                AgentSettings(
                    version: 2, utilization: UtilizationRules(maximum: PerMedia { $0 == .chat ? 2 : 0 }),
                    queues: [sales])))
        #expect(said.announced == ["sales"])
        #expect(agent.takes(.chat))
    }

    @Test func `an older configuration never replaces a newer`() {
        var agent = Bench.agent()
        agent.give(
            .configure(
                AgentSettings(version: 5, utilization: UtilizationRules(maximum: PerMedia { _ in 2 }), queues: [sales]))
        )
        #expect(
            agent.give(.configure(AgentSettings(version: 4, utilization: UtilizationRules(maximum: .none)))).events
                .isEmpty)
        #expect(agent.takes(.voice))
    }

    // MARK: interruption, labels and weights

    private static func agent(_ rules: UtilizationRules) -> Bench<AgentState> {
        var agent = Bench.agent()
        agent.give(.configure(AgentSettings(version: 2, utilization: rules, queues: [sales])))
        return agent
    }

    @Test func `what comes into other work holds it until it is over or parked`() {
        var agent = Self.agent(UtilizationRules(media: [.email: .init(mayBeInterruptedBy: [.voice])]))
        agent.connected(agent.work("mail", media: .email))
        #expect(agent.takes(.voice) && !agent.takes(.chat))
        agent.reserved(agent.work("call"))
        #expect(agent.slot("mail")?.isWorkedAt == true, "it goes on while the call rings")
        agent.give(.connected(Ticket("call"), attempt: 1))
        #expect(agent.slot("mail")?.isWorkedAt == false)
        #expect(!agent.takes(.email), "what is held still counts for its medium")
        agent.give(.handled(Ticket("call"), attempt: 1, .parked))
        #expect(agent.slot("mail")?.isWorkedAt == true)
        #expect(agent.takes(.voice), "what is parked does not count")
        agent.give(.handled(Ticket("call"), attempt: 1, .active))
        #expect(agent.slot("mail")?.isWorkedAt == false)
        agent.give(.free(Ticket("call"), attempt: 1, .end))
        #expect(agent.slot("mail")?.isWorkedAt == true)
    }

    @Test func `a hold that overtakes the queue's word connects as well`() {
        var agent = Bench.agent()
        agent.reserved(agent.work("c1"))
        agent.give(.handled(Ticket("c1"), attempt: 1, .held))
        #expect(agent.slot("c1")?.handling == .held)
        #expect(agent.give(.connected(Ticket("c1"), attempt: 1)).saysNothing)
    }

    @Test func `a label has its own maximum beside the medium's`() {
        var agent = Self.agent(UtilizationRules(labels: ["vip": .init(maximum: 1)]))
        var vip = agent.work("c1", media: .chat)
        vip.label = "vip"
        agent.connected(vip)
        #expect(agent.state.room.free(.chat, "vip") == 0)
        #expect(agent.state.room.free(.chat, "other") == 3)
        vip.ticket = Ticket("c2")
        #expect(agent.give(.reserve(vip)).refusals == [Ticket("c2")])
    }

    @Test func `where weights count, maxima do not, and a label may weigh more or less than its medium`() {
        var agent = Self.agent(
            UtilizationRules(
                mode: .weighted, capacity: 100, media: [.chat: .init(maximum: 1, weight: 40)],
                labels: ["short": .init(weight: 20)]))
        for key in ["c1", "c2"] { agent.connected(agent.work(key, media: .chat)) }
        #expect(agent.state.room.free(.chat) == 0)
        #expect(agent.state.room.free(.chat, "short") == 1)
        #expect(!agent.state.room.isZero)
    }

    @Test func `a grant of what does not fit any more is released`() throws {
        var agent = Self.agent(UtilizationRules(labels: ["vip": .init(maximum: 0)]))
        let reservation = try agent.awarded("c1", media: .chat)
        var other = agent.work("c2", media: .chat)
        other.label = "vip"
        let said = agent.give(.granted(other, reservation: reservation))
        #expect(said.toQueues == [To("sales", .release(Ticket("c2"), attempt: 1, ann))])
        #expect(agent.state.slots.isEmpty)
    }

    @Test func `losing a skill gives back what rings for it, and keeps what is connected`() {
        var agent = Bench.agent()
        let skills = [HeldSkill(skill: "french")]
        agent.give(.configure(AgentSettings(version: 2, skills: skills, queues: [sales])))
        var works = ["c1", "c2"].map { agent.work($0, media: .chat) }
        for index in works.indices { works[index].skills = [SkillRequest(skill: "french")] }
        agent.connected(works[0])
        agent.reserved(works[1])
        let said = agent.give(.configure(AgentSettings(version: 3, queues: [sales])))
        #expect(said.toQueues == [To("sales", .decline(Ticket("c2"), attempt: 1, ann, why: .unskilled))])
        #expect(agent.slot("c1")?.isConnected == true)
    }
}
