import Primitives
import Routing
import Testing

/// Several agents with one customer, and supervisors who listen (routing-semantics 7).
@Suite struct ConferenceTests {
    private let cat = AgentID("cat")

    private func withdrawal(_ number: UInt32, _ kind: WithdrawKind) -> To<QueueCommand> {
        To("sales", .withdraw(Ticket("c1", number), kind))
    }

    /// `c1` is connected to Ann, and Ben has joined them.
    private func conference() -> Bench<ConversationState> {
        var conversation = Bench.conversation()
        conversation.connected()
        conversation.give(.join(Participation(ben, as: .conference), by: ann))
        conversation.connected(2, agent: ben)
        return conversation
    }

    @Test func `who joins has a ticket of its own, and the customer is not held`() {
        var conversation = Bench.conversation()
        conversation.connected()
        let said = conversation.give(.join(Participation(ben, as: .conference), by: ann))
        #expect(said.enqueued?.entry.ticket == Ticket("c1", 2) && said.enqueued?.entry.role == .conference)
        #expect(said.enqueued?.entry.assignment == Assignment(ben))
        #expect(conversation.state.owner?.handling == .active)
        let again = conversation.give(.join(Participation(ben, as: .conference), by: ann))
        #expect(again.reply == .done && again.saysNothing)
        conversation.connected(2, agent: ben)
        #expect(conversation.view?.segments.map(\.role) == [.owner, .conference])
        #expect(conversation.give(.transfer(Transfer(to: .queue(sales), by: ann))).reply == .consulting)
    }

    @Test func `the owner leaves, and who has been there for the longest has the customer`() {
        var conversation = conference()
        conversation.give(.join(Participation(cat, as: .conference), by: ann))
        conversation.connected(3, agent: cat)
        let said = conversation.give(.leave(SegmentID(Ticket("c1"), attempt: 1), by: ann))
        #expect(said.withdrawals == [withdrawal(1, .transfer)])
        #expect(conversation.withdrawn(wasConnected: true).enqueued == nil)
        #expect(conversation.state.owner?.agent == ben && conversation.state.ticket == Ticket("c1", 2))
        #expect(conversation.state.participants.map(\.agent) == [cat])
        #expect(conversation.view?.segments.map(\.role) == [.owner, .owner, .conference])
    }

    @Test func `an owner who is lost leaves the customer to those who are there`() {
        var conversation = conference()
        #expect(conversation.give(.agentLost(Ticket("c1"), attempt: 1, .end)).withdrawals == [withdrawal(1, .transfer)])
        conversation.withdrawn(wasConnected: true)
        #expect(conversation.state.owner?.agent == ben && conversation.state.isOpen)
    }

