internal import Cluster
internal import Primitives
internal import Routing

/// The committed state of every shard whose node runs.
///
/// Proof for `@unchecked Sendable`: filled synchronously on the simulator's thread.
final class ClusterSnapshot: @unchecked Sendable {
    /// What one replica held when it was looked at. Its entities are sorted by kind anew only when something was committed.
    struct Part {
        var inspection: ShardInspection
        fileprivate var registry: Shared<ClusterState>?
        fileprivate var queues: [QueueState] = []
        fileprivate var agents: [AgentState] = []
        fileprivate var conversations: [Shared<ConversationState>] = []

        init(_ inspection: ShardInspection, after known: Part?) {
            if let known, known.inspection.committedIndex == inspection.committedIndex,
                known.inspection.epoch == inspection.epoch
            {
                self = known
                self.inspection = inspection
                return
            }
            self = Part(inspection)
        }

        private init(_ inspection: ShardInspection) {
            self.inspection = inspection
            for (id, entity) in inspection.entities {
                switch id.kind {
                case .queue: if let queue = entity as? OrderCheckedQueue { queues.append(queue.state) }
                case .agent: if let agent = entity as? OrderCheckedAgent { agents.append(agent.state) }
                case .cluster: registry = (entity as? Counted<ClusterState>).map { Shared($0.state) }
                case .conversation:
                    if let one = entity as? Counted<ConversationState> { conversations.append(Shared(one.state)) }
                default: break
                }
            }
        }
    }

    let map: ShardMap
    private(set) var shards: [ShardID: ShardInspection] = [:]
    private(set) var registry: ClusterState?
    private(set) var queues: [QueueID: QueueState] = [:]
    private(set) var agents: [AgentID: AgentState] = [:]
    private(set) var conversations: [ConversationID: Shared<ConversationState>] = [:]

    /// Who was last told that it leads a shard.
    private let leader: (ShardID) -> NodeID?

    /// When each node last started, went on, or was no longer cut off.
    private let started: [NodeID: Instant]

    init(map: ShardMap, started: [NodeID: Instant], leader: @escaping (ShardID) -> NodeID?) {
        self.map = map
        self.leader = leader
        self.started = started
    }

    /// When the last of the nodes that keep an entity started.
    func start(of entity: EntityID) -> Instant {
        map.replicas(of: map.shard(of: entity)).compactMap { started[$0] }.max() ?? .zero
    }

    /// Only the newest leader speaks for a shard: what another one holds may be of the past.
    func take(_ part: Part, of node: NodeID) {
        guard leader(part.inspection.shard) == node else { return }
        shards[part.inspection.shard] = part.inspection
        if let found = part.registry { registry = found.value }
        for queue in part.queues { queues[queue.id] = queue }
        for agent in part.agents { agents[agent.id] = agent }
        for conversation in part.conversations { conversations[conversation.value.id] = conversation }
    }

    func shard(of entity: EntityID) -> ShardInspection? { shards[map.shard(of: entity)] }

    /// True when both shards run, know each other's epoch, and each has taken in all that the other has sent.
    func isSettled(_ one: EntityID, _ other: EntityID) -> Bool {
        guard let left = shard(of: one), let right = shard(of: other) else { return false }
        return knows(left, right) && knows(right, left) && hasTaken(left, from: right) && hasTaken(right, from: left)
    }

    private func hasTaken(_ one: ShardInspection, from other: ShardInspection) -> Bool {
        other.sent[one.shard] ?? 0 == one.taken[other.shard] ?? 0
    }

    /// False while one has yet to learn that the other lost what it held.
    func knows(_ one: ShardInspection, _ other: ShardInspection) -> Bool {
        one.shard == other.shard || one.epochs[other.shard].map { $0 == other.epoch } ?? true
    }

    /// Messages between shards that were sent and never acknowledged.
    var underWay: String? {
        let waiting = shards.values.filter { !$0.unsettled.isEmpty }.min { $0.shard < $1.shard }
        return waiting.map { "I5: \($0.shard) waits for ever for word from \($0.unsettled.sorted())" }
    }

    /// Where queues and agents have not counted the same of the same interactions, once all of them are over.
    var differingFigures: String? {
        let counted = queues.values.flatMap { $0.figures.halfHours.all.flatMap(\.figures.media.values) }
        let taken = agents.values.flatMap { $0.figures.halfHours.all.flatMap(\.figures.queues.counts.values) }
        let (ofQueues, ofAgents) = (counted.reduce(ContactCounts(), +), taken.reduce(ContactCounts(), +))
        let figures: [(String, KeyPath<ContactCounts, UInt64>)] = [
            ("answered", \.answered), ("handled", \.handled), ("unanswered", \.unanswered), ("declined", \.declined),
        ]
        return figures.first { ofQueues[keyPath: $0.1] != ofAgents[keyPath: $0.1] }.map { name, path in
            "figures: queues count \(ofQueues[keyPath: path]) \(name), agents \(ofAgents[keyPath: path])"
        }
    }

    /// Until when the last of the conversations rests that were refused too often.
    var latestRest: Instant? {
        queues.values.flatMap { $0.tickets.values.compactMap(\.exclusions.retryAt) }.max()
    }

    /// Where these conversations stand, and how the agents are: for the log of a run that does not end.
    func summary(of ids: [ConversationID]) -> [String] {
        var lines = ids.map { id -> String in
            guard let conversation = conversations[id]?.value else { return "\(id): unknown" }
            let queued = queues[conversation.line]?.tickets[conversation.ticket]
            return "\(conversation.ticket) in \(conversation.line), leaving \(conversation.isLeaving), "
                + "owner \(conversation.owner?.agent.key ?? "-"), queue says \(queued.map { "\($0.ticket) \($0.state)" } ?? "nothing")"
        }
        for agent in agents.values.sorted(by: { $0.id < $1.id }) {
            lines.append(
                "\(agent.id): version \(agent.settings.version), on queue \(agent.onQueue), not responding "
                    + "\(agent.notResponding), queues \(agent.settings.queues), slots \(agent.slots.map { "\($0.ticket) \($0.state)" })"
            )
        }
        for queue in queues.values.sorted(by: { $0.id < $1.id }) {
            lines.append("\(queue.id): version \(queue.settings.version), members \(queue.settings.members)")
        }
        return lines
    }
}
