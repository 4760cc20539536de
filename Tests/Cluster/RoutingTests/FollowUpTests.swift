import Primitives
import Routing
import Testing

/// Snoozing, waking and reopening (routing-semantics 5).
@Suite struct FollowUpTests {
    private typealias Conversation = Bench<ConversationState>
    private let hour = TimeSpan.seconds(3_600)
    private let fromCustomer = ConversationCommand.post(MessageContent(from: .customer, "Any news?"))

    /// A mail that is connected to Ann.
    private func mail() -> Conversation {
        var bench = Conversation("c1")
        bench.sealer = Mask()
        bench.give(.create(NewConversation(queue: sales, media: .email, customer: [Attribute("phone", "+4930123456")])))
        bench.connected()
        return bench
    }

    private func snoozed(_ start: Conversation? = nil) -> Conversation {
        var bench = start ?? mail()
        bench.give(.followUp(.snooze(until: bench.now + hour), by: ann))
        bench.withdrawn(wasConnected: true, attempts: [bench.attempt(1, .completed)])
        return bench
    }

    private func ended(_ start: Conversation? = nil) -> Conversation {
        var bench = start ?? mail()
        bench.give(.end(by: ann))
        bench.withdrawn(wasConnected: true, attempts: [bench.attempt(1, .completed)])
        return bench
    }

    @Test func `a snooze gives up the ticket, and its timer issues one for the owner`() throws {
        var bench = mail()
        let until = bench.now + hour
        #expect(bench.give(.followUp(.snooze(until: until), by: ben)).reply == .notOwner)
        let said = bench.give(.followUp(.snooze(until: until), by: ann))
        #expect(said.withdrawals == [To("sales", .withdraw(Ticket("c1"), .snooze))] && said.toAgents.isEmpty)
        #expect(bench.withdrawn(wasConnected: true).enqueued == nil)
        #expect(bench.view?.isSnoozed == true && !bench.state.hasTicket && bench.state.lifetime == nil)
        #expect(bench.give(.due).saysNothing && bench.nextDue == until)

        let entry = try #require(bench.passTime().enqueued).entry
        #expect(entry.routing.targets.direct == ann && entry.assignment == nil && entry.waitingSince == bench.now)
        #expect(entry.routing.isFollowUp && !entry.isOffered)
        #expect(bench.state.work?.followUp?.cause == .due && bench.nextDue == nil)
        #expect(try bench.replayed() == bench.state)
    }

    @Test func `the customer's message wakes it, also while the ticket is being withdrawn`() {
        var bench = snoozed()
        #expect(bench.give(.post(MessageContent(from: .system, "Survey"))).enqueued == nil)
        #expect(bench.give(fromCustomer).enqueued?.entry.routing.targets.direct == ann)

        var racing = mail()
        racing.give(.followUp(.snooze(until: racing.now + hour), by: ann))
        #expect(racing.give(fromCustomer).enqueued == nil)
        #expect(racing.withdrawn(wasConnected: true).enqueued?.entry.routing.isFollowUp == true)
        #expect(racing.state.work?.followUp?.cause == .reply)
    }

    @Test func `only its agent changes or ends the snooze, and is then connected at once`() {
        var bench = snoozed()
        let later = bench.now + hour + hour
        for action in [FollowUpAction.wake, .snooze(until: later)] {
            #expect(bench.give(.followUp(action, by: ben)).reply == .followUpRefused(.notYours))
        }
        #expect(bench.give(.followUp(.snooze(until: later), by: ann)).toQueues.isEmpty && bench.nextDue == later)
        #expect(bench.give(.followUp(.wake, by: ann)).enqueued?.entry.assignment == Assignment(ann, .own))
        #expect(bench.give(.followUp(.wake, by: ann)).reply == .followUpRefused(.notSnoozed))
    }

    @Test func `a drain and an assignment change where it returns`() throws {
        var bench = snoozed()
        #expect(bench.give(.change(ConversationChange(queue: QueueID("help"), agent: ben))).toQueues.isEmpty)
        #expect(bench.state.indexTerms.contains(.agent(ben)) && bench.state.indexTerms.contains(.snoozed))
        let (queue, entry) = try #require(bench.passTime().enqueued)
        #expect(queue == "help" && entry.routing.targets.direct == ben)
    }

    @Test func `a follow-up is never abandoned and never becomes a callback`() {
        var sleeping = snoozed()
        let callback = ConversationCommand.callBack(Callback(number: "+4930123456"), boost: 0)
        #expect(sleeping.give(callback).reply == .followUpRefused(.noCallback))
        var woken = sleeping
        sleeping.give(.abandon)
        #expect(sleeping.state.endReason == .completed && sleeping.nextDue == nil)

        woken.passTime()
        #expect(woken.give(callback).reply == .followUpRefused(.noCallback))
        #expect(woken.give(.abandon).withdrawals == [To("sales", .withdraw(Ticket("c1", 2), .end))])
        woken.withdrawn(2)
        #expect(woken.state.endReason == .completed)
    }

    @Test func `a transfer after the return counts again`() {
        var bench = snoozed()
        bench.passTime()
        bench.connected(2)
        bench.give(.transfer(Transfer(to: .queue(QueueID("help")), by: ann)))
        #expect(bench.withdrawn(2, wasConnected: true).enqueued?.entry.isOffered == true)
    }

