internal import NodeLog
package import Primitives

/// Reading the states of evicted entities from the archive of this node or of a peer.
extension ClusterNode {
    /// Sums up the history of the replicas on this node.
    public func historyFigures() async -> HistoryFigures {
        var figures = HistoryFigures()
        for shard in shardsInOrder {
            let history: ShardHistory = await withCheckedContinuation { continuation in
                shard.enter { continuation.resume(returning: $0.history) }
            }
            figures.evicted += history.stubs.count
            figures.indexBytes += history.stubs.allocatedBytes
            figures.heldMessages += history.held.count
        }
        return figures
    }

    /// Reads an entity's committed state from this node's memory or disk alone, for invariant checks.
    /// - Parameter complete: gets nil if the entity is unknown or unreadable, or has held messages.
    package func localState(of entity: EntityID, _ complete: @escaping @Sendable ([UInt8]?) -> Void) {
        guard let shard = shard(settings.map.shard(of: entity)) else { return complete(nil) }
        shard.enter { [self] shard in
            guard shard.history.held.byTarget[entity] == nil else { return complete(nil) }
            if let value = shard.committed(entity) {
                var writer = ByteWriter()
                value.encodeState(into: &writer)
                return complete(writer.bytes)
            }
            guard let stub = shard.history.stubs[entity] else { return complete(nil) }
            fetch(stub.entry, of: shard.id, key: stub.key, from: [id], complete)
        }
    }

    func load(_ entity: EntityID, entry: UInt32, key: [UInt8], for source: ShardID) {
        guard let shard = shard(source) else { return }
        let nodes = [id] + map.replicas(of: source).filter { $0 != id }
        fetch(entry, of: source, key: key, from: nodes[...]) { state in
            shard.enter { $0.input { $0.loaded(entity, entry: entry, state, at: $1) } }
        }
    }

    /// Completes with the sealed state of an archive entry, or with no bytes if this replica cannot read it.
    func readHistory(_ entry: UInt32, of source: ShardID, _ complete: @escaping @Sendable ([UInt8]) -> Void) {
        guard entry > 0, let shard = shard(source), let snapshotStorage = world.snapshotStorage else {
            return complete([])
        }
        @Sendable func pick(from entries: [ArchivedEntry]) {
            complete(entries.first { $0.place.number == UInt64(entry) }?.content ?? [])
        }
        shard.enter { shard in
            guard let part = shard.history.part(of: entry) else { return pick(from: shard.history.currentEntries) }
            if let unwritten = shard.unwrittenPart(part) { return pick(from: unwritten.entries) }
            snapshotStorage.read { reader in
                do throws(ArchiveError) {
                    pick(from: try reader.block(after: UInt64(entry - 1), part: part, group: source.number))
                } catch {
                    complete([])
                    // Archive repair then fetches the file from another replica.
                    if case .damaged(let name) = error {
                        snapshotStorage.run { $0.quarantine(name, group: source.number) }
                    }
                }
            }
        }
    }

    /// Asks the nodes in turn until one returns bytes that the key opens.
    private func fetch(
        _ entry: UInt32, of shard: ShardID, key: [UInt8], from nodes: ArraySlice<NodeID>,
        _ complete: @escaping @Sendable ([UInt8]?) -> Void
    ) {
        guard let node = nodes.first else { return complete(nil) }
        ask(.historyEntry(shard, entry), of: node) { [weak self] answer in
            guard let self else { return }
            if case .success(let sealed) = answer, !sealed.isEmpty, let state = world.sealer.open(sealed, with: key) {
                return complete(state)
            }
            fetch(entry, of: shard, key: key, from: nodes.dropFirst(), complete)
        }
    }
}
