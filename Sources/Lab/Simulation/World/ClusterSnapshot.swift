internal import Cluster
internal import Primitives
internal import Routing

/// The committed state of every shard whose node runs.
final class ClusterSnapshot {
    /// A replica's state at one inspection. Its entities are grouped by kind again only after a commit.
    final class Part: Sendable {
        let inspection: ShardInspection
        let leader: NodeID
        fileprivate let entities: Entities

        init(_ inspection: ShardInspection, of leader: NodeID, after known: Part?) {
            self.inspection = inspection
            self.leader = leader
            if let known, known.inspection.committedIndex == inspection.committedIndex,
                known.inspection.epoch == inspection.epoch
            {
                entities = known.entities
            } else {
                entities = Entities(inspection)
            }
        }

        /// Whether both have the same queues, agents, conversations and messages between shards.
        fileprivate func isLike(_ other: Part) -> Bool {
            (entities === other.entities || entities.routeNothing && other.entities.routeNothing)
                && inspection.epoch == other.inspection.epoch && inspection.epochs == other.inspection.epochs
                && inspection.sent == other.inspection.sent && inspection.taken == other.inspection.taken
        }
    }

    /// A queue with its tickets laid out.
    final class Queue: Sendable {
        let state: QueueState
        let tickets: [Shared<QueuedTicket>]

        init(_ state: QueueState) {
            self.state = state
            tickets = state.tickets.values.map { Shared($0) }
        }
    }

    fileprivate final class Entities: Sendable {
        let registry: Shared<ClusterState>?
        let queues: [Queue]
        let agents: [Shared<AgentState>]
        /// Those that have not ended.
        let ongoing: [ConversationID: Shared<ConversationState>]
        /// There is no queue, agent or conversation among them.
        let routeNothing: Bool

        init(_ inspection: ShardInspection) {
            var registry: Shared<ClusterState>?
            var queues: [Queue] = []
            var agents: [Shared<AgentState>] = []
            var ongoing: [ConversationID: Shared<ConversationState>] = [:]
            var hasConversations = false
            for (id, entity) in inspection.entities {
                switch id.kind {
                case .queue: if let queue = entity as? OrderCheckedQueue { queues.append(Queue(queue.state)) }
                case .agent: if let agent = entity as? OrderCheckedAgent { agents.append(Shared(agent.state)) }
                case .cluster: registry = (entity as? Counted<ClusterState>).map { Shared($0.state) }
                case .conversation:
                    hasConversations = true
                    if let one = entity as? Counted<ConversationState>, one.state.ended == nil {
                        ongoing[one.state.id] = Shared(one.state)
                    }
                case .workItem:
                    hasConversations = true
                    if let one = (entity as? Counted<WorkItemState>)?.state.conversation, one.ended == nil {
                        ongoing[one.id] = Shared(one)
                    }
                default: break
                }
            }
            self.registry = registry
            self.queues = queues
            self.agents = agents
            self.ongoing = ongoing
            routeNothing = queues.isEmpty && agents.isEmpty && !hasConversations
        }
    }

    /// The routing entities of all shards. Snapshots share this value as long as all their parts are alike.
    final class Contents {
        let queues: [QueueID: Queue]
        let agents: [AgentID: Shared<AgentState>]
        /// The conversations that have not ended.
        let ongoing: [Shared<ConversationState>]
        /// The ``InvariantChecker/unparked`` of the last check that passed on this value; nil before there was one.
        var soundWith: Set<ConversationID>?

        fileprivate init(_ parts: [Part?]) {
            var queues: [QueueID: Queue] = [:]
            var agents: [AgentID: Shared<AgentState>] = [:]
            var ongoing: [Shared<ConversationState>] = []
            for case let part? in parts where !part.entities.routeNothing {
                for queue in part.entities.queues { queues[queue.state.id] = queue }
                for agent in part.entities.agents { agents[agent.value.id] = agent }
                ongoing += part.entities.ongoing.values
            }
            self.queues = queues
            self.agents = agents
            self.ongoing = ongoing
        }
    }