    @Test func `all agents are lost, and the customer waits again`() {
        var conversation = conference()
        conversation.give(.agentLost(Ticket("c1"), attempt: 1, .requeue))
        #expect(
            conversation.give(.agentLost(Ticket("c1", 2), attempt: 1, .requeue)).withdrawals
                == [withdrawal(2, .callOff)])
        #expect(conversation.withdrawn(wasConnected: true).enqueued?.entry.ticket == Ticket("c1", 3))
    }

    @Test func `nobody joins while the customer is held, and who takes part is not asked to help`() {
        var conversation = conference()
        conversation.give(.consult(Transfer(to: .queue(sales), by: ann)))
        let asked = conversation.give(.view)
        #expect(asked.reply != .unknown && conversation.state.consult != nil)
        var held = Bench.conversation()
        held.connected()
        held.give(.handle(.hold, by: ann))
        #expect(held.give(.join(Participation(ben, as: .conference), by: ann)).reply == .handledOtherwise(.held))
    }

    @Test func `the last one cannot leave, only end or transfer`() {
        var conversation = Bench.conversation()
        conversation.connected()
        let alone = conversation.give(.leave(SegmentID(Ticket("c1"), attempt: 1), by: ann))
        #expect(alone.reply == .notConsulting && alone.saysNothing)
    }

    @Test func `who has talked owes its code, who was only asked does not`() {
        var conversation = conference()
        let segment = SegmentID(Ticket("c1", 2), attempt: 1)
        #expect(conversation.give(.leave(segment, by: cat)).reply == .notOwner)
        #expect(conversation.give(.leave(segment, by: ben)).withdrawals == [withdrawal(2, .end)])
        conversation.withdrawn(2, wasConnected: true, attempts: [conversation.attempt(1, .completed, by: ben)])
        #expect(conversation.state.participants.isEmpty && conversation.state.owner?.agent == ann)
        #expect(conversation.give(.leave(segment, by: ben)).reply == .done)
        conversation.give(.join(Participation(cat, as: .conference), by: ann))
        let asked = conversation.give(.leave(SegmentID(Ticket("c1", 3), attempt: 1), by: ann))
        #expect(asked.withdrawals == [withdrawal(3, .callOff)])
    }

    @Test func `a consult becomes a conference, and the customer is back`() {
        var conversation = Bench.conversation()
        conversation.connected()
        conversation.give(.consult(Transfer(to: .agent(ben, isOnQueue: true), by: ann)))
        #expect(conversation.give(.join(Participation(ben, as: .conference), by: ann)).reply == .consulting)
        conversation.connected(2, agent: ben)
        #expect(conversation.give(.join(Participation(ben, as: .conference), by: ann)).reply == .done)
        #expect(conversation.state.consult == nil && conversation.state.owner?.handling == .active)
        #expect(conversation.view?.segments.last?.role == .conference)
    }

    @Test func `the customer hangs up, and all are done`() {
        var conversation = conference()
        let said = conversation.give(.end(by: ann))
        #expect(Set(said.withdrawals.map(\.command.encoded)).count == 2)
        conversation.withdrawn(wasConnected: true)
        conversation.withdrawn(2, wasConnected: true)
        #expect(conversation.state.endReason == .completed && conversation.state.participants.isEmpty)
    }

    @Test(arguments: [SegmentRole.monitor, .coach]) func `who listens has no ticket and owes no code`(role: SegmentRole)
    {
        var conversation = Bench.conversation()
        #expect(conversation.give(.join(Participation(cat, as: role), by: nil)).reply == .notConnected)
        conversation.connected()
        let said = conversation.give(.join(Participation(cat, as: role), by: nil))
        #expect(said.reply == .done && said.toQueues.isEmpty && said.notices.count == 1)
        #expect(conversation.give(.join(Participation(cat, as: role), by: nil)).saysNothing)
        let segment = SegmentID(Ticket("c1", 2), attempt: 1)
        #expect(conversation.give(.wrapUp(segment, code: "x", notes: "", by: nil)).reply == .unknownSegment)
        #expect(conversation.give(.leave(segment, by: nil)).reply == .done)
        #expect(conversation.view?.segments.last?.state == .completed)
        // The next ticket is a new one, and nobody listens to a customer who waits.
        conversation.give(.join(Participation(cat, as: role), by: nil))
        conversation.give(.transfer(Transfer(to: .queue(sales), by: ann)))
        #expect(conversation.withdrawn(wasConnected: true).enqueued?.entry.ticket == Ticket("c1", 4))
        #expect(conversation.view?.segments.allSatisfy { $0.state != .connected } == true)
    }

    @Test func `as many take part as its form holds`() {
        var conversation = Bench.conversation()
        conversation.connected()
        for number in 0..<20 {
            let other = Participation(AgentID("a\(number)"), as: .conference)
            #expect(conversation.give(.join(other, by: ann)).reply == .done)
        }
        #expect(conversation.give(.join(Participation(ben, as: .conference), by: ann)).reply == .crowded)
        #expect(conversation.give(.consult(Transfer(to: .queue(sales), by: ann))).reply == .crowded)
    }
}
