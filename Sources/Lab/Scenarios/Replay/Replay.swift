internal import Primitives
internal import Routing

/// Replays a scenario through the production entities, connected by streams that deliver at once.
///
/// Each entity decides and applies as it does on a shard; only the shards, the network and the disk are absent.
/// Customers and desktops act as the file says. Events run one at a time, and all consequences of one settle before the
/// next (routing-semantics 1).
public struct Replay {
    /// The start of the replay's time. It is on the hour, and late enough for times before the scenario's 0.
    static let origin = Instant(microseconds: 1_000_000_800_000_000)
    static let shardCount: UInt32 = 64

    let scenario: Scenario
    var now: Instant
    var result = ScenarioResult()
    var answers: Scenario.Answers
    var agenda = Agenda()
    var figures = ReplayFigures()
    /// The replay's own state of each interaction.
    var courses: [String: Course] = [:]
    /// The last reported status of each agent.
    var reportedStatuses: [AgentID: ScenarioResult.Status] = [:]
    var isReporting = false
    /// The agent of each open ticket's latest offer.
    var offeredTo: [Ticket: AgentID] = [:]
    /// The interactions that have yet to arrive, the next one last. Only that one is in the agenda.
    var arrivals: [Int] = []
    /// By interaction, the places of those that may repeat it.
    var repeats: [String: [Int]] = [:]
    /// The predictions of the offers that have not rung yet.
    var predictions: [Ticket: Prediction] = [:]
    /// Conversations that have ended and are still in memory, and their number at which the next sweep is due.
    var endedConversations: [String] = []
    /// The transfers to colleagues whose first ticket has yet to reach its queue.
    var passedOn: Set<String> = []
    private var sweepAt = 1
    private var queues: [QueueID: Cell<QueueState>] = [:]
    private(set) var agents: [AgentID: Cell<AgentState>] = [:]
    private var conversations: [String: Cell<ConversationState>] = [:]
    private var items: [String: Cell<WorkItemState>] = [:]
    private var undelivered = MessageQueue()
    private let nodes: Int
    private var timers = TimerTable<EntityID>()
    /// Separate, because these fire last in an instant, and thousands can be due at once.
    private var itemTimers = TimerTable<EntityID>()
    private var random = SeededRandom(seed: 1)

    /// Replays a scenario and returns its result.
    /// - Parameter nodes: the number of nodes over which the shards are spread. Messages within a node arrive before
    ///   those from other nodes, so this changes the order of delivery. The assignments stay the same.
    public static func play(_ scenario: Scenario, nodes: Int = 1) -> ScenarioResult {
        run(scenario, nodes: nodes).result
    }

    /// Replays a scenario, and also returns the counts of each queue by half-hour.
    package static func run(_ scenario: Scenario, nodes: Int = 1) -> (result: ScenarioResult, queues: QueueResults) {
        var counts = QueueResults()
        let keys = EntityKeys(scenario)
        var replay = Replay(keys.applied(to: scenario), nodes: nodes)
        replay.begin()
        var (lastCount, end) = (0, replay.now)
        while replay.step() {
            if replay.now >= counts.nextCollection { counts.collect(from: replay) }
            let count = replay.result.momentCount
            guard count != lastCount else { continue }
            lastCount = count
            end = replay.now
            replay.figures.settle()
        }
        counts.collect(from: replay)
        replay.result.statistics = replay.figures.statistics(of: counts.total, at: end)
        keys.restoreNames(in: &replay.result)
        return (replay.result, counts)
    }

    private init(_ scenario: Scenario, nodes: Int) {
        self.nodes = max(1, nodes)
        self.scenario = scenario
        answers = scenario.answers
        now = Self.origin
    }

    // MARK: one event after the other

