import Primitives
import Routing
import Testing

/// routing-semantics 8, at the conversation and at the queue.
@Suite struct CallbackTests {
    private static func rules(_ attempts: Int = 3) -> CallbackRules {
        var rules = CallbackRules()
        (rules.isEnabled, rules.gap, rules.attempts) = (true, .seconds(100), attempts)
        return rules
    }

    private func calling(_ callback: Callback = Callback(number: "+4930123456")) -> Bench<ConversationState> {
        var conversation = Bench<ConversationState>("c1")
        conversation.give(.create(NewConversation(queue: sales, media: .callback, callback: callback)))
        conversation.connected()
        #expect(conversation.state.isDialing)
        return conversation
    }

    // MARK: the conversation

    @Test func `waiting turns into a callback at its place, and hanging up is not giving up`() {
        var conversation = Bench.conversation()
        #expect(conversation.give(.callBack(Callback(number: "+49"), boost: 2)).reply == .done)
        let work = conversation.state.work
        #expect(work?.media == .callback && work?.routing.priority == 5)
        #expect(conversation.give(.abandon).reply == .isCallback)
        #expect(conversation.state.isOpen)
        #expect(conversation.give(.callBack(Callback(number: "+49"), boost: 2)).reply == .isCallback)
    }

    @Test func `the queue hears of it and keeps its ticket`() throws {
        var conversation = Bench.conversation()
        let said = conversation.give(.callBack(Callback(number: "+49"), boost: 0))
        let routing = try #require(conversation.state.work?.routing)
        #expect(said.toQueues == [To("sales", .change(Ticket("c1"), routing, callsBack: "+49"))])
    }

    @Test func `who answers is talked with, and only then`() {
        var conversation = calling()
        #expect(conversation.give(.handle(.hold, by: ann)).reply == .dialing)
        #expect(conversation.give(.transfer(Transfer(to: .queue(sales), by: ann))).reply == .dialing)
        #expect(conversation.give(.dialled(.connected, Self.rules(), by: ben)).reply == .notOwner)
        #expect(conversation.give(.dialled(.connected, Self.rules(), by: ann)).notices.map(\.name).count == 1)
        #expect(!conversation.state.isDialing && conversation.state.owner?.agent == ann)
        #expect(conversation.give(.dialled(.busy, Self.rules(), by: ann)).reply == .notDialing)
        conversation.give(.end(by: ann))
        conversation.withdrawn(wasConnected: true)
        #expect(conversation.state.endReason == .completed)
    }

