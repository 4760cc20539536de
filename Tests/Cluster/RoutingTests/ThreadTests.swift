import Primitives
import Routing
import Testing

/// What a customer writes again belongs to the same conversation (routing-semantics 5; CE16, CE29, CE34).
@Suite struct ThreadTests {
    private typealias Word = To<ThreadCommand>
    private let thread = ThreadID("t-1")

    private func message(_ text: String = "hello", from customer: CustomerID? = Samples.zoe) -> NewConversation {
        var work = NewConversation(
            queue: sales, media: .message, attributes: [Attribute("text", text), Attribute(text, "1")])
        if let customer { (work.identification, work.routing.customer) = (.known(customer), customer) }
        work.thread = thread
        return work
    }

    /// `c1`, which ann had and which has ended.
    private func ended() -> Bench<ConversationState> {
        var bench = Bench<ConversationState>("c1")
        bench.give(.follow(message(), within: .seconds(60)))
        bench.connected(agent: ann)
        bench.give(.end(by: ann))
        bench.withdrawn(wasConnected: true, attempts: [bench.attempt(1, .completed)])
        return bench
    }

    @Test func `whoever comes first begins the conversation of a thread, and all others find that one`() {
        var bench = Bench<ThreadState>("t-1")
        let (first, second) = (ConversationID("c1"), ConversationID("c2"))
        #expect(bench.state.isGone)
        #expect(bench.give(.begin(first, instead: nil)).reply == ThreadReply(first))
        #expect(bench.give(.begin(second, instead: nil)).reply == ThreadReply(first))
        // Both have found the first to be over.
        #expect(bench.give(.begin(second, instead: first)).reply == ThreadReply(second))
        #expect(bench.give(.begin(ConversationID("c3"), instead: first)).reply == ThreadReply(second))
        bench.give(.letGo(first))
        #expect(bench.give(.current).reply == ThreadReply(second))
        bench.give(.letGo(second))
        #expect(bench.state.isGone)
    }

    @Test func `the first message creates it, and those while it is open change nothing`() throws {
        var bench = Bench<ConversationState>("c1")
        let first = bench.give(.follow(message(), within: .zero))
        #expect(first.enqueued?.entry.ticket == Ticket("c1", 1))
        guard case .created(_, isNew: true) = first.reply else { return #expect(Bool(false), "\(first.reply)") }
        bench.connected()
        let again = bench.give(.follow(message("more"), within: .zero))
        #expect(again.saysNothing)
        #expect(again.reply == .located(Ticket("c1", 1), sales))
    }

    @Test func `a message within the window is a new interaction for the last agent, at an age of its own`() throws {
        var bench = ended()
        bench.now = bench.now + .seconds(50)
        let said = bench.give(.follow(message("again"), within: .seconds(60)))
        let entry = try #require(said.enqueued?.entry)
        #expect(entry.ticket == Ticket("c1", 2) && entry.waitingSince == bench.now)
        #expect(entry.routing.targets.lastAgent == ann)
        let view = try #require(bench.view)
        #expect(said.reply == .located(Ticket("c1", 2), sales))
        #expect(view.ended == nil && view.segments.count == 1)
        #expect(view.work.attributes.map(\.name) == ["text", "again", "hello"])
        // Its customer hears of the second beginning, and of its end.
        #expect(said.toCustomers.count == 1)
        bench.give(.abandon)
        #expect(bench.withdrawn(2).notices.map(\.name) == ["conversation.ended"])
        #expect(bench.view?.endReason == .abandoned)
    }

    @Test func `what is written while it ends begins the next interaction once it has`() throws {
        var bench = Bench<ConversationState>("c1")
        bench.give(.follow(message(), within: .seconds(60)))
        bench.connected(agent: ann)
        bench.give(.end(by: ann))
        let said = bench.give(.follow(message("wait"), within: .seconds(60)))
        #expect(said.reply == .located(Ticket("c1", 1), sales) && said.toQueues.isEmpty)
        let ended = bench.withdrawn(wasConnected: true, attempts: [bench.attempt(1, .completed)])
        #expect(
            ended.notices.map(\.name) == ["conversation.ended", "conversation.reopened", "conversation.waiting"])
        #expect(ended.enqueued?.entry.ticket == Ticket("c1", 2))
        #expect(bench.view?.ended == nil)
    }

    @Test func `an open conversation learns whose it is, and takes nothing of others`() {
        var bench = Bench<ConversationState>("c1")
        bench.give(.follow(message(from: nil), within: .seconds(60)))
        bench.give(.follow(message(), within: .seconds(60)))
        #expect(bench.view?.work.identification == .known(Samples.zoe))
        #expect(bench.give(.follow(message(from: CustomerID("p-ben")), within: .seconds(60))).reply == .alreadyEnded)
    }

    @Test func `later, or from somebody else, it is another conversation`() {
        var late = ended()
        late.now = late.now + .seconds(60)
        #expect(late.give(.follow(message(), within: .seconds(60))).reply == .alreadyEnded)
        var other = ended()
        #expect(other.give(.follow(message(from: CustomerID("p-ben")), within: .seconds(60))).reply == .alreadyEnded)
        #expect(other.state.ended != nil)
    }

    @Test func `who cannot be told in time is who it was`() {
        var bench = ended()
        bench.give(.follow(message(from: nil), within: .seconds(60)))
        #expect(bench.view?.work.identification == .known(Samples.zoe))
        #expect(bench.view?.work.routing.customer == Samples.zoe)
    }

    @Test func `a forgotten conversation lets its thread go, and does not go on`() {
        var bench = ended()
        let said = bench.give(.erase(Samples.zoe))
        #expect(said.toThreads == [Word("t-1", .letGo(ConversationID("c1")))])
        #expect(bench.view?.work.thread == nil)
        #expect(bench.give(.follow(message(), within: .seconds(60))).reply == .alreadyEnded)
    }

    @Test func `offers that were refused before do not count in the next interaction`() throws {
        var bench = Bench<ConversationState>("c1")
        bench.give(.follow(message(), within: .seconds(60)))
        bench.give(.abandon)
        bench.withdrawn(attempts: (1...5).map { bench.attempt($0, .declined) })
        bench.now = bench.now + .seconds(1)
        let said = bench.give(.follow(message(), within: .seconds(60)))
        #expect(try #require(said.enqueued?.entry).exclusions == Exclusions())
    }
}