    @Test func `a restore and the loss of the queue's shard keep the snooze`() throws {
        var bench = snoozed()
        for shard in 0..<UInt16(Conversation.shardCount) {
            #expect(bench.give(.recovered(ShardID(.init(shard)))).enqueued == nil)
        }
        var restored = Conversation("c1")
        restored.sealer = Mask()
        #expect(restored.give(.restore(bench.state.stateBytes)).enqueued == nil)
        #expect(restored.view?.isSnoozed == true && restored.nextDue == bench.nextDue)
    }

    @Test func `an agent reopens only what they handled, and nothing that is open or erased`() {
        var open = mail()
        #expect(open.give(.followUp(.reopen(nil), by: ann)).reply == .followUpRefused(.notEnded))
        var bench = ended()
        var erased = bench
        erased.give(.erase(nil))
        #expect(erased.give(.followUp(.reopen(nil), by: nil)).reply == .followUpRefused(.erased))
        var supervised = bench
        let entry = supervised.give(.followUp(.reopen(nil), by: nil)).enqueued?.entry
        #expect(entry?.routing.targets.direct == ann && entry?.assignment == nil)
        #expect(bench.give(.followUp(.reopen(nil), by: ben)).reply == .followUpRefused(.notYours))
        #expect(bench.give(.followUp(.reopen(nil), by: ann)).enqueued?.entry.assignment == Assignment(ann, .own))
        var call = Conversation.conversation()
        #expect(call.give(.followUp(.snooze(until: call.now + hour), by: nil)).reply == .followUpRefused(.notWritten))
    }

    @Test func `a failed reply returns an ended or snoozed conversation once, and waits if its agent is away`() {
        var answered = mail()
        answered.give(.post(MessageContent(from: .agent(ann), "It is on its way")))
        let command = ConversationCommand.followUp(.returnFailedReply(1, author: ann, nil), by: nil)
        for var bench in [ended(answered), snoozed(answered)] {
            #expect(bench.give(command).reply == .followUpRefused(.notFailed))
            bench.give(.reportDelivery(DeliveryReport(.failed, of: 1, reason: "550")))
            #expect(bench.give(command).enqueued?.entry.assignment == Assignment(ann, .forced))
            let next = bench.withdrawn(2).enqueued?.entry
            #expect(next?.assignment == nil && next?.routing.targets.direct == ann && next?.isOffered == false)
            bench.give(.end(by: nil))
            bench.withdrawn(3)
            #expect(bench.give(command).saysNothing)
        }
    }

    @Test func `a queue neither counts a follow-up nor lets it overflow, and waits longer for its agent`() {
        var bench = Bench<QueueState>("sales")
        var settings = QueueSettings(version: 1, members: [Membership(ann), Membership(ben)])
        settings.overflow = Overflow(action: .callback)
        settings.overflow?.maxWait = .seconds(1)
        bench.give(.configure(settings))
        bench.available("ann", free: [:])
        bench.available("ben", free: [.email: 1])
        var routing = RoutingRequest(targets: TargetedAgents(direct: ann))
        routing.isFollowUp = true
        bench.give(.enqueue(Enqueue(ticket: Ticket("c1", 2), media: .email, routing: routing)))
        let start = bench.now
        bench.wait(.seconds(599))
        let early = bench.give(.due)
        #expect(early.toConversations.isEmpty && early.toAgents.isEmpty)
        bench.now = start + .seconds(600)
        bench.available("ben", free: [.email: 1])
        #expect(bench.give(.due).offered(to: "ben")?.isFollowUp == true)
        bench.give(.withdraw(Ticket("c1", 2), .end))
        let counts = bench.state.figures.halfHours.all.flatMap(\.figures.media.values).reduce(ContactCounts(), +)
        #expect(counts == ContactCounts())
    }

    @Test func `a snooze frees the slot without wrap-up, and its times are reported`() throws {
        var queue = Bench.queue("ann", work: .mandatory)
        let work = try queue.connected()
        let said = queue.give(.withdraw(work.ticket, .snooze))
        #expect(said.toAgents == [To("ann", .snoozed(work.ticket, attempt: work.attempt))])

        var agent = Bench.agent()
        agent.connected(work)
        let reports = agent.give(.snoozed(work.ticket, attempt: work.attempt)).toQueues
        #expect(agent.state.slots.isEmpty)
        #expect(reports.count { if case .worked = $0.command { true } else { false } } == 1)
    }

    @Test func `a failed reply is not forced on an agent whose desktop is closed`() {
        var bench = Bench.agent(onQueue: false)
        var work = bench.work(media: .email)
        work.approach = .forced
        work.isFollowUp = true
        #expect(bench.give(.reserve(work)).refusals == [work.ticket])
        bench.give(.setPresence(.away, onQueue: false))
        bench.give(.here(session: 1))
        var closed = bench
        #expect(bench.give(.reserve(work)).refusals.isEmpty)
        closed.give(.left(session: 1))
        #expect(closed.give(.reserve(work)).refusals == [work.ticket])
    }
}
