import Primitives
import Routing
import Testing

/// Figures by skill, wrap-up code and agent (routing-semantics 10).
@Suite struct FiguresTests {
    private func counts(_ named: NamedCounts?) -> [String: ContactCounts] {
        Dictionary(named?.counts.map { ($0.key.name, $0.value) } ?? []) { $0 + $1 }
    }

    @Test func `who asks for two skills counts under both`() {
        var queue = Bench.queue("ann")
        queue.enqueue("c1", skills: [SkillRequest(skill: "english"), SkillRequest(skill: "billing")])
        queue.enqueue("c2", skills: [SkillRequest(skill: "english")])
        queue.enqueue("c3")
        queue.wait(.seconds(10))
        queue.give(.withdraw(Ticket("c2"), .abandon))
        let part = queue.state.figures.halfHours.all.first?.figures
        #expect(counts(part?.skills).mapValues(\.offered) == ["english": 2, "billing": 1])
        #expect(counts(part?.skills).mapValues(\.abandoned) == ["english": 1, "billing": 0])
        #expect(part?.media[.chat]?.offered == 3)
    }

    @Test func `every way of leaving counts in the half-hour in which the wait ends`() throws {
        var queue = Bench.queue("ann")
        for key in ["moved", "cancelled", "abandoned", "changed"] {
            queue.enqueue(key, skills: [SkillRequest(skill: "french")])
        }
        queue.wait(HalfHour.length)
        _ = try queue.connected()
        queue.give(.withdraw(Ticket("moved"), .move))
        queue.give(.withdraw(Ticket("cancelled"), .end))
        queue.give(.withdraw(Ticket("abandoned"), .abandon))
        queue.give(.change(Ticket("changed"), RoutingRequest()))
        queue.give(.turnedAway(.chat, line: "main"))
        let parts = queue.state.figures.halfHours.all.map(\.figures)
        let chats: [ContactCounts] = parts.compactMap { $0.media[.chat] }
        #expect(chats.map(\.leftQueue) == [0, 4])
        #expect(chats.map(\.serviceLevel) == [nil, 0.25])
        #expect(chats.map(\.abandonRate) == [nil, 0.25])
        #expect(counts(parts[1].skills)["french"]?.leftQueue == 4)
        #expect(counts(parts[1].turnedAway)["main"]?.offered == 1)
    }

    @Test func `a code that comes later, or is changed, takes the place of the one before`() {
        var queue = Bench.queue("ann")
        let talk = ContactTimes(talk: .seconds(60))
        queue.give(.worked(HandledWork(.chat, talk, code: "lost"), Ticket("c0"), ann))
        queue.wait(HalfHour.length)
        queue.give(.worked(HandledWork(.chat, talk), Ticket("c0"), ann))
        queue.give(.coded(HandledWork(.chat, talk, code: "sold"), insteadOf: nil))
        queue.give(.coded(HandledWork(.chat, .init(talk: .zero), code: "sold"), insteadOf: "lost"))
        queue.give(.coded(HandledWork(.chat, .init(talk: .zero), code: "sold"), insteadOf: "nothing"))
        let parts = queue.state.figures.halfHours.all.map(\.figures)
        #expect(parts.map { counts($0.codes).mapValues(\.handled) } == [["sold": 1, "lost": 0], ["sold": 1]])
        #expect(parts.map { counts($0.codes)["sold"]?.times.talk } == [.seconds(60), .seconds(60)])
        #expect(parts.map { $0.media[.chat]?.handled } == [1, 1])
    }

