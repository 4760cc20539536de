internal import Primitives
internal import Routing

/// Checks I5 with a deadline: between undisturbed shards, no ticket keeps waiting beside a free agent who may take it.
struct ProgressChecker {
    /// Enough for a heartbeat, a repeat and a queue's review. It is far below ``ProtocolTiming/sweep``, so the sweep
    /// cannot make up for a missing announcement.
    private static let deadline = TimeSpan.seconds(8)

    private struct Match: Hashable {
        let ticket: Ticket
        let queue: QueueID
        let agent: AgentID
    }

    private var since: [Match: Instant] = [:]

    mutating func firstViolation(
        in snapshot: ClusterSnapshot, of cluster: SimulatedCluster, clockError: TimeSpan
    ) -> String? {
        let now = cluster.world.now
        since = Dictionary(Self.matches(in: snapshot.contents).map { ($0, since[$0] ?? now) }) { first, _ in first }
        // A clock that is behind delays timers, and makes snapshots seem old.
        let latest = now + (Self.deadline + clockError * 2) * -1
        let late = since.filter { match, start in
            start < latest && cluster.lastTrouble(between: match.agent.entity, and: match.queue.entity) < latest
                && max(snapshot.start(of: match.agent.entity), snapshot.start(of: match.queue.entity)) < latest
        }
        return late.map { match, start in
            "I5: \(match.ticket) has waited in \(match.queue) beside the free agent \(match.agent) "
                + "for \((now - start).milliseconds) ms"
        }.min()
    }

    private static func matches(in contents: ClusterSnapshot.Contents) -> [Match] {
        var matches: [Match] = []
        for (id, queue) in contents.queues where queue.tickets.contains(where: { $0.value.isInLine }) {
            for member in queue.state.settings.members {
                guard let agent = contents.agents[member.agent]?.value, agent.settings.queues.contains(id) else {
                    continue
                }
                let room = agent.room
                for queued in queue.tickets.lazy.map(\.value) where queued.isInLine {
                    guard room.free(queued.media, queued.label) > 0, !queued.excludes(agent.id),
                        let skills = queued.askedOfAll, agent.settings.skills.satisfies(skills)
                    else { continue }
                    matches.append(Match(ticket: queued.ticket, queue: id, agent: agent.id))
                }
            }
        }
        return matches
    }
}