    /// Carries out the next event and settles what follows; false when nothing is left to happen.
    private mutating func step() -> Bool {
        let next = Instant.earlier(agenda.next?.at, .earlier(timers.earliest, itemTimers.earliest)) ?? .distantFuture
        guard next < scenario.until.map(time) ?? .distantFuture else { return false }
        now = max(now, next)
        // An agent's timer ends work, so it fires first. A queue's timer fires after everything else in the instant.
        if let agent = dueTimer(of: .agent) {
            give(.agent(AgentID(agent.key), .due))
        } else if let action = agenda.removeFirst(at: now) {
            carryOut(action)
        } else if let queue = dueTimer(of: .queue) {
            give(.queue(QueueID(queue.key), .due))
        } else if let item = itemTimers.due(at: now, limit: 1).first {
            give(item: item.key, .due)
        }
        settle()
        if endedConversations.count >= sweepAt { dropEndedConversations() }
        return true
    }

    /// Frees the ended conversations that no agent holds any more. A later command to one has no effect.
    private mutating func dropEndedConversations() {
        endedConversations = exchange(&endedConversations, with: []).filter { id in
            guard let state = conversations[id]?.state else { return false }
            let isHeld = state.segments.contains { segment in
                agents[segment.agent]?.state.slots.contains { $0.ticket.conversation == state.id } ?? false
            }
            if isHeld || !state.participants.isEmpty { return true }
            conversations[id] = nil
            courses[id] = nil
            return false
        }
        sweepAt = 2 * endedConversations.count + 1
    }

    private func dueTimer(of kind: EntityKind) -> EntityID? {
        guard let earliest = timers.earliest, earliest <= now else { return nil }
        return timers.due(at: now, limit: .max).first { $0.kind == kind }
    }

    /// Delivers all messages and closes the bid windows, until nothing more follows.
    mutating func settle() {
        while true {
            while let batch = undelivered.next() { for message in batch { give(message) } }
            guard let agent = dueTimer(of: .agent) else { return }
            give(.agent(AgentID(agent.key), .due))
        }
    }

    // MARK: entities

    /// A command in flight to an entity. It is indirect, because it is large and often passed around.
    indirect enum Message: Sendable {
        case queue(QueueID, QueueCommand)
        case agent(AgentID, AgentCommand)
        case conversation(ConversationID, ConversationCommand)
        case item(String, WorkItemCommand)

        var agent: AgentID? { if case .agent(let agent, _) = self { agent } else { nil } }
        var isOffer: Bool { if case .agent(_, .reserve) = self { true } else { false } }
        var offer: OfferedWork? { if case .agent(_, .reserve(let work)) = self { work } else { nil } }
    }

    /// The undelivered messages, in order.
    private struct MessageQueue: Sendable {
        private var within: [Message] = []
        private var between: [Message] = []
        /// The queues' offers, and their later messages to the same agent. Queues that learn of a change at the same
        /// time offer in no defined order, so these are delivered last, highest rank first.
        private var offers: [(sender: EntityID, message: Message)] = []
        /// The conversations of a disconnected agent continue one after the other.
        private var losses: [Message] = []

        mutating func send(_ message: Message, by sender: EntityID, isWithin: Bool) {
            if case .conversation(_, .agentLost) = message { return losses.append(message) }
            let isBehind = offers.contains { $0.sender == sender && $0.message.agent == message.agent }
            if message.isOffer || isBehind {
                offers.append((sender, message))
            } else if isWithin {
                within.append(message)
            } else {
                between.append(message)
            }
        }

        /// Returns the next messages to deliver, or nil if there are none.
        mutating func next() -> [Message]? {
            var batch: [Message] = []
            if within.isEmpty { swap(&batch, &between) } else { swap(&batch, &within) }
            if !batch.isEmpty { return batch }
            let next = nextOffer() ?? (losses.isEmpty ? nil : losses.removeFirst())
            return next.map { [$0] }
        }

