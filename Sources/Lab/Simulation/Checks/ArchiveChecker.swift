internal import Cluster
internal import NodeLog
internal import Primitives

/// Reads the whole archive of some entities from every replica, once faults are over.
///
/// Proof for `@unchecked Sendable`: used on the simulator's one thread.
final class ArchiveChecker: @unchecked Sendable {
    /// Checks the archived entries of one entity.
    struct Judge: Sendable {
        let entity: EntityID
        let trouble: @Sendable ([ArchivedEntry]) -> String?
    }

    private let cluster: SimulatedCluster
    private var open = 0
    private var finding: String?

    private init(_ cluster: SimulatedCluster) { self.cluster = cluster }

    /// Repeats the check until every replica has all entries, or the time is up.
    static func firstViolation(in cluster: SimulatedCluster, by judges: [Judge], within timeout: TimeSpan) -> String? {
        let world = cluster.world
        let end = world.now + timeout
        while true {
            let checker = ArchiveChecker(cluster)
            for judge in judges { checker.ask(judge) }
            world.run(until: world.now + .seconds(5)) { checker.open == 0 }
            if checker.open == 0, checker.finding == nil { return nil }
            guard world.now < end else { return checker.finding ?? "archive: nobody answers" }
            world.run(until: world.now + .seconds(5)) { false }
        }
    }

    private func ask(_ judge: Judge) {
        for node in cluster.alive {
            let keepers = node.map.replicas(of: node.settings.map.shard(of: judge.entity))
            guard keepers.contains(node.id) else { continue }
            open += 1
            node.archivedHere(judge.entity) { [self] entries in
                open -= 1
                let trouble = entries.map { judge.trouble($0) } ?? "a part is missing"
                if let trouble { finding = "archive: \(trouble) of \(judge.entity) at \(node.id)" }
            }
        }
    }
}