    let map: ShardMap
    private let directories: [EntityDirectory]
    /// By the number of the group.
    private let parts: [Part?]
    let contents: Contents

    /// When each node last started, resumed, was reconnected, or got its disk back.
    private let started: [NodeID: Instant]
    private let world: SimulatedWorld

    init(
        _ parts: [Part?], map: ShardMap, directories: [EntityDirectory], started: [NodeID: Instant],
        world: SimulatedWorld, after last: ClusterSnapshot?
    ) {
        self.parts = parts
        self.map = map
        self.directories = directories
        self.started = started
        self.world = world
        contents = last.flatMap { $0.isLike(parts) ? $0.contents : nil } ?? Contents(parts)
    }

    private func isLike(_ others: [Part?]) -> Bool {
        parts.elementsEqual(others) { one, other in
            guard let one, let other else { return one == nil && other == nil }
            return one === other || one.isLike(other)
        }
    }

    /// Sorted copies, for infrequent use.
    var queues: [QueueState] { contents.queues.values.map { $0.state }.sorted { $0.id < $1.id } }
    var agents: [AgentState] { contents.agents.values.map { $0.value }.sorted { $0.id < $1.id } }

    func conversation(_ id: ConversationID) -> Shared<ConversationState>? {
        guard let part = shard(of: id.entity) else { return nil }
        if let ongoing = part.entities.ongoing[id] { return ongoing }
        if let key = part.inspection.evictionKey(of: id.entity) {
            var reader = ByteReader(world.plaintexts[key] ?? [])
            if id.isTypedWorkItem {
                return try? Shared(WorkItemState(key: id.key, decodingState: &reader).conversation)
            }
            return try? Shared(ConversationState(key: id.key, decodingState: &reader))
        }
        if id.isTypedWorkItem { return workItem(id).map { Shared($0.conversation) } }
        return (part.inspection.entities[id.entity] as? Counted<ConversationState>).map { Shared($0.state) }
    }

    /// Returns a work item that is in memory.
    func workItem(_ id: ConversationID) -> WorkItemState? {
        (shard(of: id.entity)?.inspection.entities[id.entity] as? Counted<WorkItemState>)?.state
    }

    /// The groups that had no leader to inspect.
    var unseen: [Int] { parts.indices.filter { parts[$0] == nil } }
    var registry: ClusterState? { parts.lazy.compactMap { $0?.entities.registry }.first?.value }
    /// The shards that wait for an acknowledgement, in order.
    var unsettled: [ShardInspection] { parts.compactMap { $0?.inspection }.filter { !$0.unsettled.isEmpty } }

    /// Returns the latest start among the nodes that host an entity.
    func start(of entity: EntityID) -> Instant {
        map.replicas(of: directories.shard(of: entity, in: map)).compactMap { started[$0] }.max() ?? .zero
    }

    func shard(of entity: EntityID) -> Part? { parts[Int(directories.shard(of: entity, in: map).number)] }

    /// Describes a queue or agent that has state on a shard other than its own.
    var misplaced: String? {
        for case let part? in parts {
            let entities =
                part.entities.queues.map { $0.state.id.entity } + part.entities.agents.map { $0.value.id.entity }
            if let entity = entities.filter({ shard(of: $0) !== part }).min() {
                return "placement: \(entity) has state on shard \(part.inspection.shard), which is not its shard"
            }
        }
        return nil
    }

    /// True when both shards run, know each other's epoch, and each has applied all that the other has sent.
    func isSettled(_ one: EntityID, _ other: EntityID) -> Bool {
        guard let left = shard(of: one), let right = shard(of: other) else { return false }
        // A message may be on a detour through its sender's own stream.
        if left.inspection.waitingTargets.contains(other) || right.inspection.waitingTargets.contains(one) {
            return false
        }
        return knows(left, right) && knows(right, left) && hasTaken(left, from: right) && hasTaken(right, from: left)
    }

