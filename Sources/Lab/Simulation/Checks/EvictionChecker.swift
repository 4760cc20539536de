internal import Cluster
internal import Primitives
internal import Routing

/// Checks that every replica can read every entity that can be evicted, on disk or not, as its logged events left it.
///
/// Proof for `@unchecked Sendable`: used on the simulator's one thread.
final class EvictionChecker: @unchecked Sendable {
    private var unanswered = 0
    private var finding: String?

    /// Repeats the check until it passes, since replicas may still be catching up or repairing files.
    static func firstViolation(in cluster: SimulatedCluster, within timeout: TimeSpan) -> String? {
        let world = cluster.world
        let end = world.now + timeout
        while true {
            let checker = EvictionChecker()
            for shard in cluster.map.shards {
                do {
                    try checker.check(ConversationState.self, of: shard, in: cluster)
                    try checker.check(WorkItemState.self, of: shard, in: cluster)
                    try checker.check(CustomerState.self, of: shard, in: cluster)
                    try checker.check(IdentifierState.self, of: shard, in: cluster)
                    try checker.check(ThreadState.self, of: shard, in: cluster)
                } catch { return "history: shard \(shard): \(error)" }
            }
            world.run(until: world.now + .seconds(5)) { checker.unanswered == 0 }
            if checker.unanswered == 0, checker.finding == nil { return nil }
            guard world.now < end else { return checker.finding ?? "history: a replica does not answer" }
            world.run(until: world.now + .seconds(15)) { false }
        }
    }

    private func check<E: Entity>(_ type: E.Type, of shard: ShardID, in cluster: SimulatedCluster) throws(WireError) {
        let replicas = cluster.alive.filter { $0.map.replicas(of: shard).contains($0.id) }
        for (id, entity) in try Self.replay(type, cluster.ledger.records(of: shard)) {
            var writer = ByteWriter()
            entity.encodeState(into: &writer)
            for node in replicas {
                unanswered += 1
                node.localState(of: id) { [self, expected = entity.isGone ? nil : writer.bytes] state in
                    unanswered -= 1
                    guard state != expected else { return }
                    let problem = state == nil ? "is unavailable" : "differs from its events"
                    finding = "history: \(id.key) \(problem) on \(node.id)"
                }
            }
        }
    }

    /// Applies the events of one kind as a shard that never evicts would.
    private static func replay<E: Entity>(
        _ type: E.Type, _ records: [[UInt8]]
    ) throws(WireError) -> [(key: EntityID, value: E)] {
        var states: [EntityID: E] = [:]
        for record in records {
            for change in try LoggedEntities.changes(inRecord: record) where change.entity.kind == E.kind {
                var reader = ByteReader(change.events)
                for event in try reader.readList(E.Event.self) {
                    states[change.entity, default: E(key: change.entity.key)].apply(event, at: change.time)
                }
            }
        }
        return states.sorted { $0.key < $1.key }
    }
}
