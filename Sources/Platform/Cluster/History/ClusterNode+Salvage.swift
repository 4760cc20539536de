internal import NodeLog
internal import Primitives

/// Rebuilding a part with entities' states that no replica has whole, so that it does not block a snapshot transfer.
///
/// The new part has every entry that any replica can read. A gap hides nothing, because the entity's stub remains and
/// reports it as unreadable. Journeys and the feed have no such record, so their parts are given up instead.
extension ClusterNode {
    /// Completes with false if the part cannot be rebuilt now.
    func rebuild(_ part: UInt64, of shard: Shard, _ complete: @escaping @Sendable (Bool) -> Void) {
        guard format >= .v25, let storage = world.snapshotStorage else { return complete(false) }
        if [.entities, .feed].contains(ArchiveSeries(part: part)) {
            return survivingHosts(of: shard.id) { [self] in giveUp(part, of: shard, hosts: $0[...], complete) }
        }
        shard.enter { [self] shard in
            let (source, history) = (shard.id, shard.history)
            guard
                let numbers = history.idle.entries(of: part, in: .idle) ?? history.ended.entries(of: part, in: .history)
            else { return complete(false) }
            survivingHosts(of: source) { [self] nodes in
                collect(.salvage(source, part: part, entries: numbers), from: nodes[...]) { entries in
                    guard let entries else { return complete(false) }
                    storage.run {
                        complete($0.store(ArchivePart(number: part, entries: entries), group: source.number))
                    }
                }
            }
        }
    }

    /// Completes with the entries that this node can read, or with nil if its disk fails.
    func salvage(
        _ numbers: ClosedRange<UInt64>, part: UInt64, of source: ShardID,
        _ complete: @escaping @Sendable ([ArchivedEntry]?) -> Void
    ) {
        guard let shard = shard(source), let storage = world.snapshotStorage else { return complete(nil) }
        let bytes = settings.history.partBytes
        shard.enter { shard in
            if let unwritten = shard.unwrittenPart(part) { return complete(unwritten.entries) }
            storage.read { complete(try? $0.salvage(numbers, upTo: bytes, part: part, group: source.number)) }
        }
    }

    /// A stopped node may have a whole copy, so it is left out only while it is being replaced.
    private func survivingHosts(of shard: ShardID, _ complete: @escaping @Sendable ([NodeID]) -> Void) {
        let map = map
        let hosts = map.nodes.filter { map.hosts($0, shard) }
        let absent = Set(hosts).subtracting(connected)
        guard !absent.isEmpty else { return complete(hosts) }
        ask(ClusterCommand.operations) { result in
            guard case .success(.operations(let all)) = result else { return complete(hosts) }
            let lost = absent.intersection(
                all.filter { $0.kind == .replace && $0.state == .running }.compactMap(\.node))
            complete(hosts.filter { !lost.contains($0) })
        }
    }

    /// Completes with the union of the nodes' entries, or with nil if one does not reply.
    private func collect(
        _ request: NodeRequest, from nodes: ArraySlice<NodeID>, after found: [ArchivedEntry] = [],
        _ complete: @escaping @Sendable ([ArchivedEntry]?) -> Void
    ) {
        guard let node = nodes.first else { return complete(found.distinct) }
        ask(request, of: node) { [weak self] reply in
            guard let entries = (try? reply.get()).flatMap(Self.entries) else { return complete(nil) }
            self?.collect(request, from: nodes.dropFirst(), after: found + entries, complete)
        }
    }
}
