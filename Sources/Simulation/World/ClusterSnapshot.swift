internal import Cluster
internal import Primitives
internal import Routing

/// The committed state of every shard whose node runs.
final class ClusterSnapshot {
    /// What one replica held when it was looked at. Its entities are sorted by kind anew only when something was committed.
    final class Part: Sendable {
        let inspection: ShardInspection
        let leader: NodeID
        fileprivate let entities: Entities

        init(_ inspection: ShardInspection, of leader: NodeID, after known: Part?) {
            (self.inspection, self.leader) = (inspection, leader)
            if let known, known.inspection.committedIndex == inspection.committedIndex,
                known.inspection.epoch == inspection.epoch
            {
                entities = known.entities
            } else {
                entities = Entities(inspection)
            }
        }
    }

    fileprivate struct Entities {
        var registry: Shared<ClusterState>?
        var queues: [QueueState] = []
        var agents: [AgentState] = []
        var conversations: [Shared<ConversationState>] = []

        init(_ inspection: ShardInspection) {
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
    /// By the number of the group.
    private let parts: [Part?]
    private(set) var queues: [QueueID: QueueState] = [:]
    private(set) var agents: [AgentID: AgentState] = [:]
    private(set) var conversations: [ConversationID: Shared<ConversationState>] = [:]

    /// When each node last started, went on, or was no longer cut off.
    private let started: [NodeID: Instant]

    init(_ parts: [Part?], map: ShardMap, started: [NodeID: Instant]) {
        (self.parts, self.map, self.started) = (parts, map, started)
        conversations.reserveCapacity(parts.reduce(0) { $0 + ($1?.entities.conversations.count ?? 0) })
        for case let part? in parts {
            for queue in part.entities.queues { queues[queue.id] = queue }
            for agent in part.entities.agents { agents[agent.id] = agent }
            for conversation in part.entities.conversations { conversations[conversation.value.id] = conversation }
        }
    }

    var registry: ClusterState? { parts.lazy.compactMap { $0?.entities.registry }.first?.value }
    /// The shards that wait for an acknowledgement, in order.
    var unsettled: [ShardInspection] { parts.compactMap { $0?.inspection }.filter { !$0.unsettled.isEmpty } }

    /// When the last of the nodes that keep an entity started.
    func start(of entity: EntityID) -> Instant {
        map.replicas(of: map.shard(of: entity)).compactMap { started[$0] }.max() ?? .zero
    }

    func shard(of entity: EntityID) -> ShardInspection? { parts[Int(map.shard(of: entity).number)]?.inspection }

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
        unsettled.first.map { "I5: \($0.shard) waits for ever for word from \($0.unsettled.sorted())" }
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