        /// Chooses among each queue's first message: one that is not an offer, or else the offer of the highest rank.
        private mutating func nextOffer() -> Message? {
            guard offers.count > 1 else { return offers.popLast()?.message }
            var senders: Set<EntityID> = []
            let heads = offers.indices.filter { senders.insert(offers[$0].sender).inserted }
            let next = heads.min { left, right in
                guard let right = offers[right].message.offer else { return false }
                guard let left = offers[left].message.offer else { return true }
                return (left.rank, left.ticket) < (right.rank, right.ticket)
            }
            return next.map { offers.remove(at: $0).message }
        }
    }

    private func node(of entity: EntityID) -> Int {
        nodes == 1 ? 0 : Int(entity.shard(of: Self.shardCount).number) % nodes
    }

    /// A class, so that an entity is neither moved nor copied for each command. No replay is ever copied.
    final class Cell<E: Entity> {
        var state: E
        var soft = E.freshSoft()
        /// The entity's due time in the timer table.
        var due: Instant?
        let entity: EntityID

        init(_ key: String) {
            state = E(key: key)
            entity = EntityID(E.kind, key)
        }
    }

    private static func cell<ID, E>(_ id: ID, named key: String, in cells: inout [ID: Cell<E>]) -> Cell<E> {
        if let cell = cells[id] { return cell }
        let cell = Cell<E>(key)
        cells[id] = cell
        return cell
    }

    func agent(_ id: AgentID) -> AgentState? { agents[id]?.state }
    func queue(_ id: QueueID) -> QueueState? { queues[id]?.state }
    func conversation(_ id: String) -> ConversationState? { conversations[id]?.state ?? items[id]?.state.conversation }

    private mutating func give(_ message: Message) {
        switch message {
        case .queue(let id, .enqueue(var entry)) where !passedOn.isEmpty:
            // The conversation cannot know that it had an agent before the replay created it.
            if passedOn.remove(entry.ticket.conversation.key) != nil { entry.isPassedOn = true }
            _ = give(id, .enqueue(entry))
        case .queue(let id, let command): _ = give(id, command)
        case .agent(let id, let command): _ = give(id, command)
        case .conversation(let id, let command): _ = give(id.key, command)
        case .item(let id, let command): give(item: id, command)
        }
    }

    mutating func give(_ id: QueueID, _ command: QueueCommand) -> QueueReply {
        let cell = Self.cell(id, named: id.key, in: &queues)
        var context = context
        let decision = cell.state.decideInPlace(command, soft: &cell.soft, in: &context)
        send(decision.outgoing, from: cell.entity, after: context)
        for event in decision.events { observe(event, in: id) }
        Self.arm(cell, in: &timers)
        return decision.reply
    }

    @discardableResult mutating func give(_ id: AgentID, _ command: AgentCommand) -> AgentReply {
        let cell = Self.cell(id, named: id.key, in: &agents)
        let decision = decide(command, cell)
        for (index, event) in decision.events.enumerated() {
            apply(event, index, of: decision, to: &cell.state)
            observe(event, of: cell.state)
        }
        Self.arm(cell, in: &timers)
        return decision.reply
    }

    mutating func give(_ id: String, _ command: ConversationCommand) -> ConversationReply {
        if items[id] != nil {
            guard case .conversation(let reply) = give(item: id, .conversation(command)) else { return .unknown }
            return reply
        }
        let cell = Self.cell(id, named: id, in: &conversations)
        let decision = decide(command, cell)
        for (index, event) in decision.events.enumerated() {
            apply(event, index, of: decision, to: &cell.state)
            observe(event, of: cell.state)
        }
        return decision.reply
    }

    /// Creates the entity of an arriving interaction.
    mutating func create(_ work: NewConversation, as interaction: Scenario.Interaction) {
        guard interaction.hasPlan,
            let plan = try? WorkPlan(at: now, sla: interaction.sla, escalations: interaction.escalations)
        else { return give(.conversation(ConversationID(interaction.id), .create(work))) }
        let item = NewWorkItem(
            work: work, details: WorkItemDetails(worktype: "replay", closedStatus: "Closed"),
            status: WorkItemStatus("Open", category: .open), plan: plan, by: "replay")
        give(item: interaction.id, .create(item))
    }

