import Primitives
import Routing
import Testing

/// Written work is answered by its first reply (routing-semantics 10).
@Suite struct FirstReplyTests {
    private let conversation = ConversationID("c1")

    private func counts(_ queue: Bench<QueueState>) -> ContactCounts {
        queue.state.figures.halfHours.all.flatMap(\.figures.media.values).reduce(ContactCounts(), +)
    }

    private func accepted() throws -> Bench<QueueState> {
        var queue = Bench.queue("ann")
        let work = try queue.alerting()
        queue.give(.awaitReply(work.ticket))
        queue.give(.acceptOffer(work.offer, ann))
        return queue
    }

    @Test func `the wait lasts until the reply, also beyond the ticket`() throws {
        var queue = try accepted()
        queue.give(.withdraw(Ticket("c1"), .snooze))
        #expect(counts(queue).leftQueue == 0)
        #expect(try QueueState(key: queue.state.id.key, stateBytes: queue.state.stateBytes) == queue.state)

        queue.wait(.seconds(45))
        for _ in 1...2 { queue.give(.settleReply(conversation, isReplied: true)) }
        #expect(counts(queue).answered == 1 && counts(queue).waited >= .seconds(45))
        #expect(counts(queue).serviceLevel == 0)
    }

    @Test func `an end without a reply leaves the queue unanswered`() throws {
        var queue = try accepted()
        #expect(try QueueState(key: queue.state.id.key, stateBytes: queue.state.stateBytes) == queue.state)
        queue.give(.withdraw(Ticket("c1"), .end))
        queue.give(.settleReply(conversation, isReplied: false))
        #expect(counts(queue).answered == 0 && counts(queue).leftQueue == 1 && counts(queue).serviceLevel == 0)
    }

    @Test func `a first message after the acceptance takes the answer back`() throws {
        var queue = Bench.queue("ann")
        _ = try queue.connected()
        #expect(counts(queue).answered == 1)
        for _ in 1...2 { queue.give(.awaitReply(Ticket("c1"))) }
        #expect(counts(queue).answered == 0 && counts(queue).leftQueue == 0)
    }

    @Test func `a conversation reports only the first reply of an agent to the customer`() throws {
        var bench = Bench<ConversationState>("c1")
        bench.sealer = Mask()
        bench.give(.create(NewConversation(queue: sales, media: .email)))
        let asked = bench.give(.post(MessageContent(from: .customer, "Hello")))
        #expect(asked.toQueues == [To("sales", .awaitReply(Ticket("c1")))])
        #expect(try ConversationState(key: "c1", stateBytes: bench.state.stateBytes) == bench.state)
        bench.connected()

        let reply = MessageContent(from: .agent(ann), "Hi")
        var forward = reply
        forward.isForward = true
        #expect(bench.give(.post(MessageContent(from: .system, "Thank you"))).toQueues.isEmpty)
        #expect(bench.give(.post(forward)).toQueues.isEmpty)
        #expect(bench.give(.post(reply)).toQueues == [To("sales", .settleReply(conversation, isReplied: true))])
        #expect(bench.give(.post(reply)).toQueues.isEmpty)
    }
}
