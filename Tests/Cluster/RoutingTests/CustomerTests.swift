import Primitives
import Routing
import Testing

/// Customers and that by which they are known, as values (CE05, BL1).
@Suite struct CustomerTests {
    private let mail = Samples.contacts[0]
    private let phone = Samples.contacts[1]
    private let ben = CustomerID("p-ben")

    @Test func `identifiers have one form, and what is none is refused`() {
        #expect(mail.value == "zoe@example.org" && phone.value == "+4930123456")
        #expect(mail == CustomerIdentifier(.email, "ZOE@example.ORG"))
        for (kind, text) in [
            (CustomerIdentifier.Kind.email, "zoe"), (.email, "a@b@c"), (.email, "@b"), (.email, "a b@c"),
            (.phone, "030 123"),
            (.phone, "+49 call me"), (.handle, ""), (.externalID, String(repeating: "x", count: 321)),
        ] {
            #expect(CustomerIdentifier(kind, text) == nil, "\(kind) \(text)")
        }
    }

    @Test func `an identifier that is taken can be read again`() throws {
        for text in ["\u{301}zoe", "\u{E011D}", "\u{200D}:"] {
            let handle = try #require(CustomerIdentifier(.handle, text))
            #expect(try CustomerIdentifier(decoding: handle.encoded) == handle)
        }
        // Two bytes each, and three as small letters.
        #expect(CustomerIdentifier(.email, String(repeating: "\u{130}", count: 150) + "@b") == nil)
    }

    @Test func `two ways to write an accent are two identifiers, as they may lie on two shards`() {
        let both = ["jose\u{301}", "jos\u{E9}"].compactMap { CustomerIdentifier(.handle, $0) }
        #expect(Set(both).count == 2 && Set(both.map(\.entity)).count == 2)
        #expect(both[0] < both[1] && !(both[1] < both[0]))
    }

    @Test func `who comes first with an identifier is its customer, and all others find that one`() {
        var bench = Bench<IdentifierState>(mail.description)
        #expect(bench.give(.holders).reply.holders == [])
        let first = bench.give(.resolve(Samples.zoe))
        #expect(first.reply.holders == [Samples.zoe])
        #expect(first.toCustomers == [To(Samples.zoe.key, .met(mail))])
        let second = bench.give(.resolve(ben))
        #expect(second.reply.holders == [Samples.zoe])
        #expect(second.saysNothing)
    }

    @Test func `an identifier may be shared, and let go`() {
        var bench = Bench<IdentifierState>(mail.description)
        bench.give(.hold(Samples.zoe))
        bench.give(.hold(ben))
        #expect(bench.give(.hold(ben)).events.isEmpty)
        #expect(bench.give(.holders).reply.holders == [Samples.zoe, ben])
        bench.give(.letGo(Samples.zoe))
        #expect(bench.give(.holders).reply.holders == [ben])
    }

    @Test(arguments: [(FormatVersion.v25, 20), (.v26, 25)])
    func `an identifier lists all its holders from format 26, and a look-up the first 20`(
        format: FormatVersion, stored: Int
    ) {
        var bench = Bench<IdentifierState>(mail.description)
        bench.format = format
        let customers = (0..<25).map { CustomerID("p-\($0)") }
        for customer in customers { bench.give(.hold(customer)) }
        #expect(bench.give(.holders).reply.holders == Array(customers.prefix(20)))
        #expect(bench.give(.mentions).reply.holders == Array(customers.prefix(stored)))
    }

    @Test func `a customer tells its identifiers what has changed, and only that`() {
        var bench = Bench<CustomerState>(Samples.zoe.key)
        #expect(bench.give(.view).reply == .unknown)
        bench.give(.met(mail))
        #expect(bench.give(.met(mail)).events.isEmpty)
        let changed = bench.give(.change(revision: 1, Samples.profile, [phone]))
        #expect(
            changed.toIdentifiers == [
                To(phone.description, .hold(Samples.zoe)), To(mail.description, .letGo(Samples.zoe)),
            ])
        guard case .view(let view) = changed.reply else { return #expect(changed.reply == .done, "no view") }
        #expect(view.identifiers == [phone] && view.profile == Samples.profile && view.revision == 2)
        #expect(bench.give(.change(revision: 1, CustomerProfile(), [])).reply == .changedMeanwhile)
        #expect(bench.give(.create(CustomerProfile(), [])).reply == .view(view))
    }

