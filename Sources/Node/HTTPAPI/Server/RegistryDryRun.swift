package import Cluster
package import Primitives

/// Runs a command on a copy of the registry, so that a plan and its refusals come from the code that would carry it
/// out.
package enum RegistryDryRun {
    /// Returns the steps that a command would start, or the remaining steps of the operation that it would resume.
    /// - Parameters:
    ///   - command: one that begins an operation.
    ///   - now: the time of the copy's decision.
    ///   - read: queries the real registry. It is given only read commands.
    /// - Returns: a plan, or a refusal.
    package static func plan(
        _ command: ClusterCommand, at now: Instant, read: (ClusterCommand) async throws -> ClusterReply
    ) async throws -> ClusterReply {
        guard case .operations(let all) = try await read(.operations),
            case .map(let map?) = try await read(.map(since: 0))
        else { return .refused(.notFounded) }
        var copy = ClusterState(key: ClusterState.key)
        copy.apply(.founded(map), at: now)
        for summary in all.reversed() where summary.state == .running {
            guard case .operation(let operation) = try await read(.operation(summary.number)) else { continue }
            copy.apply(.began(operation), at: now)
        }
        var soft = ClusterState.freshSoft()
        var context = DecisionContext(now: now, random: SeededRandom(seed: 0), shardCount: map.shardCount)
        let decision = copy.decide(command, soft: &soft, in: &context)
        for case .began(let operation) in decision.events { return .plan(operation.steps) }
        guard case .operation(let known) = decision.reply else { return decision.reply }
        return .plan(known.steps.filter { $0.state == .waiting || $0.state == .running })
    }
}
