import Primitives
import Routing
import Testing

/// An owner adds one second medium to a conversation (routing-semantics 5).
@Suite struct SecondMediumTests {
    private func chat() -> Bench<ConversationState> {
        var bench = Bench<ConversationState>("c1")
        var work = NewConversation(queue: sales, media: .chat, customer: [Attribute("email", "zoe@example.com")])
        work.thread = ThreadID("t-1")
        bench.give(.create(work))
        bench.connected(agent: ann)
        return bench
    }

    private func add(
        _ name: String, _ media: MediaType = .voice, after over: String? = nil, by agent: AgentID = ann
    ) -> ConversationCommand {
        .add(ConversationID(name), media, sales, after: over.map { ConversationID($0) }, by: agent)
    }

    @Test func `it is outbound work of the owner, created once, and found by the same address`() throws {
        var bench = chat()
        let word = try #require(bench.give(add("s1")).toConversations.first)
        var call = Bench<ConversationState>(word.key)
        #expect(call.give(word.command).toIdentifiers.count == 1)
        let work = try #require(call.state.work)
        #expect(word.key == "s1" && work.partOf == bench.state.id)
        #expect(work.media == .voice && work.outboundBy == ann && work.thread == nil)
        bench.give(.end(by: ann))
        let again = bench.give(add("s1"))
        #expect(again.reply == .done && again.saysNothing)
        #expect(bench.give(add("s2", after: "s1")).reply == .alreadyEnded)
        #expect(try bench.replayed() == bench.state)
    }

    @Test func `only the owner adds, another medium, one at a time, and not for ever`() {
        var bench = chat()
        #expect(bench.give(add("s1", by: ben)).reply == .notOwner)
        #expect(bench.give(add("s1", .chat)).reply == .mediumOpen)
        #expect(bench.give(add("s1")).reply == .done)
        #expect(bench.give(add("other", .email)).reply == .mediumOpen)
        for number in 1..<AddedInteraction.limit {
            #expect(bench.give(add("s\(number + 1)", after: "s\(number)")).reply == .done)
            #expect(bench.give(add("late", after: "s\(number)")).reply == .mediumOpen)
        }
        #expect(bench.give(add("more", after: "s\(AddedInteraction.limit)")).reply == .crowded)
    }

    @Test func `what was added hears whose it is`() {
        var bench = chat()
        bench.give(add("s1"))
        let command = ConversationCommand.identify(Samples.zoe)
        #expect(bench.give(command).toConversations == [To("s1", command)])
        #expect(bench.give(command).saysNothing)
    }

    @Test func `a backup has the link, and what never comes back is not waited for`() throws {
        var bench = chat()
        bench.give(add("s1"))
        var restored = Bench<ConversationState>("c1")
        #expect(restored.give(.restore(bench.state.stateBytes)).toConversations.isEmpty)
        let link = try #require(restored.state.added.first)
        #expect(link.isOpen(nil, at: bench.now + .seconds(299)))
        #expect(!link.isOpen(nil, at: bench.now + .seconds(300)))
    }
}