    @Test func `a customer knows its last days and puts everything aside`() {
        var bench = Bench<CustomerState>(Samples.zoe.key)
        // Whoever is no conversation has to know it.
        #expect(bench.give(.tell(Samples.journey, nil)).reply == .unknown)
        bench.give(.create(Samples.profile, []))
        let (first, second) = (ConversationID("c-1"), ConversationID("c-2"))
        let told = bench.give(.tell(Samples.journey, .began(first, treatment: "gold")))
        #expect(told.archived == Samples.journey.map { $0.archived() })
        bench.give(.tell([], .began(second, treatment: nil)))
        #expect(bench.state.history.open == [first, second] && bench.state.revision == 1)
        bench.give(.tell([], .ended(first, isAbandoned: true, agent: ann)))
        #expect(bench.state.history.open == [second])
        let now = bench.now
        #expect(bench.state.history.contacts(at: now) == (1, 1))
        #expect(bench.state.history.lastAgent(at: now) == ann && bench.state.history.lastTreatment == "gold")
        #expect(bench.state.history.contacts(at: now + RecentHistory.lookBack) == (0, 0))
        let more = (1...12).map { JourneyEvent("visit", at: Samples.time + .seconds(20 + $0)) }
        bench.give(.tell(more.reversed(), nil))
        #expect(bench.state.history.events == more.suffix(10))
        // A shard that is lost has lost its conversations.
        bench.give(.recovered(second.entity.shard(of: Bench<CustomerState>.shardCount)))
        #expect(bench.state.history.open.isEmpty)
    }

