import Primitives
import Routing
import Testing

/// The keys of a customer, and what they seal.
@Suite struct DataKeysTests {
    private let day = TimeSpan.seconds(86_400)

    private func store() -> Bench<DataKeysState> {
        var bench = Bench<DataKeysState>(Samples.zoe.key)
        bench.sealer = Mask()
        return bench
    }

    @Test func `what others tell can be read with the customer's key alone`() throws {
        let (event, keys) = (Samples.journey[0], CustomerKeys(lasting: [7]))
        #expect(try JourneyEvent(archived: event.archived().content) == event)
        let sealed = event.sealed(with: keys, by: Mask())
        #expect(sealed.isSealed && sealed.attributes.isEmpty)
        for bytes in [sealed.encoded, sealed.archived().content] {
            #expect(bytes.firstRange(of: Array("chat".utf8)) == nil)
        }
        #expect(try JourneyEvent(archived: sealed.archived().content) == sealed)
        #expect(try JourneyEvent(decoding: sealed.encoded).opened(with: keys, by: Mask()) == event)
        for other in [CustomerKeys(lasting: [8]), CustomerKeys()] {
            #expect(sealed.opened(with: other, by: Mask()) == sealed)
        }
        #expect(event.sealed(with: CustomerKeys(), by: Mask()).attributes.isEmpty, "never open for want of a key")
    }

    @Test func `keys are made once, come back only where there are none, and leave nothing`() {
        var store = store()
        #expect(store.give(.view).reply == CustomerKeys() && store.state.isGone)
        let made = store.give(.make(from: store.now, until: nil)).reply
        #expect(made.lasting == [7] && store.give(.make(from: store.now, until: nil)).events.isEmpty)
        let other = CustomerKeys(lasting: [8])
        #expect(store.give(.restore(other)).reply == made)
        #expect(store.give(.erase).reply == CustomerKeys() && store.state == DataKeysState(key: Samples.zoe.key))
        #expect(store.give(.restore(CustomerKeys())).events.isEmpty && store.give(.restore(other)).reply == other)
    }

    @Test func `the key of what is kept for some time goes soon after its end`() throws {
        var store = store()
        let events = [2, 64, 2].map {
            JourneyEvent("visit", at: store.now, [Attribute("secret", "\($0)")], until: store.now + day * $0)
        }
        let sealed = events.map {
            $0.sealed(with: store.give(.make(from: $0.time, until: $0.until)).reply, by: Mask())
        }
        func open() -> [JourneyEvent] { sealed.map { $0.opened(with: store.state.keys, by: Mask()) } }
        #expect(store.state.keys.terms.count == 2, "events that end together share a key")
        #expect(open() == events)
        store.passTime()
        #expect(open() == [sealed[0], events[1], sealed[2]])
        store.passTime()
        #expect(open() == sealed && store.state.nextDue(soft: store.soft) == nil)
        #expect(store.now > events[1].time + day * 64 && store.now <= events[1].time + day * 72)
        #expect(store.give(.make(from: events[0].time, until: events[0].until)).events.isEmpty, "it is over")
    }

    @Test(arguments: [1, 2, 15, 16, 31, 90, 365, 3_650])
    func `a customer has few keys, and none lasts much longer than what it seals`(days: Int64) {
        var store = store()
        for _ in 0..<days {
            store.wait(day)
            let until = store.now + day * days
            let ends = store.give(.make(from: store.now, until: until)).reply.terms.map(\.end)
            let extra = ends.first { $0 >= until }.map { ($0 - until).microseconds }
            #expect(extra.map { $0 <= max(day.microseconds, day.microseconds * days / 8) } ?? false)
            #expect(ends.count <= 18 && ends == ends.sorted())
        }
    }
}
