import Primitives
import Routing
import Testing

/// One work item with real queues and agents. Messages keep their order between each pair of entities.
struct WorkItemWorld {
    static let id = ConversationID("w-" + String(repeating: "0", count: 26))

    private struct Cell<E: Entity> {
        var state: E
        var soft = E.freshSoft()
        var due: Instant { state.nextDue(soft: soft) ?? .distantFuture }

        mutating func decide(_ bytes: [UInt8], at now: Instant) throws -> [Outgoing] {
            var context = DecisionContext(now: now, random: SeededRandom(seed: 1), shardCount: 64)
            let decision = state.decide(try E.Command(decoding: bytes), soft: &soft, in: &context)
            for event in decision.events { state.apply(event, at: now) }
            return decision.outgoing
        }
    }

    private(set) var item = Bench<WorkItemState>(id.key)
    /// The `workitem.*` events so far.
    private(set) var notices: [Notice] = []
    private(set) var history: [Archived] = []
    private(set) var lastReply = WorkItemReply.paused
    private var queues: [String: Cell<QueueState>] = [:]
    private var agents: [String: Cell<AgentState>] = [:]
    private var inFlight: [(sender: String, message: Outgoing)] = []

    /// Alerts last 20 seconds. Only `sales` has members, and they start off queue.
    init() throws {
        for name in ["sales", "support"] {
            queues[name] = Cell(state: QueueState(key: name))
            let offers = OfferRules(alert: [.workitem: .seconds(20)], afterContactWork: .none)
            let members = name == "sales" ? [Membership(ann), Membership(ben)] : []
            try send(QueueCommand.configure(QueueSettings(version: 1, offers: offers, members: members)), to: name)
        }
        for name in ["ann", "ben"] {
            agents[name] = Cell(state: AgentState(key: name))
            try send(AgentCommand.configure(AgentSettings(version: 1, queues: [sales])), to: name)
        }
        // This agent does not exist, and so refuses all work.
        agents["nobody"] = Cell(state: AgentState(key: "nobody"))
    }

    var tickets: [QueuedTicket] { queues.values.flatMap { $0.state.tickets.values } }
    var slotCount: Int { agents.values.reduce(0) { $0 + $1.state.slots.count } }

    var counts: ContactCounts {
        let periods = queues.values.flatMap { $0.state.figures.halfHours.all }
        return periods.flatMap(\.figures.media.values).reduce(ContactCounts(), +)
    }

    mutating func give(_ command: WorkItemCommand) { lastReply = decide(command) }

    mutating func send(_ command: some EntityCommand, to key: String) throws { try deliver(.logged(command, to: key)) }

    /// Answers the offer that rings, if there is one.
    mutating func answer(accepting: Bool) throws {
        guard let queued = tickets.first, case .alerting(let attempt, _) = queued.state else { return }
        let queue = item.state.conversation.currentQueue
        let offer = OfferID(queue: queue, ticket: queued.ticket, attempt: attempt.number, nonce: attempt.nonce)
        let answer: QueueCommand = accepting ? .acceptOffer(offer, attempt.agent) : .declineOffer(offer, attempt.agent)
        try send(answer, to: queue.key)
    }

    /// Replaces everything with a new centre that has the item from a backup.
    mutating func restore() throws {
        let old = self
        self = try WorkItemWorld()
        (item.now, notices) = (old.item.now, old.notices)
        give(.conversation(.restore(old.item.state.stateBytes)))
    }

    /// Fires the timers of this period in order. Messages stay in flight unless `delivering`.
    mutating func run(for length: TimeSpan, delivering: Bool = true) throws {
        let end = item.now + length
        for name in ["ann", "ben"] { try send(AgentCommand.here(session: 1), to: name) }
        for _ in 0..<10_000 {
            while delivering, !inFlight.isEmpty { try deliver(inFlight.removeFirst().message) }
            var timers = [(item.state.nextDue(soft: item.soft) ?? .distantFuture, Self.id.key)]
            timers += queues.map { ($1.due, $0) }
            timers += agents.map { ($1.due, $0) }
            guard let (time, key) = timers.min(by: <), time <= end else { return item.now = max(item.now, end) }
            item.now = max(item.now, time)
            if key == Self.id.key {
                let before = item.state
                _ = decide(.due)
                try #require(item.state != before, "a timer changed nothing")
            } else if queues[key] != nil {
                try send(QueueState.dueCommand, to: key)
            } else {
                try send(AgentState.dueCommand, to: key)
            }
        }
        Issue.record("the timers never stop")
    }

    /// Delivers the oldest message between a random pair of entities.
    mutating func deliverOne(_ random: inout SeededRandom) throws {
        guard !inFlight.isEmpty else { return }
        let chosen = inFlight[Int(random.pick(0...Int64(inFlight.count - 1)))]
        let index = inFlight.firstIndex { $0.sender == chosen.sender && $0.message.target == chosen.message.target }
        try deliver(inFlight.remove(at: index ?? 0).message)
    }

    private mutating func decide(_ command: WorkItemCommand) -> WorkItemReply {
        let said = item.give(command)
        notices += said.notices.filter { $0.name.hasPrefix("workitem.") }
        history += said.archived
        inFlight += said.outgoing.map { (Self.id.key, $0) }
        return said.reply
    }

    private mutating func deliver(_ message: Outgoing) throws {
        item.wait(.microseconds(1))
        let (key, bytes, now) = (message.target.key, message.payload, item.now)
        var sent: [Outgoing]?
        switch message.target.kind {
        case .queue: sent = try queues[key]?.decide(bytes, at: now)
        case .agent: sent = try agents[key]?.decide(bytes, at: now)
        case .workItem where message.method == WorkItemCommand.method: _ = decide(try WorkItemCommand(decoding: bytes))
        case .workItem: _ = decide(.conversation(try ConversationCommand(decoding: bytes)))
        default: break
        }
        inFlight += (sent ?? []).map { (key, $0) }
    }
}
