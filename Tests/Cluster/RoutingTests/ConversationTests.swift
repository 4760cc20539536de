import Primitives
import Routing
import Testing

/// The conversation's rules of offer-protocol section 2, and its rows of docs/models/recovery.md.
@Suite struct ConversationTests {
    private typealias Word = To<QueueCommand>
    private let help = QueueID("help")
    private let toHelp = ConversationChange(queue: QueueID("help"))

    @Test func `create issues ticket 1 in its line`() {
        var conversation = Bench<ConversationState>("c1")
        let routing = RoutingRequest(priority: 2, skills: [SkillRequest(skill: "x")])
        let work = NewConversation(queue: sales, media: .chat, routing: routing)
        let said = conversation.give(.create(work))
        #expect(
            said.toQueues == [
                Word("sales", .enqueue(Enqueue(ticket: Ticket("c1"), media: .chat, routing: routing)))
            ])
        guard case .created(let view, let isNew) = said.reply else {
            Issue.record("\(said.reply)")
            return
        }
        #expect(isNew)
        #expect(view == conversation.view)
    }

    @Test func `create again answers with the first and issues nothing`() {
        var conversation = Bench.conversation()
        let view = conversation.view
        let said = conversation.give(.create(NewConversation(queue: help, media: .email)))
        #expect(said.saysNothing)
        guard case .created(let again, let isNew) = said.reply else {
            Issue.record("\(said.reply)")
            return
        }
        #expect(!isNew)
        #expect(again == view)
    }

    @Test func `a claimed key changes nothing, whether the conversation exists or not`() {
        for var conversation in [Bench<ConversationState>("c9"), Bench.conversation()] {
            let before = conversation.state
            let said = conversation.give(.claimKey)
            #expect(said.reply == .done && said.saysNothing)
            #expect(conversation.state == before)
        }
    }

    @Test func `an unknown conversation knows nothing`() {
        var conversation = Bench<ConversationState>("c9")
        for command in [ConversationCommand.view, .end(by: nil), .abandon, .change(toHelp)] {
            let said = conversation.give(command)
            #expect(said.reply == .unknown && said.saysNothing)
        }
    }

    @Test func `a move while nobody is connected withdraws as move, and n+1 enters the new line after withdrawn`() {
        var conversation = Bench.conversation()
        let moved = conversation.give(.change(toHelp))
        #expect(moved.reply == .done)
        #expect(moved.toQueues == [Word("sales", .withdraw(Ticket("c1"), .move))])
        let said = conversation.withdrawn()
        #expect(said.enqueued?.queue == "help")
        #expect(said.enqueued?.entry.ticket == Ticket("c1", 2))
        #expect(said.enqueued?.entry.routing.priority == 3)
        #expect(said.enqueued?.entry.routing.skills == [SkillRequest(skill: "english")])
        #expect(conversation.state.currentQueue == help)
    }

    @Test func `who is sent on because the line has closed, or later, is not let go for it again`() {
        for isClosed in [false, true] {
            var conversation = Bench<ConversationState>("c1")
            let closing = conversation.now + .seconds(10)
            let work = NewConversation(queue: sales, media: .chat, routing: RoutingRequest(closing: closing))
            #expect(conversation.give(.create(work)).enqueued?.entry.routing.closing == closing)
            conversation.wait(.seconds(isClosed ? 10 : 5))
            conversation.give(.change(toHelp))
            #expect(conversation.withdrawn().enqueued?.entry.routing.closing == (isClosed ? nil : closing))
        }
    }

    @Test func `a transfer withdraws as transfer, and the agent is told at once`() {
        var conversation = Bench.conversation()
        conversation.connected()
        let said = conversation.give(.transfer(Transfer(to: .queue(help), by: ann)))
        #expect(said.reply == .done)
        #expect(said.withdrawals == [Word("sales", .withdraw(Ticket("c1"), .transfer))])
        #expect(said.toAgents == [To("ann", .over(Ticket("c1")))])
        let next = conversation.withdrawn(wasConnected: true, attempts: [conversation.attempt(1, .completed)])
        #expect(next.enqueued?.queue == "help")
        #expect(conversation.state.owner == nil)
    }

    @Test func `a transfer to a queue excludes who gave it away, and keeps its age only where asked`() {
        for keepsAge in [true, false] {
            var conversation = Bench.conversation()
            let since = conversation.state.waitingSince
            conversation.connected()
            conversation.wait(.seconds(40))
            conversation.give(.transfer(Transfer(to: .queue(help), keepsAge: keepsAge, priority: 9, skills: [])))
            let entry = conversation.withdrawn(wasConnected: true).enqueued?.entry
            #expect(entry?.waitingSince == (keepsAge ? since : nil))
            #expect(entry?.routing == RoutingRequest(priority: 9))
            #expect(entry?.exclusions.agents == [ann: conversation.now + .seconds(30)])
        }
    }

    @Test func `a transfer to an agent waits for that agent in the same queue, at its age`() {
        var conversation = Bench.conversation()
        let since = conversation.state.waitingSince
        conversation.connected()
        #expect(conversation.give(.transfer(Transfer(to: .agent(ben, isOnQueue: true)))).reply == .done)
        let enqueued = conversation.withdrawn(wasConnected: true).enqueued
        #expect(enqueued?.queue == "sales")
        #expect(enqueued?.entry.routing.targets == TargetedAgents(direct: ben))
        #expect(enqueued?.entry.waitingSince == since)
        #expect(enqueued?.entry.exclusions.agents.isEmpty == true)
        conversation.connected(2, agent: ben)
        conversation.give(.transfer(Transfer(to: .queue(sales))))
        #expect(conversation.state.work?.routing.targets == TargetedAgents())
    }

    @Test func `a transfer is refused where nobody, somebody else or the target itself is connected`() {
        var conversation = Bench.conversation()
        func reply(_ transfer: Transfer) -> ConversationReply {
            let said = conversation.give(.transfer(transfer))
            #expect(said.saysNothing)
            return said.reply
        }
        #expect(reply(Transfer(to: .queue(help))) == .notConnected)
        conversation.connected()
        #expect(reply(Transfer(to: .queue(help), by: ben)) == .notOwner)
        #expect(reply(Transfer(to: .agent(ann, isOnQueue: true))) == .alreadyConnected)
        #expect(reply(Transfer(to: .agent(ben, isOnQueue: false))) == .agentOffQueue)
        conversation.give(.transfer(Transfer(to: .queue(help))))
        #expect(reply(Transfer(to: .queue(help))) == .leaving)
    }

    @Test func `a change is told to the queue, and travels with the next ticket`() {
        var conversation = Bench.conversation()
        let change = ConversationChange(priority: -2, ageOffset: .seconds(60), attributes: [Attribute("case", "7")])
        let routing = RoutingRequest(priority: -2, skills: [SkillRequest(skill: "english")], ageOffset: .seconds(60))
        #expect(conversation.give(.change(change)).toQueues == [Word("sales", .change(Ticket("c1"), routing))])
        #expect(conversation.view?.work.attributes == [Attribute("case", "7")])
        #expect(conversation.give(.change(change)).saysNothing)
        conversation.give(.change(toHelp))
        #expect(conversation.give(.change(ConversationChange(priority: 4))).toQueues.isEmpty)
        #expect(conversation.withdrawn().enqueued?.entry.routing.priority == 4)
    }

    @Test func `a change of a connected conversation is refused`() {
        var conversation = Bench.conversation()
        conversation.connected()
        let said = conversation.give(.change(ConversationChange(priority: 4)))
        #expect(said.reply == .alreadyConnected && said.saysNothing)
    }

    @Test func `what offers left behind goes along to the next queue`() {
        var conversation = Bench.conversation()
        let refused = (1...4).map { conversation.attempt($0, .unanswered, by: ben) }
        let declined = conversation.attempt(5, .declined)
        conversation.give(.change(toHelp))
        conversation.wait(.seconds(10))
        let exclusions = conversation.withdrawn(attempts: refused + [declined]).enqueued?.entry.exclusions
        #expect(exclusions?.agents == [ann: declined.ended + .seconds(30)])
        #expect(exclusions?.refusals == 5)
        #expect(exclusions?.retryAt == declined.ended + .seconds(60))
    }

    @Test func `an exclusion still holds in the moment in which it ends`() {
        // The command itself comes a microsecond later.
        for (late, isExcluded) in [(TimeSpan.microseconds(-1), true), (.zero, false)] {
            var conversation = Bench.conversation()
            let declined = conversation.attempt(1, .declined)
            conversation.give(.change(toHelp))
            conversation.wait(declined.ended + .seconds(30) + late - conversation.now)
            let exclusions = conversation.withdrawn(attempts: [declined]).enqueued?.entry.exclusions
            #expect(exclusions?.agents.keys.contains(ann) == isExcluded)
        }
    }

    @Test func `a direct stage that is over is not tried again elsewhere`() {
        for isOver in [true, false] {
            var conversation = Bench<ConversationState>("c1")
            let routing = RoutingRequest(targets: TargetedAgents(direct: ben))
            conversation.give(.create(NewConversation(queue: sales, media: .voice, routing: routing)))
            conversation.give(.change(toHelp))
            let entry = conversation.withdrawn(triedDirect: isOver).enqueued?.entry
            #expect(entry?.routing.targets.direct == (isOver ? nil : ben))
        }
    }

    @Test func `a second move during a pending one is refused`() {
        var conversation = Bench.conversation()
        conversation.give(.change(toHelp))
        let said = conversation.give(.change(ConversationChange(queue: QueueID("third"))))
        #expect(said.saysNothing)
        #expect(said.reply != .done)
    }

    @Test func `a move that is too late has failed and can be followed by another withdrawal`() {
        var conversation = Bench.conversation()
        conversation.give(.change(toHelp))
        conversation.connected()
        #expect(conversation.give(.tooLate(Ticket("c1"))).toQueues.isEmpty)
        #expect(conversation.state.owner?.agent == ann)
        #expect(!conversation.state.isLeaving)
        #expect(conversation.give(.end(by: nil)).withdrawals == [Word("sales", .withdraw(Ticket("c1"), .end))])
    }

    @Test func `an end during a pending move is only noted, and follows when the move is too late`() {
        var conversation = Bench.conversation()
        conversation.give(.change(toHelp))
        #expect(conversation.give(.end(by: nil)).toQueues.isEmpty)
        conversation.connected()
        let said = conversation.give(.tooLate(Ticket("c1")))
        #expect(said.withdrawals == [Word("sales", .withdraw(Ticket("c1"), .end))])
        conversation.withdrawn(wasConnected: true)
        #expect(conversation.view?.endReason == .completed)
    }

    @Test func `an end during a pending move ends when the move succeeds`() {
        var conversation = Bench.conversation()
        conversation.give(.change(toHelp))
        conversation.give(.abandon)
        let said = conversation.withdrawn()
        #expect(said.toQueues.isEmpty)
        #expect(conversation.view?.endReason == .abandoned)
    }

    @Test func `an end twice withdraws once`() {
        var conversation = Bench.conversation()
        #expect(conversation.give(.abandon).withdrawals == [Word("sales", .withdraw(Ticket("c1"), .abandon))])
        #expect(conversation.give(.end(by: nil)).toQueues.isEmpty)
        #expect(conversation.give(.abandon).toQueues.isEmpty)
    }

    @Test func `connected names the owner`() {
        var conversation = Bench.conversation()
        conversation.connected(attempt: 4)
        #expect(conversation.view?.owner == ann)
        #expect(conversation.view?.segments.map(\.id) == [SegmentID(Ticket("c1"), attempt: 4)])
        #expect(conversation.view?.segments.map(\.state) == [.connected])
    }

    @Test func `words about another ticket are ignored`() {
        var conversation = Bench.conversation()
        conversation.give(.change(toHelp))
        conversation.withdrawn()
        let before = conversation.state
        conversation.connected(1)
        conversation.withdrawn(1)
        conversation.withdrawn(3)
        conversation.give(.tooLate(Ticket("c1")))
        #expect(conversation.state == before)
    }

    @Test(arguments: [
        (true, true, EndReason.completed), (false, true, .completed), (true, false, .abandoned),
        (false, false, .cancelled),
    ])
    func `the end reason is completed if it was connected, else by who asked`(
        _ byCustomer: Bool, _ wasConnected: Bool, _ reason: EndReason
    ) {
        var conversation = Bench.conversation()
        conversation.give(byCustomer ? .abandon : .end(by: nil))
        conversation.withdrawn(wasConnected: wasConnected)
        #expect(conversation.view?.endReason == reason)
        #expect(conversation.view?.ended == conversation.now)
        #expect(conversation.view?.owner == nil)
    }

    @Test func `an ended conversation stays ended`() {
        var conversation = Bench.conversation()
        conversation.give(.abandon)
        conversation.withdrawn()
        let before = conversation.state
        for command in [ConversationCommand.end(by: nil), .abandon, .change(toHelp)] {
            let said = conversation.give(command)
            #expect(said.reply == .alreadyEnded && said.saysNothing)
        }
        conversation.connected()
        conversation.withdrawn(wasConnected: true)
        conversation.give(.recovered(sales.entity.shard(of: Bench<ConversationState>.shardCount)))
        #expect(conversation.state == before)
    }

    @Test func `an abandon after the connection is refused`() {
        var conversation = Bench.conversation()
        conversation.connected()
        let said = conversation.give(.abandon)
        #expect(said.reply == .alreadyConnected && said.saysNothing)
    }

    @Test func `only the owner ends as an agent`() {
        var conversation = Bench.conversation()
        conversation.connected()
        let other = conversation.give(.end(by: ben))
        #expect(other.reply == .notOwner && other.saysNothing)
        let said = conversation.give(.end(by: ann))
        #expect(said.reply == .done)
        #expect(said.withdrawals == [Word("sales", .withdraw(Ticket("c1"), .end))])
    }

    @Test func `attempts that came to nothing are segments as soon as somebody is connected`() {
        var bench = Bench.conversation()
        let declined = bench.attempt(1, .declined, by: AgentID("ben"))
        bench.connected(attempt: 2, attempts: [declined])
        #expect(bench.view?.segments.map(\.state) == [.declined, .connected])
        bench.give(.end(by: nil))
        bench.withdrawn(wasConnected: true, attempts: [declined, bench.attempt(2, .completed)])
        #expect(bench.view?.segments.map(\.state) == [.declined, .completed])
    }

    @Test func `finished attempts become segments`() {
        var conversation = Bench.conversation()
        conversation.connected(attempt: 3, owesCode: true)
        conversation.give(.end(by: ann))
        conversation.withdrawn(
            wasConnected: true,
            attempts: [
                conversation.attempt(1, .unanswered, by: ben), conversation.attempt(2, .declined, by: ben),
                conversation.attempt(3, .completed),
            ])
        let segments = conversation.view?.segments ?? []
        #expect(
            Dictionary(segments.map { ($0.id.attempt, $0.state) }) { $1 } == [
                1: .unanswered, 2: .declined, 3: .wrapUp,
            ])
    }

    @Test func `a contact is held, parked and taken up again, by its agent alone`() {
        var conversation = Bench.conversation()
        #expect(conversation.give(.handle(.hold, by: nil)).reply == .notConnected)
        conversation.connected()
        #expect(conversation.give(.handle(.hold, by: ben)).reply == .notOwner)
        #expect(conversation.give(.handle(.resume, by: ann)).reply == .handledOtherwise(.active))
        let steps: [(HandlingChange, Handling)] = [
            (.hold, .held), (.resume, .active), (.hold, .held), (.park, .parked), (.unpark, .active), (.park, .parked),
        ]
        for (change, handling) in steps {
            let said = conversation.give(.handle(change, by: ann))
            #expect(said.toAgents == [To("ann", .handled(Ticket("c1"), attempt: 1, handling))])
            #expect(conversation.view?.handling == handling)
        }
    }

    // MARK: recovery

    private var shard: ShardID { sales.entity.shard(of: Bench<ConversationState>.shardCount) }

    @Test func `the recovery of the line's queue issues n+1 in the same line`() {
        for isConnected in [false, true] {
            var conversation = Bench.conversation()
            if isConnected { conversation.connected() }
            let said = conversation.give(.recovered(shard))
            #expect(said.enqueued?.queue == "sales")
            #expect(said.enqueued?.entry.ticket == Ticket("c1", 2))
            #expect(conversation.state.owner == nil)
        }
    }

    @Test func `a lost ticket is issued again in the same line`() {
        var conversation = Bench.conversation()
        conversation.connected()
        let said = conversation.withdrawn(wasConnected: true)
        #expect(said.enqueued?.queue == "sales")
        #expect(said.enqueued?.entry.ticket == Ticket("c1", 2))
    }

    @Test func `the recovery during a pending move leads to the target`() {
        var conversation = Bench.conversation()
        conversation.give(.change(toHelp))
        #expect(conversation.give(.recovered(shard)).enqueued?.queue == "help")
        #expect(!conversation.state.isLeaving)
    }

    @Test func `the recovery ends what was to end`() {
        var conversation = Bench.conversation()
        conversation.give(.abandon)
        #expect(conversation.give(.recovered(shard)).toQueues.isEmpty)
        #expect(conversation.view?.endReason == .abandoned)
    }

    @Test func `the recovery of another shard changes nothing`() {
        var conversation = Bench.conversation()
        #expect(conversation.give(.recovered(ShardID((shard.number + 1) % 64))).saysNothing)
    }
}
