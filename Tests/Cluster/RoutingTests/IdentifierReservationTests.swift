import Primitives
import Routing
import Testing

/// An identifier leads to a customer from just before the write that adds it.
@Suite struct IdentifierReservationTests {
    private let external = Samples.contacts[3]
    private let zoe = Samples.zoe
    private let ben = CustomerID("p-ben")

    @Test func `a contact during a write gets the customer that is being written`() {
        var bench = Bench<IdentifierState>(external.description)
        bench.give(.reserve(zoe, isExclusive: false))
        let contact = bench.give(.resolve(ben))
        #expect(contact.reply.holders == [zoe] && contact.saysNothing)

        var customer = Bench<CustomerState>(zoe.key)
        customer.give(.tell([], Samples.steps[0]))
        customer.give(.create(Samples.profile, [external]))
        #expect(customer.state.profile == Samples.profile && customer.state.identifiers == [external])
    }

    @Test func `only the first exclusive reservation succeeds`() {
        var bench = Bench<IdentifierState>(external.description)
        #expect(bench.give(.reserve(zoe, isExclusive: true)).reply.holders == [zoe])
        #expect(bench.give(.reserve(ben, isExclusive: true)).reply.holders == [zoe])
        #expect(bench.give(.reserve(ben, isExclusive: false)).reply.holders == [zoe, ben])
    }

    @Test func `cancelling undoes a reservation, but not a write`() {
        var bench = Bench<IdentifierState>(external.description)
        for customer in [zoe, ben] { bench.give(.reserve(customer, isExclusive: false)) }
        bench.give(.hold(zoe))
        for customer in [zoe, ben] { bench.give(.cancel(customer)) }
        #expect(bench.state.holders == [zoe] && bench.nextDue == nil)
    }

    @Test func `the customer decides about a reservation that has run out`() {
        var bench = Bench<IdentifierState>(external.description)
        bench.give(.reserve(zoe, isExclusive: true))
        #expect(bench.give(.due).saysNothing)
        #expect(bench.passTime().toCustomers == [To(zoe.key, .confirm(external))])
        #expect(bench.state.holders == [zoe] && bench.nextDue == nil)
        #expect(bench.give(.reserve(zoe, isExclusive: true)).reply.holders == [])

        var customer = Bench<CustomerState>(zoe.key)
        #expect(customer.give(.confirm(external)).toIdentifiers == [To(external.description, .letGo(zoe))])
        #expect(customer.state.isGone)
        customer.give(.create(Samples.profile, [external]))
        #expect(customer.give(.confirm(external)).toIdentifiers == [To(external.description, .hold(zoe))])
    }
}