    @discardableResult private mutating func give(item id: String, _ command: WorkItemCommand) -> WorkItemReply {
        let cell = Self.cell(id, named: id, in: &items)
        let breach = cell.state.item?.progress.breachedAt
        let decision = decide(command, cell)
        for (index, event) in decision.events.enumerated() {
            apply(event, index, of: decision, to: &cell.state)
            if case .conversation(let inner) = event { observe(inner, of: cell.state.conversation) }
        }
        if cell.state.item?.progress.breachedAt != breach { result.breaches.append(.init(clock, id)) }
        Self.arm(cell, in: &itemTimers)
        return decision.reply
    }

    private var context: DecisionContext {
        DecisionContext(now: now, random: random, shardCount: Self.shardCount, hasInstantDelivery: true)
    }

    /// Decides without applying the events, so that the caller can observe the state after each.
    private mutating func decide<E: Entity>(_ command: E.Command, _ cell: Cell<E>) -> Decision<E> {
        var context = context
        let decision = cell.state.borrowAndDecide(command, soft: &cell.soft, in: &context)
        send(decision.outgoing, from: cell.entity, after: context)
        return decision
    }

    private mutating func send(_ messages: [Outgoing], from sender: EntityID, after context: DecisionContext) {
        random = context.random
        for outgoing in messages {
            guard let message = Message(outgoing) else { continue }
            undelivered.send(message, by: sender, isWithin: node(of: outgoing.target) == node(of: sender))
        }
    }

    private func apply<E: Entity>(_ event: E.Event, _ index: Int, of decision: Decision<E>, to state: inout E) {
        if index == decision.events.count - 1, let after = decision.after {
            state = after
        } else {
            state.apply(event, at: now)
        }
    }

    private static func arm<E>(_ cell: Cell<E>, in timers: inout TimerTable<EntityID>) {
        let due = cell.state.nextDueInPlace(soft: &cell.soft)
        guard due != cell.due else { return }
        cell.due = due
        if let due, due < .distantFuture {
            timers.set(cell.entity, due: due)
        } else {
            timers.clear(cell.entity)
        }
    }
}

/// Reading a value from a class copies it, with all its references, whereas a mutating method borrows it. That is why
/// these methods are `mutating`; neither changes the state.
extension Entity {
    @inline(never) fileprivate mutating func borrowAndDecide(
        _ command: Command, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<Self> {
        decide(command, soft: &soft, in: &context)
    }

    @inline(never) fileprivate mutating func nextDueInPlace(soft: inout Soft) -> Instant? { nextDue(soft: soft) }
}

extension Replay.Message {
    /// Takes a soft message as a value and decodes the others, as a shard would.
    fileprivate init?(_ outgoing: Outgoing) {
        switch outgoing.target.kind {
        case .queue:
            guard let command = outgoing.command as? QueueCommand ?? (try? QueueCommand(decoding: outgoing.payload))
            else { return nil }
            self = .queue(QueueID(outgoing.target.key), command)
        case .agent:
            guard let command = outgoing.command as? AgentCommand ?? (try? AgentCommand(decoding: outgoing.payload))
            else { return nil }
            self = .agent(AgentID(outgoing.target.key), command)
        case .workItem where outgoing.method == WorkItemCommand.method:
            guard let command = try? WorkItemCommand(decoding: outgoing.payload) else { return nil }
            self = .item(outgoing.target.key, command)
        case .conversation, .workItem:
            guard let command = try? ConversationCommand(decoding: outgoing.payload) else { return nil }
            self = .conversation(ConversationID(outgoing.target.key), command)
        default: return nil
        }
    }
}
