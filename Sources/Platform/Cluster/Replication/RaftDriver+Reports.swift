internal import Consensus
public import Primitives

/// Status reports for operators.
extension RaftDriver {
    /// Completes a request that arrives after the log has stopped, so that its caller does not hang.
    func refuse(_ input: ReplicatedLog.Input) {
        switch input {
        case .report(let body): body([])
        case .figures(let body): body(LogFigures())
        case .transfer(_, _, let begun): begun(false)
        default: break
        }
    }

    var configurations: [LedConfiguration] {
        var led: [LedConfiguration] = []
        for case .some(let group) in groups where group.leadingTerm != nil {
            if led.isEmpty { led.reserveCapacity(groups.count) }
            let index = group.raft.configurationIndex
            led.append(
                LedConfiguration(
                    shard: group.shard, index: index, decision: group.raft.configurationDecision,
                    isCommitted: index <= group.raft.commit, pending: group.raft.pendingConfigurations))
        }
        return led
    }

    var reports: [ShardReport] { groups.compactMap { group in group.map(report) } }

    private func report(_ group: ReplicaGroup) -> ShardReport {
        let status = group.raft.status
        return ShardReport(
            shard: group.shard, role: .init(status.role), condition: .init(status.condition), term: status.term,
            leader: status.leader.flatMap { map.node(of: $0) }, nodes: group.nodes, commit: status.commit,
            applied: status.applied, last: status.last.index, snapshot: status.snapshotIndex,
            bytes: UInt64(clamping: group.snapshots.size + group.snapshots.bytes),
            followers: status.members.compactMap { member in
                map.node(of: member.id).map {
                    ShardReport.Follower(node: $0, match: member.match, needsSnapshot: member.state == .snapshot)
                }
            })
    }
}

extension ShardReport.Role {
    init(_ role: RaftRole) {
        self =
            switch role {
            case .follower: .follower
            case .preCandidate, .candidate: .candidate
            case .leader: .leader
            }
    }
}

extension ShardReport.Condition {
    init(_ condition: ReplicaCondition) {
        self =
            switch condition {
            case .intact: .intact
            case .tailUncertain: .tailUncertain
            case .repairing: .repairing
            }
    }
}

/// A group's configuration as its leader knows it, for invariant checks.
public struct LedConfiguration: Sendable, Equatable {
    public let shard: ShardID
    /// The index of the entry that introduced it.
    public let index: UInt64
    /// The decision that it carries out.
    public let decision: UInt64
    public let isCommitted: Bool
    /// Changes that are not known to be committed.
    public let pending: Int
}
