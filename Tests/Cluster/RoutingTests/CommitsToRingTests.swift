import Primitives
import Routing
import Testing

/// The commits that lie one behind the other on the way to a ring, were every entity on a shard of its own.
@Suite struct CommitsToRingTests {
    private static let create = ConversationCommand.create(NewConversation(queue: sales, media: .voice))

    @Test func `three commits lead from creation to the ring of a free agent`() {
        var trace = CommitTrace()
        trace.wait(.seconds(1))
        trace.follow(.conversation("c1", Self.create))
        #expect(trace.rings == [["c1 create", "sales enqueue", "ann reserve"]])
    }

    @Test func `three more commits lead from the one that frees an agent to its next ring`() throws {
        var trace = CommitTrace()
        trace.wait(.seconds(1))
        trace.follow(.conversation("c1", Self.create))
        let offer = try #require(trace.offered).offer
        trace.follow(.queue(.acceptOffer(offer, ann)))
        trace.follow(.conversation("c2", Self.create))
        try #require(trace.rings.count == 1)
        trace.follow(.conversation("c1", .end(by: ann)))
        let freeing = ["c1 end", "ann over"]
        #expect(trace.rings.last == freeing + ["ann due", "sales award", "ann granted"])
    }

    /// The price of promise 4: the agent's other queues may have something better.
    @Test func `what is created within the bid window of an agent waits for a commit more`() {
        var trace = CommitTrace()
        trace.follow(.conversation("c1", Self.create))
        #expect(trace.rings == [["c1 create", "sales enqueue", "sales due", "ann reserve"]])
    }

    @Test func `where the queue's timer is late the agent's question stands for it`() {
        var trace = CommitTrace()
        trace.timers = [.agent(.due)]
        trace.follow(.conversation("c1", Self.create))
        #expect(trace.rings == [["c1 create", "sales enqueue", "sales available", "ann reserve"]])
    }

    @Test func `where the queue's clock stands it rings all the same, after two commits more`() {
        var trace = CommitTrace()
        trace.queueClockStands = true
        trace.follow(.conversation("c1", Self.create))
        #expect(trace.rings == [["c1 create", "sales enqueue", "ann due", "sales award", "ann granted"]])
    }
}

/// Conversations, `sales` and `ann`, who has just gone on queue; each word carries the commits that led to it.
private struct CommitTrace {
    enum Word {
        case conversation(String, ConversationCommand)
        case queue(QueueCommand)
        case agent(AgentCommand)
    }

    /// For each ring the commits that led to it, its own the last: who decided which command.
    private(set) var rings: [[String]] = []
    private(set) var offered: OfferedWork?
    /// What the end of a bid window brings: the queue's began first.
    var timers: [Word] = [.queue(.due), .agent(.due)]
    var queueClockStands = false
    private var conversations: [String: Bench<ConversationState>] = [:]
    private var queue = Bench.queue("ann")
    private var agent = Bench.agent(onQueue: false)
    private var now = Instant.zero
    private var words: [(word: Word, isLogged: Bool, commits: [String])] = []

    init() { follow(.agent(.setPresence(.available, onQueue: true))) }

    mutating func wait(_ length: TimeSpan) { now = now + length }

    /// Delivers a request and all that follows from it. The end of a bid window follows from the bid that opened it.
    mutating func follow(_ request: Word) {
        words = [(request, false, [])]
        var window: [String]?
        for _ in 0..<100 where !words.isEmpty {
            let (word, isLogged, commits) = words.removeFirst()
            switch word {
            case .conversation(let key, let command):
                let bench = conversations[key] ?? Bench(key)
                conversations[key] = give(command, to: bench, key, isLogged, after: commits)
            case .queue(let command): queue = give(command, to: queue, "sales", isLogged, after: commits)
            case .agent(let command):
                if !command.bids.isEmpty { window = window ?? commits }
                offered = command.offered ?? offered
                agent = give(command, to: agent, "ann", isLogged, after: commits)
            }
            if words.isEmpty, let opened = window.take() {
                wait(ProtocolTiming.bidWindow)
                words = timers.map { ($0, false, opened) }
            }
        }
        #expect(words.isEmpty, "the entities never fall silent")
    }

    private mutating func give<E>(
        _ command: E.Command, to bench: Bench<E>, _ name: String, _ isLogged: Bool, after before: [String]
    ) -> Bench<E> {
        var bench = bench
        if !(queueClockStands && E.kind == .queue) { bench.now = max(bench.now, now) }
        let said = bench.give(command)
        now = max(now, bench.now)
        // As in `ShardCore.finish`: a logged word leaves its mark even where nothing follows from it.
        let isEntry = isLogged || !said.saysNothing || !said.notices.isEmpty || !said.archived.isEmpty
        let step = String(describing: command).prefix { $0 != "(" }
        let commits = isEntry ? before + ["\(name) \(step)"] : before
        if said.notices.contains(where: { $0.name == "offer.alerting" }) { rings.append(commits) }
        for to in said.toConversations { words.append((.conversation(to.key, to.command), true, commits)) }
        for to in said.toQueues { words.append((.queue(to.command), true, commits)) }
        for to in said.toAgents { words.append((.agent(to.command), true, commits)) }
        for to in said.softToQueues { words.append((.queue(to.command), false, commits)) }
        for to in said.softToAgents { words.append((.agent(to.command), false, commits)) }
        return bench
    }
}