    @Test func `a skill that is asked for later counts from then on, and one that was given up is handled, too`() {
        var queue = Bench.queue("ann")
        queue.enqueue("c1", skills: [SkillRequest(skill: "english")])
        queue.give(.change(Ticket("c1"), RoutingRequest(skills: [SkillRequest(skill: "billing")])))
        let part = queue.state.figures.halfHours.all.first?.figures
        #expect(counts(part?.skills).mapValues(\.offered) == ["english": 1, "billing": 1])
        var agent = Bench.agent()
        var work = agent.work("c1")
        work.droppedSkills = ["french"]
        agent.connected(work)
        let said = agent.give(.over(Ticket("c1")))
        #expect(
            said.toQueues.contains {
                if case .worked(let done, _, _) = $0.command { done.skills == ["french"] } else { false }
            })
    }

    @Test func `names beyond the limit are counted together`() {
        var queue = Bench.queue("ann")
        for number in 1...70 { queue.enqueue("c\(number)", skills: [SkillRequest(skill: "s\(number)")]) }
        let skills = counts(queue.state.figures.halfHours.all.first?.figures.skills)
        #expect(skills.count == 65)
        #expect(skills[NamedCounts.rest]?.offered == 6)
    }

    private func parts(_ agent: inout Bench<AgentState>) throws -> [AgentFigures.Part] {
        guard case .figures(let figures) = agent.give(.figures).reply else { throw WireError.trailingBytes(0) }
        return figures.halfHours.all.map(\.figures)
    }

    @Test func `an agent counts offers, how they ended, and what was handled`() throws {
        var agent = Bench.agent()
        agent.reserved(agent.work("declined"))
        agent.give(.free(Ticket("declined"), attempt: 1, .declined))
        agent.reserved(agent.work("c1", after: .mandatory))
        agent.wait(.seconds(4))
        agent.give(.connected(Ticket("c1"), attempt: 1))
        agent.wait(.seconds(60))
        agent.give(.over(Ticket("c1")))
        agent.wait(.seconds(10))
        agent.give(.wrappedUp(Ticket("c1"), attempt: 1, code: "sold"))
        agent.reserved(agent.work("missed"))
        agent.give(.free(Ticket("missed"), attempt: 1, .rona))
        let counts = try #require(counts(try parts(&agent).first?.queues)["sales"])
        #expect(
            [counts.offered, counts.answered, counts.declined, counts.unanswered, counts.handled] == [3, 1, 1, 1, 1])
        #expect(counts.waited.seconds.rounded() == 4)
        #expect([counts.times.talk, counts.times.afterContactWork].map { $0.seconds.rounded() } == [60, 10])
    }

    @Test func `occupancy is the share of the time on queue with work in hand, in each half-hour its own`() throws {
        var agent = Bench.agent()
        let begin = agent.now
        agent.wait(.seconds(600))
        agent.connected(agent.work("c1"))
        agent.wait(.seconds(3_000))
        agent.give(.over(Ticket("c1")))
        agent.wait(.seconds(600))
        let parts = try parts(&agent)
        #expect(parts.map(\.staffed).reduce(.zero, +) == agent.now - begin)
        #expect(parts.map(\.occupied).reduce(.zero, +).seconds.rounded() == 3_000)
        #expect(parts.allSatisfy { $0.staffed <= HalfHour.length && $0.occupied <= $0.staffed })
        #expect(parts.count >= 3)
        agent.give(.setPresence(.meal, onQueue: false))
        agent.wait(.seconds(9_000))
        let later = try self.parts(&agent).map { $0.staffed.seconds.rounded() }
        #expect(later == parts.map { $0.staffed.seconds.rounded() }, "nothing is added off queue")
    }

    @Test func `the code of work that owes none is told by the conversation`() {
        var conversation = Bench.conversation()
        conversation.connected(owesCode: false)
        conversation.wait(.seconds(60))
        conversation.give(.end(by: ann))
        conversation.withdrawn(wasConnected: true, attempts: [conversation.attempt(1, .completed)])
        func told(_ code: String) -> [String?] {
            let said = conversation.give(
                .wrapUp(SegmentID(Ticket("c1"), attempt: 1), code: code, notes: "", by: ann))
            return said.toQueues.flatMap { word -> [String?] in
                if case .coded(let work, let before) = word.command { [before, work.code] } else { [] }
            }
        }
        #expect(told("sold") == [nil, "sold"])
        #expect(told("lost") == ["sold", "lost"])
        #expect(told("lost") == [])
    }
}
