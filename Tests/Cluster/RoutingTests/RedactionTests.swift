import Primitives
import Routing
import Testing

@Suite struct RedactionTests {
    private var bench = Bench<ConversationState>("c1")
    /// Everything that was archived, oldest first.
    private var archive: [Archived] = []
    private let photo = MessageContent.Attachment(name: "id.png", contentType: "image/png", url: "https://a.example/id")

    init() {
        bench.sealer = Mask(key: [1])
        bench.give(.create(NewConversation(queue: sales, media: .email, attributes: [Attribute("subject", "Login")])))
        for text in ["Hello. My password is hunter2.", "cvv 123", "Thanks"] {
            give(.post(MessageContent(from: .customer, text, attachments: [photo, photo])))
        }
    }

    @discardableResult
    private mutating func give(_ command: ConversationCommand) -> Said<ConversationState> {
        let said = bench.give(command)
        archive += said.archived
        return said
    }

    @discardableResult
    private mutating func begin(_ part: Redaction.Part, key: UInt8) -> Said<ConversationState> {
        bench.sealer = Mask(key: [key])
        return give(.redact(.begin(part)))
    }

    private var newestFirst: [Archived] { archive.sorted { $0.time > $1.time } }
    private var progress: Resealing.Progress? { bench.state.transcript?.resealing?.progress }

    private mutating func finish() { give(.redact(.copy(newestFirst, progress: progress, isLast: true))) }

    /// What the key opens, whatever readers hide.
    private var stored: [MessageContent] {
        newestFirst.reversed().compactMap {
            bench.state.transcript?.original(in: $0.content, by: bench.sealer)?.content
        }
    }

    @Test mutating func `readers lose the message at once, and the archive with its key`() {
        #expect(begin(.message(1), key: 2).notices.map(\.name) == ["conversation.redacted"])
        let read = bench.state.transcript?.message(in: archive[0].content, by: bench.sealer)?.content
        #expect(read?.text == Redaction.placeholder && read?.attachments.allSatisfy(\.isRedacted) == true)
        #expect(stored[0].text.contains("hunter2"))
        finish()
        #expect(stored.map(\.text) == [Redaction.placeholder, "cvv 123", "Thanks"])
        #expect(stored[0].attachments.map(\.url) == ["https://redacted.invalid/", "https://redacted.invalid/"])
        #expect(bench.state.work?.attributes == [Attribute("subject", Redaction.placeholder)])
    }

    @Test mutating func `a file or a span goes without the rest of its message`() {
        begin(.file(3, index: 1), key: 2)
        begin(.span(2, start: 4, length: 3), key: 3)
        finish()
        #expect(stored.map(\.text) == ["Hello. My password is hunter2.", "cvv •••", "Thanks"])
        #expect(stored[2].attachments.map(\.isRedacted) == [false, true])
    }

    @Test mutating func `the text goes without the files, whatever spans it had`() {
        begin(.text(2), key: 2)
        begin(.span(2, start: 0, length: 3), key: 3)
        finish()
        #expect(stored[1].text == Redaction.placeholder && stored[1].attachments == [photo, photo])
    }

    @Test mutating func `the end of the copy replaces cached views, and leaves the other replies`() throws {
        let old = give(.view).reply
        begin(.message(1), key: 2)
        var soft = ConversationState.freshSoft()
        var context = DecisionContext(now: .zero, random: SeededRandom(seed: 1), shardCount: 1)
        let last = ConversationCommand.redact(.copy([], progress: progress, isLast: true))
        #expect(bench.state.decide(last, soft: &soft, in: &context).erasesCachedReplies)
        finish()
        let revise = try #require(bench.state.replyRevision)
        #expect(revise(old) != old && revise(old) == give(.view).reply)
        #expect(revise(.posted(1, at: .zero)) == .posted(1, at: .zero))
    }

    @Test(arguments: [
        ("> My password\n> is hunter2.\nIt was old.", ["My password\n> is hunter2"]),
        ("> Hello\nHi\n> My password\nNo", ["Hello", "My password"]),
        ("Fwd: Hello! My password is hunter2", ["Hello! My password is hunter2"]),
        ("My password is new.\n> Something else", []),
    ])
    func `a later message loses its marked quotations and whole repetitions`(text: String, hidden: [String]) {
        let message = PostedMessage(2, at: .zero, MessageContent(from: .customer, text))
        let found: [String] = Quotations(of: "Hello. My password is hunter2.").spans(in: message).compactMap {
            guard case .span(2, let start, let length) = $0 else { return nil }
            return String(text.dropFirst(Int(start)).prefix(Int(length)))
        }
        #expect(found == hidden)
    }

    @Test mutating func `no message is lost or doubled by posts, repetitions or a second redaction during the copy`() {
        begin(.message(1), key: 2)
        let stale = progress
        let batch = Array(newestFirst.prefix(2))
        give(.redact(.copy(batch, progress: stale, isLast: false)))
        #expect(give(.redact(.copy(batch, progress: stale, isLast: true))).events.isEmpty)
        give(.post(MessageContent(from: .customer, "One more")))
        let interrupted = progress
        begin(.message(2), key: 3)
        #expect(give(.redact(.copy([], progress: interrupted, isLast: true))).events.isEmpty)
        give(.post(MessageContent(from: .customer, "Bye")))
        finish()
        #expect(stored.map(\.text) == [Redaction.placeholder, Redaction.placeholder, "Thanks", "One more", "Bye"])
        #expect(begin(.message(2), key: 4).events.isEmpty && begin(.file(2, index: 0), key: 4).events.isEmpty)
    }

    @Test mutating func `only an existing message can be redacted, and only so many parts`() {
        for number: UInt64 in [0, 4] { #expect(begin(.message(number), key: 2).reply == .unknown) }
        for number in 1...Redaction.limit { begin(.record("note/\(number)"), key: 2) }
        #expect(progress == nil && begin(.message(1), key: 2).reply == .crowded)
    }

    @Test mutating func `a restore repeats a redaction only for the backup's own messages`() {
        let (state, created) = (bench.state.stateBytes, bench.state.created)
        bench = Bench("c1")
        bench.sealer = Mask(key: [2])
        give(.restore(state))
        give(.post(MessageContent(from: .customer, "New")))
        func repeated(_ number: UInt64, _ created: Instant) -> ConversationCommand {
            .redact(.restore(Redaction(.message(number), at: .zero), created: created))
        }
        #expect(give(repeated(4, created)).reply == .unknown && give(repeated(1, .zero)).reply == .unknown)
        give(repeated(1, created))
        finish()
        #expect(stored.map(\.text) == [Redaction.placeholder, "cvv 123", "Thanks", "New"])
    }

    @Test func `the list holds a redaction until its copy is done, and then until the disks are purged`() throws {
        var list = Bench<ErasureState>("all")
        let id = ConversationID("c1")
        for _ in 1...2 { list.give(.redactionBegan(id)) }
        #expect(list.give(.pending).reply.redactions.conversations == [id])
        list.give(.redactionCopied(id))
        let step = try #require(list.give(.pending).reply.redactions.unpurgedStep)
        list.give(.identifiersPurged(step - 1))
        #expect(list.give(.pending).reply.redactions.unpurgedStep == step)
        list.give(.identifiersPurged(step))
        #expect(list.give(.pending).reply.redactions == PendingRedactions())
    }
}