    private func hasTaken(_ one: Part, from other: Part) -> Bool {
        other.inspection.sent[one.inspection.shard] ?? 0 == one.inspection.taken[other.inspection.shard] ?? 0
    }

    /// False until `one` has learnt that `other` lost its state.
    func knows(_ one: Part, _ other: Part) -> Bool {
        one === other || one.inspection.epochs[other.inspection.shard].map { $0 == other.inspection.epoch } ?? true
    }

    /// Messages between shards that were sent and never acknowledged.
    var underWay: String? {
        unsettled.first.map { "I5: \($0.shard) waits for ever for word from \($0.unsettled.sorted())" }
    }

    /// Describes a difference between the queues' and the agents' counts of the same interactions, once all have ended.
    func differingFigures(_ tally: AnswerTally) -> String? {
        let counted = queues.flatMap { $0.figures.halfHours.all.flatMap(\.figures.media.values) }
        let taken = agents.flatMap { $0.figures.halfHours.all.flatMap(\.figures.queues.counts.values) }
        let (ofQueues, ofAgents) = (counted.reduce(ContactCounts(), +), taken.reduce(ContactCounts(), +))
        let figures: [(String, KeyPath<ContactCounts, UInt64>)] = [
            ("handled", \.handled), ("unanswered", \.unanswered), ("declined", \.declined),
        ]
        guard ofQueues.answered + tally.ofAgentsOnly == ofAgents.answered else {
            return "figures: queues count \(ofQueues.answered) answered, agents \(ofAgents.answered), of which "
                + "\(tally.ofAgentsOnly) were left without a reply or taken over from a colleague"
        }
        return figures.first { ofQueues[keyPath: $0.1] != ofAgents[keyPath: $0.1] }.map { name, path in
            "figures: queues count \(ofQueues[keyPath: path]) \(name), agents \(ofAgents[keyPath: path])"
        }
    }

    /// An empty queue that has not counted exactly one exit for each entry. Format 23 does not count every exit.
    var unbalancedQueue: String? {
        for queue in queues where queue.tickets.values.isEmpty && !queue.hasAwaitedReplies {
            let sum = queue.figures.halfHours.all.flatMap(\.figures.media.values).reduce(ContactCounts(), +)
            guard sum.offered != sum.leftQueue else { continue }
            return "figures: \(queue.id) counts \(sum.offered) offered, but \(sum.leftQueue) left the queue"
        }
        return nil
    }

    /// The latest end of a rest, among the conversations that were refused too often.
    var latestRest: Instant? {
        queues.flatMap { $0.tickets.values.compactMap(\.exclusions.retryAt) }.max()
    }

    /// Returns the latest alert deadline among the offers made before `time`.
    func latestAlert(before time: Instant) -> Instant? {
        queues.flatMap(\.tickets.values).compactMap { queued -> Instant? in
            guard case .alerting(let attempt, let until) = queued.state, attempt.offered < time else { return nil }
            return until
        }.max()
    }

    /// Describes these conversations and the agents, for the trace of a run that does not end.
    func summary(of ids: [ConversationID]) -> [String] {
        var lines = ids.map { id -> String in
            guard let conversation = self.conversation(id)?.value else { return "\(id): unknown" }
            let queued = contents.queues[conversation.currentQueue]?.state.tickets[conversation.ticket]
            return "\(conversation.ticket) in \(conversation.currentQueue), leaving \(conversation.isLeaving), "
                + "owner \(conversation.owner?.agent.key ?? "-"), queue says \(queued.map { "\($0.ticket) \($0.state)" } ?? "nothing")"
        }
        for agent in agents {
            lines.append(
                "\(agent.id): version \(agent.settings.version), on queue \(agent.onQueue), not responding "
                    + "\(agent.notResponding), queues \(agent.settings.queues), slots \(agent.slots.map { "\($0.ticket) \($0.state)" })"
            )
        }
        for queue in queues {
            lines.append("\(queue.id): version \(queue.settings.version), members \(queue.settings.members)")
        }
        return lines
    }
}
