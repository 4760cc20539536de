import Primitives
import Routing
import Testing

/// How a conversation that the centre reopens counts in its customer's recent history.
@Suite struct ReopenedContactTests {
    private let id = ConversationID("c1")

    /// Zoe, whose one conversation Ann has ended and then reopened.
    private func reopened() -> Bench<CustomerState> {
        var work = NewConversation(queue: sales, media: .message)
        work.identification = .known(Samples.zoe)
        var conversation = Bench<ConversationState>(id.key)
        let turns = [
            conversation.give(.create(work)), conversation.connected(), conversation.give(.end(by: ann)),
            conversation.withdrawn(wasConnected: true, attempts: [conversation.attempt(1, .completed)]),
            conversation.give(.followUp(.reopen(nil), by: ann)),
        ]
        var customer = Bench<CustomerState>(Samples.zoe.key)
        customer.give(.create(CustomerProfile(), []))
        for message in turns.flatMap(\.toCustomers) { customer.give(message.command) }
        return customer
    }

    private func end(_ customer: inout Bench<CustomerState>) -> Int {
        customer.give(.tell([], .ended(id, isAbandoned: false, agent: ben)))
        return customer.state.history.contacts(at: customer.now).all
    }

    @Test func `its second end is no second contact, but names the last agent`() throws {
        var customer = reopened()
        #expect(customer.state.history.open == [id])
        #expect(try CustomerState(key: Samples.zoe.key, stateBytes: customer.state.stateBytes) == customer.state)

        #expect(end(&customer) == 1)
        #expect(customer.state.history.open.isEmpty && customer.state.history.lastAgent(at: customer.now) == ben)
        #expect(try CustomerState(key: Samples.zoe.key, stateBytes: customer.state.stateBytes) == customer.state)
        #expect(try customer.replayed() == customer.state)
    }

    @Test func `the customer's own return counts, also while the reopened conversation ends`() {
        var later = reopened()
        #expect(end(&later) == 1)
        for var customer in [later, reopened()] {
            customer.give(.tell([], .began(id, treatment: nil)))
            #expect(end(&customer) == 2)
        }
    }

    @Test func `a restore does not make it a new contact`() {
        var restored = Bench<CustomerState>(Samples.zoe.key)
        restored.give(.restore(reopened().state.stateBytes))
        restored.give(.tell([], .began(id, treatment: nil)))
        #expect(end(&restored) == 1)
    }
}
