package import Primitives

extension RegistryTurn {
    /// Returns the audit entry for the command that this turn has decided, or nil if it changed nothing.
    /// - Parameter old: the state before the turn.
    func auditEntry(of command: ClusterCommand, reply: ClusterReply, since old: ClusterState) -> ClusterAuditEntry? {
        // A leader transfer is also carried out if the node was preferred already.
        let isTransfer = if case .prefer = command { reply == .done } else { false }
        func entry(
            _ kind: String, _ id: String, _ action: String, by node: NodeID? = nil,
            _ fields: (ClusterState) -> [Notice.Pair]
        ) -> ClusterAuditEntry? {
            guard !events.isEmpty || isTransfer else { return nil }
            return ClusterAuditEntry(
                author: node.map { $0.asAuthor }, kind: kind, id: id,
                action: action, before: fields(old), after: fields(state) + events.flatMap(\.auditFields))
        }
        func member(_ node: NodeID, _ action: String, by author: NodeID? = nil) -> ClusterAuditEntry? {
            entry("node", node.name, action, by: author) { $0.fields(of: node) }
        }
        switch command {
        case .attributed(let command, let author):
            var attributed = auditEntry(of: command, reply: reply, since: old)
            attributed?.author = author
            return attributed
        case .record(let given): return given
        case .join(let node, _, _): return member(node, "joined", by: node)
        case .announce(let node, _): return member(node, "updated", by: node)
        case .drain(let node): return member(node, "drainStarted")
        case .replace(let node): return member(node, "replacementStarted")
        case .undrain(let node): return member(node, "undrained")
        case .remove(let node): return member(node, "removed")
        case .admit(let token): return entry("joinToken", token.id, "created") { $0.fields(ofToken: token.id) }
        case .revoke(let id): return entry("joinToken", id, "revoked") { $0.fields(ofToken: id) }
        case .move(let shard, _, _): return entry("shard", "\(shard.number)", "moveStarted") { $0.fields(of: shard) }
        case .prefer(let shard, _): return entry("shard", "\(shard.number)", "leaderChosen") { $0.fields(of: shard) }
        case .raise:
            return entry("cluster", "cluster", "floorRaised") { [.init("floor", .number(Double($0.map?.floor ?? 0)))] }
        case .rebalance:
            return entry("cluster", "cluster", "rebalanceStarted") {
                [.init("replicationFactor", .number(Double($0.map?.replicationFactor ?? 0)))]
            }
        case .cancel:
            guard case .operation(let operation) = reply else { return nil }
            return entry("operation", operation.id, "cancelled") { state in
                state.operations.filter { $0.number == operation.number }.map { .init("state", .text("\($0.state)")) }
            }
        case .found, .reached, .due, .map, .tokens, .operations, .operation: return nil
        }
    }
}

extension NodeID {
    /// The author of a change that this node makes by itself.
    var asAuthor: ChangeAuthor { ChangeAuthor(subject: "node:\(name)", node: name) }
}

extension ClusterEvent {
    fileprivate var auditFields: [Notice.Pair] {
        switch self {
        case .joined(_, _, let token): return [.init("joinToken", .text(token))]
        case .began(let operation):
            let size: Notice.Pair =
                operation.kind == .move
                ? .init("movingTo", .list(operation.steps.flatMap(\.to).map(\.name)))
                : .init("moves", .number(Double(operation.steps.count)))
            return [.init("operation", .text(operation.id)), size]
        default: return []
        }
    }
}

extension ClusterState {
    fileprivate func fields(of node: NodeID) -> [Notice.Pair] {
        guard let member = map?.member(node) else { return [] }
        return [
            .init("address", .text(member.profile.address)), .init("zone", .text(member.zone)),
            .init("highestFloor", .number(Double(member.profile.formats.newest))),
            .init("draining", .flag(member.isDraining)),
        ]
    }

    fileprivate func fields(of shard: ShardID) -> [Notice.Pair] {
        guard let replicas = map?.replicas(of: shard).map(\.name), let first = replicas.first else { return [] }
        return [.init("replicas", .list(replicas.sorted())), .init("preferredLeader", .text(first))]
    }

    /// Leaves out the digest, which is all that the registry asks of a joining node.
    fileprivate func fields(ofToken id: String) -> [Notice.Pair] {
        guard let token = tokens.first(where: { $0.id == id }) else { return [] }
        return [.init("expiresAt", .time(token.expires))] + (token.node.map { [.init("node", .text($0.name))] } ?? [])
    }
}

extension ClusterCommand {
    /// Returns this command with its author, if it is a change and every node of `map` can decode the result.
    /// - Parameter format: the sender's, which can be ahead of its map.
    package func attributed(to author: ChangeAuthor, in map: ShardMap, at format: FormatVersion) -> ClusterCommand {
        // The request that turns the audit on is its first entry.
        let enablesAudit =
            if case .raise(let floor) = self {
                floor >= FormatVersion.v24.floor && map.members.allSatisfy { $0.profile.formats.contains(floor) }
            } else { false }
        return !isRead && (format >= .v24 || enablesAudit) ? .attributed(self, author) : self
    }
}
