internal import Cluster
internal import Primitives
internal import Routing

/// Checks that every replica can read every conversation, evicted or not, in the state that its logged events produce.
///
/// Proof for `@unchecked Sendable`: used on the simulator's one thread.
final class EvictionChecker: @unchecked Sendable {
    private var unanswered = 0
    private var finding: String?

    /// Repeats the check until it passes, since replicas may still be catching up or repairing files.
    static func firstViolation(in cluster: SimulatedCluster, within patience: Span) -> String? {
        let world = cluster.world
        let end = world.now + patience
        while true {
            let checker = EvictionChecker()
            for shard in cluster.map.shards {
                do { try checker.check(shard, in: cluster) } catch { return "history: shard \(shard): \(error)" }
            }
            world.run(until: world.now + .seconds(5)) { checker.unanswered == 0 }
            if checker.unanswered == 0, checker.finding == nil { return nil }
            guard world.now < end else { return checker.finding ?? "history: a replica does not answer" }
            world.run(until: world.now + .seconds(15)) { false }
        }
    }

    private func check(_ shard: ShardID, in cluster: SimulatedCluster) throws(WireError) {
        let replicas = cluster.alive.filter { $0.map.replicas(of: shard).contains($0.id) }
        for conversation in try Self.replay(cluster.ledger.records(of: shard)) {
            var writer = ByteWriter()
            conversation.encodeState(into: &writer)
            for node in replicas {
                unanswered += 1
                node.localState(of: conversation.id.entity) { [self, expected = writer.bytes] state in
                    unanswered -= 1
                    guard state != expected else { return }
                    let problem = state == nil ? "is unavailable" : "differs from its events"
                    finding = "history: \(conversation.id) \(problem) on \(node.id)"
                }
            }
        }
    }

    /// Applies the events of conversations as a shard that never evicts would.
    private static func replay(_ records: [[UInt8]]) throws(WireError) -> [ConversationState] {
        var states: [String: ConversationState] = [:]
        for record in records {
            for change in try LoggedEntities.changes(inRecord: record) where change.entity.kind == .conversation {
                var reader = ByteReader(change.events)
                let key = change.entity.key
                for event in try reader.readList(ConversationEvent.self) {
                    states[key, default: ConversationState(key: key)].apply(event, at: change.time)
                }
            }
        }
        return states.values.sorted { $0.id < $1.id }
    }
}
