import Primitives
import Routing
import Testing

/// What is written in a conversation (decision 0033).
@Suite struct MessageTests {
    private static let key = Array("the key of c1".utf8)
    private let chat = NewConversation(queue: sales, media: .chat)
    private let hello = MessageContent(from: .customer, "my card is 4410")

    private func bench(key: [UInt8] = key) -> Bench<ConversationState> {
        var bench = Bench<ConversationState>("c1")
        bench.sealer = Mask(key: key)
        bench.give(.create(chat))
        return bench
    }

    private func words(of agent: AgentID) -> ConversationCommand { .post(MessageContent(from: .agent(agent), "hi")) }

    @Test func `messages have numbers without a gap, and later times though the clock stands`() throws {
        var bench = bench()
        let now = bench.now
        let items = (1...3).flatMap { _ in
            bench.now = now
            return bench.give(.post(hello)).archived
        }
        let transcript = try #require(bench.view?.transcript)
        let expected = (1...3).map { PostedMessage(UInt64($0), at: now + .microseconds($0), hello) }
        #expect(items.map { transcript.message(in: $0.content, by: bench.sealer) } == expected)
        #expect(items.map(\.time) == expected.map(\.time))
        #expect(try bench.replayed() == bench.state)
    }

    @Test func `the words stand nowhere unsealed, and the key goes when the conversation forgets`() {
        var bench = bench()
        let said = bench.give(.post(hello))
        let kept =
            said.archived.map(\.content) + said.events.map(\.encoded) + said.notices.map(\.encoded)
            + [said.reply.encoded, bench.state.stateBytes]
        #expect(!kept.contains { $0.contains(Array(hello.text.utf8)) })
        #expect(said.notices.map(\.name) == ["conversation.messagePosted"])
        bench.give(.abandon)
        bench.withdrawn()
        #expect(bench.state.stateBytes.contains(Self.key))
        #expect(bench.give(.erase(nil)).reply == .done)
        #expect(!bench.state.stateBytes.contains(Self.key) && bench.view?.transcript == nil)
    }

    @Test func `an agent writes only while the customer hears it`() {
        let (cat, dan) = (AgentID("cat"), AgentID("dan"))
        var bench = bench()
        #expect(bench.give(words(of: ann)).reply == .notOwner)
        bench.connected()
        bench.give(.join(Participation(ben, as: .conference), by: ann))
        #expect(bench.give(words(of: ben)).reply == .notOwner, "it is only asked")
        bench.connected(2, agent: ben)
        bench.give(.join(Participation(cat, as: .coach, isOwn: true), by: nil))
        for agent in [cat, dan] { #expect(bench.give(words(of: agent)).reply == .notOwner) }
        #expect(bench.state.transcript == nil)
        for agent in [ann, ben] { #expect(bench.give(words(of: agent)).archived.count == 1) }

        var consulting = self.bench()
        consulting.connected()
        consulting.give(.consult(Transfer(to: .agent(ben, isOnQueue: true), by: ann)))
        consulting.connected(2, agent: ben)
        #expect(consulting.state.consult?.talks == true && consulting.give(words(of: ben)).reply == .notOwner)
    }

    @Test func `nothing is taken in a call, or once it ends, unless its thread goes on`() {
        var call = Bench.conversation()
        #expect(call.give(.post(hello)).reply == .notWritten)
        var bench = bench()
        bench.connected()
        bench.give(.post(hello))
        bench.give(.end(by: ann))
        #expect(bench.give(.post(hello)).reply == .alreadyEnded)
        bench.give(.follow(chat, within: .seconds(60)))
        #expect(bench.give(.post(hello)).archived.count == 1)
        #expect(bench.give(words(of: ann)).reply == .notOwner)
        bench.withdrawn(wasConnected: true)
        #expect(bench.state.isOpen && bench.state.transcript?.count == 2)
        bench.give(.abandon)
        bench.withdrawn(2)
        #expect(bench.give(.post(hello)).reply == .alreadyEnded)
    }

    @Test func `of a backup only those come back that the conversation has counted`() throws {
        var (bench, other) = (bench(), bench(key: [9]))
        let first = bench.give(.post(hello)).archived
        let state = bench.state.stateBytes
        let second = bench.give(.post(hello)).archived
        var restored = Bench<ConversationState>("c1")
        restored.sealer = bench.sealer
        #expect(restored.give(.putAside(first)).reply == .unknown)
        restored.give(.restore(state))
        let moved = first.map { Archived(at: .zero, $0.content) }
        for wrong in [moved, other.give(.post(hello)).archived] {
            let said = restored.give(.putAside(first + wrong))
            #expect(said.reply == .unknown && said.archived.isEmpty)
        }
        // Its number is given again, so a newer backup has nothing to add.
        restored.give(.follow(chat, within: .seconds(60)))
        #expect(restored.give(.post(hello)).archived.count == 1)
        #expect(restored.give(.putAside(second)).archived.isEmpty)
        #expect(restored.give(.putAside(first + second)).archived == first)
    }

    @Test func `a backup whose key could seal nothing is refused`() {
        var bench = bench()
        bench.give(.post(hello))
        var restored = Bench<ConversationState>("c1")
        restored.sealer = Mask(key: [9])
        #expect(restored.give(.restore(bench.state.stateBytes)).reply == .unknown)
    }
}