    @Test func `what is kept for some time leaves the customer at its end`() {
        var bench = Bench<CustomerState>(Samples.zoe.key)
        bench.give(.create(Samples.profile, []))
        let day = TimeSpan.seconds(86_400)
        let events = [2, 64].map { JourneyEvent("visit", at: bench.now, until: bench.now + day * $0) }
        for event in events { #expect(bench.give(.add(event)).archived == [event.archived()]) }
        for left in [[events[1]], []] {
            bench.passTime()
            #expect(bench.state.history.events == left)
        }
        // What nobody may be told of any more is not kept at all.
        let old = bench.give(.add(JourneyEvent("old", at: Samples.time, until: Samples.time + day)))
        #expect(old.reply == .done && old.archived.isEmpty && bench.state.nextDue(soft: bench.soft) == nil)
    }

    @Test func `nothing is left of a customer who is forgotten, nor of what it was known by`() {
        var customer = Bench<CustomerState>(Samples.zoe.key)
        #expect(customer.give(.erase).reply == .unknown)
        customer.give(.create(Samples.profile, [mail]))
        #expect(!customer.state.isGone)
        let erased = customer.give(.erase)
        #expect(erased.toIdentifiers == [To(mail.description, .letGo(Samples.zoe))])
        #expect(customer.state == CustomerState(key: Samples.zoe.key) && customer.state.isGone)
        #expect(customer.give(.view).reply == .unknown)
        // Whoever was one with it is free again.
        customer.give(.create(Samples.profile, []))
        customer.give(.merge(ben))
        #expect(customer.give(.erase).toCustomers == [To(ben.key, .leave(Samples.zoe))])
        customer.give(.create(Samples.profile, []))
        customer.give(.join(ben))
        #expect(customer.give(.erase).toCustomers == [To(ben.key, .unmerge(Samples.zoe))])
        var identifier = Bench<IdentifierState>(mail.description)
        identifier.give(.hold(Samples.zoe))
        identifier.give(.letGo(Samples.zoe))
        #expect(identifier.state.isGone)
    }

    @Test func `a conversation is forgotten once it has ended`() {
        var bench = Bench<ConversationState>("c-7")
        #expect(bench.give(.erase(Samples.zoe)).reply == .unknown)
        bench.give(.create(Samples.treated))
        guard case .view = bench.give(.erase(Samples.zoe)).reply else { return #expect(Bool(false), "it goes on") }
        bench.give(.abandon)
        bench.give(.withdrawn(Ticket(bench.state.id, 1), wasConnected: false, triedDirect: false, attempts: []))
        #expect(bench.give(.erase(ben)).events.isEmpty, "it is not that one's")
        #expect(bench.give(.erase(Samples.zoe)).reply == .done)
        let work = bench.state.work
        #expect(work?.customer == [] && work?.attributes == [] && work?.treatment == nil && work?.subject == nil)
        #expect(work?.identification == .forgotten && work?.queue == sales && bench.state.endReason == .abandoned)
    }

    @Test(arguments: [FormatVersion.v24, .v25])
    func `a conversation keeps the time of its first erasure from format 25`(format: FormatVersion) {
        var bench = Bench<ConversationState>("c-7")
        bench.format = format
        bench.give(.create(Samples.treated))
        bench.give(.abandon)
        bench.give(.withdrawn(Ticket(bench.state.id, 1), wasConnected: false, triedDirect: false, attempts: []))
        bench.give(.erase(Samples.zoe))
        let expected: Instant? = format == .v25 ? bench.now : nil
        bench.give(.erase(nil))
        #expect(bench.state.isErased && bench.state.work?.erasedAt == expected)
    }

    @Test func `a conversation is not forgotten while a queue has the ticket of whom its owner consulted`() {
        var bench = Bench.conversation()
        bench.give(.identify(Samples.zoe))
        bench.connected()
        bench.give(.consult(Transfer(to: .queue(QueueID("experts")), by: ann)))
        bench.give(.end(by: ann))
        bench.withdrawn(wasConnected: true)
        #expect(bench.state.ended != nil && bench.give(.erase(Samples.zoe)).events.isEmpty)
        let said = bench.give(
            .withdrawn(Ticket(bench.state.id, 2), wasConnected: false, triedDirect: false, attempts: []))
        #expect(said.toCustomers.count == 1, "the journey hears of the end of that wait")
        #expect(bench.give(.erase(Samples.zoe)).events == [.erased, .erasureDated])
    }

    @Test func `erasures are worked off one by one, and those that wait say for how many`() {
        var list = Bench<ErasureState>("all")
        let first = list.give(.ask([Samples.zoe])).reply.erasures
        #expect(first.map(\.number) == [1] && list.give(.ask([Samples.zoe])).reply.erasures == first)
        list.give(.ask([ben]))
        list.give(.note(1, .erasing, openConversations: 2))
        #expect(list.give(.pending).reply.erasures.map(\.openConversations) == [2, 0])
        list.give(.note(1, .purging, openConversations: 0))
        list.give(.note(1, .done, openConversations: 0))
        #expect(list.give(.pending).reply.erasures.map(\.number) == [2])
        #expect(list.give(.find(1)).reply.erasures.map(\.stage) == [.done])
        // The same customer again is a new wish.
        #expect(list.give(.ask([Samples.zoe])).reply.erasures.contains { $0.number > 2 })
    }

    @Test func `an erasure is done only when keys that were read after its wish are written`() throws {
        var list = Bench<ErasureState>("all")
        func stages() -> [Erasure.Stage] { (1...9).flatMap { list.give(.find($0)).reply.erasures.map(\.stage) } }
        func forget(_ customer: CustomerID) throws {
            let number = try #require(list.give(.ask([customer])).reply.erasures.first).number
            list.give(.note(number, .done, openConversations: 0))
        }
        #expect(list.give(.wroteKeys(0)).reply.last == nil, "none were read")
        try forget(Samples.zoe)
        let old = try #require(list.give(.readKeys).reply.last)
        try forget(ben)
        #expect(stages() == [.done, .awaitingBackup] && list.give(.pending).reply.erasures.isEmpty)
        #expect(list.give(.wroteKeys(old)).reply.last == old && stages() == [.done, .awaitingBackup])
        let new = try #require(list.give(.readKeys).reply.last)
        try forget(CustomerID("p-cid"))
        #expect(stages() == [.done, .awaitingBackup, .awaitingBackup], "to read is not to write")
        #expect(list.give(.wroteKeys(new)).reply.last == new && stages() == [.done, .done, .awaitingBackup])
        for wrong in [old, 99] { #expect(list.give(.wroteKeys(wrong)).reply.last == nil) }
    }

    @Test func `keys that were read while entities still had to forget do not end an erasure`() throws {
        var list = Bench<ErasureState>("all")
        list.give(.ask([Samples.zoe]))
        list.give(.ask([ben]))
        list.give(.note(2, .purging, openConversations: 0))
        let read = try #require(list.give(.readKeys).reply.last)
        list.give(.note(1, .purging, openConversations: 0))
        for number: UInt64 in [1, 2] { list.give(.note(number, .done, openConversations: 0)) }
        list.give(.wroteKeys(read))
        #expect([1, 2].flatMap { list.give(.find($0)).reply.erasures.map(\.stage) } == [.awaitingBackup, .done])
    }

    @Test func `what was held up is purged after whatever was purged before`() {
        var list = Bench<ErasureState>("all")
        list.give(.ask([Samples.zoe]))
        list.give(.ask([ben]))
        for number: UInt64 in [2, 1] { list.give(.note(number, .purging, openConversations: 0)) }
        let steps = list.give(.pending).reply.erasures.map(\.step)
        #expect(steps.count == 2 && steps[0] > steps[1], "\(steps)")
    }

    @Test func `a conversation tells its customer who came, who served and how it ended`() {
        var work = NewConversation(queue: QueueID("sales"), media: .chat)
        work.identification = .known(Samples.zoe)
        var bench = Bench<ConversationState>("c-7")
        func types(_ result: Said<ConversationState>) -> [String] {
            result.toCustomers.flatMap { message in
                guard case .tell(let events, _) = message.command else { return [String]() }
                return events.map(\.type)
            }
        }
        #expect(types(bench.give(.create(work))) == ["customerStartEvent", "acdStartEvent"])
        let agent = AgentID("ann")
        let connection = Connection(
            agent: agent, attempt: 1, offered: bench.now, owesCode: false, isOwn: false, receipt: nil)
        #expect(types(bench.give(.connected(Ticket(bench.state.id, 1), connection, attempts: []))).isEmpty)
        #expect(types(bench.give(.end(by: agent))).isEmpty)
        let end = bench.give(
            .withdrawn(Ticket(bench.state.id, 1), wasConnected: true, triedDirect: false, attempts: []))
        #expect(types(end) == ["acdEndEvent", "userStartEvent", "userEndEvent", "customerEndEvent"])
        guard case .tell(_, let step)? = end.toCustomers.first?.command else { return #expect(Bool(false), "not told") }
        #expect(step == .ended(bench.state.id, isAbandoned: false, agent: agent))
    }

    @Test func `whose an anonymous conversation was is told with all that happened`() {
        var bench = Bench<ConversationState>("c-8")
        #expect(bench.give(.create(NewConversation(queue: QueueID("sales"), media: .chat))).toCustomers.isEmpty)
        let said = bench.give(.identify(Samples.zoe))
        guard case .tell(let events, let step)? = said.toCustomers.first?.command else {
            return #expect(Bool(false), "not told")
        }
        #expect(
            events.map(\.type) == ["customerStartEvent", "acdStartEvent"]
                && step == .began(bench.state.id, treatment: nil))
        // Somebody else is not told.
        #expect(bench.give(.identify(ben)).toCustomers.isEmpty)
        #expect(bench.state.work?.identification == .known(Samples.zoe))
    }

    @Test func `the line in which a conversation waits hears whose it is`() throws {
        var bench = Bench.conversation()
        var routing = try #require(bench.state.work?.routing)
        routing.customer = Samples.zoe
        let change = QueueCommand.change(Ticket("c1"), routing)
        #expect(bench.give(.identify(Samples.zoe)).toQueues == [To("sales", change)])
    }

    @Test func `a consult that outlasts an anonymous conversation is one wait in the journey`() {
        var bench = Bench.conversation()
        bench.connected()
        bench.give(.consult(Transfer(to: .queue(QueueID("spare")))))
        bench.give(.end(by: nil))
        bench.withdrawn(wasConnected: true)
        let told = bench.give(.identify(Samples.zoe)).toCustomers + bench.withdrawn(2).toCustomers
        let events = told.flatMap { message -> [JourneyEvent] in
            if case .tell(let events, _) = message.command { events } else { [] }
        }
        let waits = events.filter { $0.attributes == [Attribute("queue", "spare")] }
        #expect(waits.map(\.type) == ["acdStartEvent", "acdEndEvent"])
    }

    @Test func `what a lost shard has forgotten is told again, or let go`() {
        var customer = Bench<CustomerState>(Samples.zoe.key)
        customer.give(.create(CustomerProfile(), [mail, phone]))
        let shard = mail.entity.shard(of: Bench<CustomerState>.shardCount)
        #expect(customer.give(.recovered(shard)).toIdentifiers.contains(To(mail.description, .hold(Samples.zoe))))
        var identifier = Bench<IdentifierState>(mail.description)
        identifier.give(.hold(Samples.zoe))
        identifier.give(.recovered(Samples.zoe.entity.shard(of: Bench<CustomerState>.shardCount)))
        #expect(identifier.give(.holders).reply.holders == [])
    }
}
