import Primitives
import Routing
import Testing

/// The rules of docs/models/offer_consult.py at the conversation and the queue.
@Suite struct ConsultTests {
    private let help = QueueID("help")

    /// `c1` is connected to Ann, who asks Ben.
    private func consulting(talks: Bool = true) -> Bench<ConversationState> {
        var conversation = Bench.conversation()
        conversation.connected()
        conversation.give(.consult(Transfer(to: .agent(ben, isOnQueue: true), by: ann)))
        if talks { conversation.connected(2, agent: ben) }
        return conversation
    }

    private func withdrawal(_ number: UInt32, _ kind: WithdrawKind) -> To<QueueCommand> {
        To("sales", .withdraw(Ticket("c1", number), kind))
    }

    @Test func `a consult has a ticket of its own, for one agent, while the customer is held`() {
        var conversation = Bench.conversation()
        conversation.connected()
        let said = conversation.give(.consult(Transfer(to: .agent(ben, isOnQueue: true), by: ann)))
        #expect(said.reply == .done)
        #expect(said.enqueued?.entry.ticket == Ticket("c1", 2))
        #expect(said.enqueued?.entry.assignment == Assignment(ben))
        #expect(said.enqueued?.entry.role == .consult)
        #expect(conversation.state.owner?.handling == .held)
        #expect(conversation.state.ticket == Ticket("c1"))
        let again = conversation.give(.consult(Transfer(to: .queue(help), by: ann)))
        #expect(again.reply == .consulting && again.saysNothing)
    }

    @Test func `completed, the consulted agent is the owner only once the first has let go`() {
        var conversation = consulting()
        let said = conversation.give(.changeConsult(.complete, by: ann))
        #expect(said.withdrawals == [withdrawal(1, .transfer)])
        #expect(conversation.state.owner?.agent == ann)
        #expect(conversation.withdrawn(wasConnected: true).enqueued == nil)
        #expect(conversation.state.owner?.agent == ben)
        #expect(conversation.state.ticket == Ticket("c1", 2) && conversation.state.consult == nil)
        // The next ticket is a new one.
        conversation.give(.transfer(Transfer(to: .queue(help), by: ben)))
        #expect(conversation.withdrawn(2, wasConnected: true).enqueued?.entry.ticket == Ticket("c1", 3))
    }

    @Test func `cancelled, it costs nobody a code, and the customer is back`() {
        var conversation = consulting()
        #expect(conversation.give(.changeConsult(.cancel, by: ann)).withdrawals == [withdrawal(2, .callOff)])
        #expect(conversation.state.owner?.handling == .active)
        conversation.withdrawn(2, wasConnected: true)
        #expect(conversation.state.consult == nil && conversation.state.owner?.agent == ann)
    }

    @Test func `whom it asked does not answer, and the customer is back`() {
        var conversation = consulting(talks: false)
        #expect(conversation.give(.changeConsult(.complete, by: ann)).reply == .notConsulting)
        let said = conversation.withdrawn(2, attempts: [conversation.attempt(1, .unanswered, by: ben)])
        #expect(said.events.last == .handled(.active))
        #expect(conversation.view?.segments.last?.role == .consult)
    }

    @Test func `the customer leaves, and both are done`() {
        var conversation = consulting()
        let said = conversation.give(.end(by: ann))
        #expect(
            Set(said.withdrawals.map(\.command.encoded))
                == Set([withdrawal(1, .end), withdrawal(2, .end)].map(\.command.encoded)))
        conversation.withdrawn(wasConnected: true)
        #expect(conversation.state.endReason == .completed)
        conversation.withdrawn(2, wasConnected: true)
        #expect(conversation.state.consult == nil)
    }

    @Test(arguments: [true, false]) func `the owner is lost: who talks goes on, or the customer waits`(talks: Bool) {
        var conversation = consulting(talks: talks)
        let since = conversation.state.waitingSince
        conversation.wait(.seconds(100))
        let said = conversation.give(.agentLost(Ticket("c1"), attempt: 1, .requeue))
        #expect(said.withdrawals.contains(withdrawal(1, .transfer)))
        let next = conversation.withdrawn(wasConnected: true)
        if talks {
            #expect(conversation.state.owner?.agent == ben && next.enqueued == nil)
        } else {
            #expect(next.withdrawals == [withdrawal(2, .callOff)])
            #expect(next.enqueued?.entry.ticket == Ticket("c1", 3) && next.enqueued?.entry.waitingSince == since)
        }
    }

    @Test func `a contact that failed goes back to its queue, and its agent is left out`() {
        var conversation = Bench.conversation()
        conversation.connected()
        #expect(conversation.give(.connectFailed(by: ben)).reply == .notOwner)
        let said = conversation.give(.connectFailed(by: ann))
        #expect(said.toQueues.last == To("sales", .failed(Ticket("c1"), attempt: 1)))
        #expect(conversation.state.owner == nil && conversation.state.isOpen)
        let moved = conversation.give(.change(ConversationChange(queue: help)))
        #expect(moved.reply == .done)
        #expect(conversation.withdrawn().enqueued?.entry.exclusions.agents.keys.contains(ann) == true)
    }

    @Test func `an agent's own conversation is connected at once, or fails`() {
        var conversation = Bench<ConversationState>("c1")
        let said = conversation.give(.create(NewConversation(queue: sales, media: .voice, outboundBy: ann)))
        #expect(said.enqueued?.entry.assignment == Assignment(ann, .own))
        conversation.withdrawn()
        #expect(conversation.state.endReason == .failed)
    }

    // MARK: the queue

    @Test func `a consulted agent who was given the customer and lost it leaves no consult behind`() throws {
        var queue = Bench.queue("ann")
        queue.available("ann")
        let entry = Enqueue(ticket: Ticket("c1", 2), media: .chat, role: .consult)
        let work = try #require(queue.give(.enqueue(entry)).offered(to: "ann"))
        queue.give(.ringing(entry.ticket, attempt: work.attempt, ann))
        queue.give(.acceptOffer(work.offer, ann))
        let said = queue.give(.failed(entry.ticket, attempt: work.attempt))
        #expect(said.toConversations.count == 1 && queue.state.tickets.isEmpty)
    }

    @Test func `an assigned ticket stands in no line, and is over after one attempt`() throws {
        var queue = Bench.queue()
        var entry = Enqueue(ticket: Ticket("c1", 2), media: .voice, role: .consult, assignment: Assignment(ben))
        let work = try #require(queue.give(.enqueue(entry)).offered(to: "ben"))
        #expect(work.role == .consult && queue.state.position(of: entry.ticket) == nil)
        queue.give(.ringing(entry.ticket, attempt: work.attempt, ben))
        let said = queue.give(.declineOffer(work.offer, ben))
        #expect(said.toConversations.count == 1 && queue.state.tickets.isEmpty)
        entry = Enqueue(ticket: Ticket("c2"), media: .voice, assignment: Assignment(ben, .own))
        let own = try #require(queue.give(.enqueue(entry)).offered(to: "ben"))
        let rings = queue.give(.ringing(entry.ticket, attempt: own.attempt, ben))
        #expect(rings.toAgents == [To("ben", .connected(entry.ticket, attempt: own.attempt))])
    }
}