    @Test func `called in vain, it is tried again later, and exhausted in the end`() {
        var conversation = calling()
        for attempt in 1...3 {
            let said = conversation.give(.dialled(.noAnswer, Self.rules(), by: ann))
            let retryAt = conversation.now + .seconds(100)
            #expect(
                said.toQueues.dropFirst().first
                    == To("sales", .failed(Ticket("c1"), attempt: UInt32(attempt), retryAt: retryAt)))
            #expect(conversation.state.owner == nil && conversation.state.waitingSince == retryAt)
            guard attempt < 3 else { continue }
            #expect(said.withdrawals.isEmpty)
            conversation.connected(attempt: UInt32(attempt + 1))
        }
        #expect(conversation.state.isLeaving)
        conversation.withdrawn()
        #expect(conversation.state.endReason == .exhausted)
        #expect(conversation.state.segments.allSatisfy { $0.state == .completed })
    }

    @Test(arguments: [DialOutcome.busy, .connected])
    func `the agent hears of a code only where somebody was joined`(_ outcome: DialOutcome) throws {
        var conversation = calling()
        conversation.give(.dialled(outcome, Self.rules(), by: ann))
        if outcome == .connected { conversation.give(.connectFailed(by: ann)) }
        let inVain = try #require(conversation.state.segments.last?.id)
        let said = conversation.give(.wrapUp(inVain, code: "later", notes: "", by: ann))
        #expect(said.reply == .done && said.toAgents.isEmpty)
        #expect(conversation.state.segments.last?.code == "later")

        conversation.connected(attempt: 2, owesCode: true)
        conversation.give(.dialled(.connected, Self.rules(), by: ann))
        conversation.give(.end(by: ann))
        conversation.withdrawn(wasConnected: true, attempts: [conversation.attempt(2, .completed)])
        let talked = try #require(conversation.state.segments.last?.id)
        let told = conversation.give(.wrapUp(talked, code: "sold", notes: "", by: ann))
        #expect(told.toAgents == [To("ann", .wrappedUp(Ticket("c1"), attempt: 2, code: "sold"))])
    }

    @Test func `ended while it rings at the customer, it is cancelled`() {
        var conversation = calling()
        conversation.give(.end(by: ann))
        conversation.withdrawn(wasConnected: true)
        #expect(conversation.state.endReason == .cancelled)
    }

    @Test func `another time gives it another ticket`() {
        var conversation = Bench<ConversationState>("c1")
        let due = conversation.now + .seconds(1_000)
        let said = conversation.give(
            .create(NewConversation(queue: sales, media: .callback, callback: Callback(number: "+49", due: due))))
        #expect(said.enqueued?.entry.waitingSince == due)
        conversation.give(.change(ConversationChange(due: due + .seconds(60))))
        #expect(conversation.withdrawn().enqueued?.entry.waitingSince == due + .seconds(60))
    }

    // MARK: the queue

    private func enqueue(
        _ queue: inout Bench<QueueState>, _ key: String, since: Instant? = nil,
        _ targets: TargetedAgents = TargetedAgents()
    ) -> Said<QueueState> {
        queue.give(
            .enqueue(
                Enqueue(
                    ticket: Ticket(key), media: .callback, routing: RoutingRequest(targets: targets),
                    waitingSince: since, number: "+49")))
    }

    @Test func `it enters the line at its time, and is counted then`() throws {
        var queue = Bench.queue("ann")
        let due = queue.now + .seconds(100)
        queue.available("ann", free: [.callback: 1])
        #expect(enqueue(&queue, "c1", since: due).toAgents.isEmpty)
        #expect(queue.state("c1") == .scheduled && queue.order.isEmpty)
        #expect(queue.state.figures.halfHours.all.isEmpty)
        let said = queue.passTime()
        #expect(queue.now >= due && said.offered(to: "ann") != nil)
        #expect(queue.state.figures.halfHours.all.first?.figures.media[.callback]?.offered == 1)
    }

    @Test func `called in vain, it frees the agent without blame and comes back at its time`() throws {
        var queue = Bench.queue("ann")
        queue.available("ann", free: [.callback: 1])
        let work = try #require(enqueue(&queue, "c1").offered(to: "ann"))
        queue.give(.ringing(work.ticket, attempt: 1, ann))
        queue.give(.acceptOffer(work.offer, ann))
        let retryAt = queue.now + .seconds(100)
        let said = queue.give(.failed(work.ticket, attempt: 1, retryAt: retryAt))
        #expect(said.toAgents == [To("ann", .free(work.ticket, attempt: 1, .notReached))])
        #expect(queue.state("c1") == .scheduled && queue.ticket("c1")?.waitingSince == retryAt)
        let counts = queue.state.figures.halfHours.all.first?.figures.media[.callback]
        #expect(counts?.offered == 1 && counts?.answered == 0)
        queue.available("ann", free: [.callback: 1])
        #expect(queue.passTime().offered(to: "ann")?.attempt == 2)
        #expect(queue.state.figures.halfHours.all.first?.figures.media[.callback]?.offered == 1)
    }

    @Test func `nobody is called out of hours, and what waits keeps its place`() throws {
        var queue = Bench<QueueState>("sales")
        let clock = ZoneOffsets.utc.wallClock(at: queue.now).seconds
        let opening = OpeningHours.Opening(start: CivilTime(seconds: clock + 60), end: CivilTime(seconds: clock + 120))
        var settings = QueueSettings(version: 1, members: [Membership(ann)])
        settings.callableHours = CallableHours(OpeningHours(zone: "UTC", openings: [opening]))
        queue.give(.configure(settings))
        queue.available("ann", free: [.callback: 1, .chat: 1])
        #expect(enqueue(&queue, "c1").toAgents.isEmpty && queue.order == ["c1"])
        guard case .reason(let why) = queue.give(.whyWaiting(Ticket("c1"))).reply else { throw WireError.truncated }
        #expect(why?.obstacles == [.excluded: 1] && why?.changes == [.callableHours])
        // Others do not wait for that.
        #expect(queue.enqueue("c2").offered(to: "ann") != nil)
        #expect(queue.give(.assign(Ticket("c1"), to: ann, .forced)).reply == .gone)
        queue.wait(.seconds(61))
        queue.give(.due)
        #expect(queue.available("ann", free: [.callback: 1]).bids(to: "ann") == [Ticket("c1")])
    }

    @Test func `a medium that changes while it rings leaves the offer alone`() throws {
        var queue = Bench.queue("ann", "ben")
        let work = try queue.alerting()
        #expect(queue.give(.change(work.ticket, RoutingRequest(), callsBack: "+49")).toAgents.isEmpty)
        #expect(queue.state("c1") == .alerting && queue.ticket("c1")?.media == .callback)
        #expect(queue.give(.acceptOffer(work.offer, ann)).reply == .accepted(work.ticket))
    }

    @Test func `the owner of a callback is waited for, there or not, and then anybody`() {
        var queue = Bench.queue("ann", "ben")
        let gone = AgentSnapshot(
            agent: ann, sequence: queue.now, isAvailable: false, room: .none, skills: [], idleSince: .zero)
        queue.give(.available(gone, awards: 0))
        queue.available("ben", free: [.callback: 1])
        var targets = TargetedAgents(direct: ann)
        targets.patience = .seconds(5_000)
        #expect(enqueue(&queue, "c1", targets).offered(to: "ben") == nil)
        queue.wait(.seconds(4_000))
        #expect(queue.give(.due).offered(to: "ben") == nil)
        queue.wait(.seconds(1_001))
        #expect(queue.give(.due).offered(to: "ben") != nil)
    }

    @Test func `a number has one open callback`() {
        var queue = Bench.queue("ann")
        let (one, other) = (ConversationID("c1"), ConversationID("c2"))
        #expect(queue.give(.claim(number: "+49", one)).reply == .done)
        #expect(queue.give(.claim(number: "+49", one)).reply == .done)
        #expect(queue.give(.claim(number: "+49", other)).reply == .taken(one))
        _ = enqueue(&queue, "c1")
        queue.wait(.seconds(1_000))
        #expect(queue.give(.claim(number: "+49", other)).reply == .taken(one))
        queue.give(.withdraw(Ticket("c1"), .end))
        var writer = ByteWriter()
        queue.state.encodeState(into: &writer)
        #expect(writer.bytes.firstRange(of: Array("+49".utf8)) == nil, "nothing is kept of who was called")
        #expect(queue.give(.claim(number: "+49", other)).reply == .done)
        // What comes from another queue brings its number, unless somebody has it.
        _ = enqueue(&queue, "c3")
        #expect(queue.give(.claim(number: "+49", other)).reply == .done)
        queue.wait(.seconds(61))
        _ = enqueue(&queue, "c4")
        #expect(queue.give(.claim(number: "+49", other)).reply == .taken(ConversationID("c4")))
    }

    @Test func `called in vain by its owner it waits for the owner again, and else for anybody`() throws {
        for caller in ["ann", "ben"] {
            var queue = Bench.queue("ann", "ben")
            queue.available(caller, free: [.callback: 1])
            var targets = TargetedAgents(direct: ann)
            targets.patience = .seconds(5_000)
            _ = enqueue(&queue, "c1", targets)
            if caller == "ben" { queue.wait(.seconds(5_001)) }
            queue.give(.due)
            let attempt = try #require(queue.state.tickets[Ticket("c1")]?.attempt)
            #expect(attempt.agent.key == caller)
            let offer = OfferID(queue: sales, ticket: Ticket("c1"), attempt: attempt.number, nonce: attempt.nonce)
            queue.give(.ringing(Ticket("c1"), attempt: attempt.number, attempt.agent))
            queue.give(.acceptOffer(offer, attempt.agent))
            queue.give(.failed(Ticket("c1"), attempt: attempt.number, retryAt: queue.now + .seconds(100)))
            queue.passTime()
            #expect(queue.ticket("c1") != nil)
            #expect(queue.available("ben", free: [.callback: 1]).bids(to: "ben").isEmpty == (caller == "ann"))
        }
    }

    @Test func `what an agent began for itself and called in vain waits for anybody`() throws {
        var queue = Bench.queue("ann", "ben")
        let entry = Enqueue(ticket: Ticket("c1"), media: .voice, assignment: Assignment(ann, .own))
        let own = try #require(queue.give(.enqueue(entry)).offered(to: "ann"))
        queue.give(.ringing(entry.ticket, attempt: own.attempt, ann))
        queue.give(.change(entry.ticket, RoutingRequest(), callsBack: "+49"))
        queue.give(.failed(entry.ticket, attempt: own.attempt, retryAt: queue.now + .seconds(100)))
        queue.passTime()
        #expect(!queue.available("ben", free: [.callback: 1]).bids(to: "ben").isEmpty)
        let counts = queue.state.figures.halfHours.all.first?.figures.media[.voice]
        #expect(counts?.offered == 1 && counts?.answered == 0)
    }

    @Test func `who was promised a call is not let go, but may go to another queue`() {
        for action in [Overflow.Action.end, .queue(QueueID("help"))] {
            var queue = Bench<QueueState>("sales")
            var settings = QueueSettings(version: 1, members: [Membership(ann)])
            settings.overflow = Overflow(action: action)
            settings.overflow?.maxWait = .seconds(60)
            queue.give(.configure(settings))
            _ = enqueue(&queue, "c1")
            queue.wait(.seconds(100))
            #expect(queue.give(.due).toConversations.isEmpty == (action == .end))
        }
    }

    @Test func `a time that comes too late moves nobody who is on the line`() {
        var conversation = Bench<ConversationState>("c1")
        conversation.give(.create(NewConversation(queue: sales, media: .callback, callback: Callback(number: "+49"))))
        conversation.give(.change(ConversationChange(due: conversation.now + .seconds(9_000))))
        conversation.give(.tooLate(Ticket("c1")))
        #expect(conversation.state.waitingSince <= conversation.now)
    }
}
