import Primitives
import Routing
import Testing

@Suite struct CustomerLinkTests {
    private let zoe = Samples.zoe

    /// A message from the widget, as format 24 stores it.
    private var typed: NewConversation {
        var work = NewConversation(
            queue: sales, media: .message, customer: [Attribute("email", "zoe@example.org")],
            attributes: [Attribute("channel", "web"), Attribute("deployment", "shop")])
        work.identification = .known(zoe)
        return work
    }

    @Test(arguments: [FormatVersion.v24, .v25])
    func `a stored link from the widget is unverified, and only format 25 confirms it`(format: FormatVersion) {
        var bench = Bench<ConversationState>("c1")
        bench.give(.create(typed))
        #expect(bench.state.work?.isUnverified == true)
        #expect(bench.state.work?.requiredFormat == .v23)
        var context = DecisionContext(now: bench.now, random: SeededRandom(seed: 1), shardCount: 64, format: format)
        var soft = ConversationState.freshSoft()
        let expected: [ConversationEvent] = format == .v25 ? [.verificationSet(.confirmed)] : []
        #expect(bench.state.decide(.identify(zoe), soft: &soft, in: &context).events == expected)
    }

    @Test func `before format 25 a keyed number is marked by an attribute, which format 25 can overrule`() {
        var bench = Bench<ConversationState>("c1")
        bench.give(.create(NewConversation(queue: sales, media: .voice)))
        var context = DecisionContext(now: bench.now, random: SeededRandom(seed: 1), shardCount: 64, format: .v24)
        var soft = ConversationState.freshSoft()
        var state = bench.state
        for event in state.decide(.callBack(Callback(number: "+49"), boost: 0), soft: &soft, in: &context).events {
            #expect(event.requiredFormat <= .v24)
            state.apply(event, at: bench.now)
        }
        #expect(state.work?.isUnverified == true)
        state.apply(.verificationSet(.confirmed), at: bench.now)
        #expect(state.work?.isUnverified == false)
    }

    @Test func `a claim that was in flight does not restore an undone link`() {
        var bench = Bench<ConversationState>("c1")
        bench.give(.follow(typed, within: .zero))
        bench.give(.unlink(zoe, dropping: ["email"]))
        bench.give(.follow(typed, within: .zero))
        bench.give(.claim(zoe))
        #expect(bench.state.work?.identification == .anonymous)
        #expect(bench.state.mentioned.isEmpty)
    }

    @Test func `a corrected link outlasts further messages from the same address, but not from another`() {
        var mail = NewConversation(queue: sales, media: .email, customer: [Attribute("email", "zoe@example.org")])
        mail.identification = .known(zoe)
        let ben = CustomerID("ben")
        var bench = Bench<ConversationState>("c1")
        bench.give(.follow(mail, within: .zero))
        bench.give(.unlink(zoe, dropping: []))
        bench.give(.follow(mail, within: .zero))
        bench.give(.claim(zoe))
        #expect(bench.state.work?.identification == .anonymous)
        bench.give(.identify(ben))
        #expect(bench.give(.follow(mail, within: .zero)).reply != .alreadyEnded)
        #expect(bench.state.work?.verifiedCustomer == ben)
        mail.customer = [Attribute("email", "zoe@work.example")]
        #expect(bench.give(.follow(mail, within: .zero)).reply == .alreadyEnded)
    }

    @Test func `a customer's state needs format 25 only while it has an undone link`() {
        let id = ConversationID("c-9")
        var bench = Bench<CustomerState>(zoe.key)
        bench.give(.tell([Samples.journey[0]], .began(id, treatment: nil)))
        bench.give(.tell([], .unlinked(RemovedLink(id, at: bench.now))))
        #expect(bench.state.history.events.isEmpty && bench.state.history.open.isEmpty)
        #expect(bench.state.history.requiredFormat == .v25)
        bench.give(.tell([], .began(id, treatment: nil)))
        #expect(bench.state.history.requiredFormat == .v23)
    }
}
