internal import NodeLog
package import Primitives

/// Reading the states of evicted entities from the archive of this node or of a peer.
extension ClusterNode {
    /// Sums up the history of the replicas on this node.
    public func historyFigures() async -> HistoryFigures {
        var figures = HistoryFigures()
        for shard in shardsInOrder {
            let (history, unreadable): (ShardHistory, Int) = await withCheckedContinuation { continuation in
                shard.enter { continuation.resume(returning: ($0.history, $0.unreadable.count)) }
            }
            figures.evicted += history.stubs.endedCount
            figures.idle += history.stubs.idleCount
            figures.idleBytes += history.idle.estimatedBytes(partBytes: settings.history.partBytes)
            figures.indexBytes += history.stubs.allocatedBytes
            figures.heldMessages += history.held.count
            figures.unreadable += unreadable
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
            fetch(stub.location, of: shard.id, from: [id], complete)
        }
    }

    func load(_ entity: EntityID, at location: Stub.Location, for source: ShardID) {
        guard let shard = shard(source) else { return }
        let nodes = [id] + map.replicas(of: source).filter { $0 != id }
        fetch(location, of: source, from: nodes[...]) { state in
            shard.enter { $0.input { $0.loaded(entity, from: location, state, at: $1) } }
        }
    }

    /// Completes with the sealed state of an archive entry, or with no bytes if this replica cannot read it.
    func readHistory(
        _ entry: UInt32, isIdle: Bool, of source: ShardID, _ complete: @escaping @Sendable ([UInt8]) -> Void
    ) {
        guard entry > 0, let shard = shard(source), let snapshotStorage = world.snapshotStorage else {
            return complete([])
        }
        @Sendable func pick(from entries: [ArchivedEntry]) {
            complete(entries.first { $0.place.number == UInt64(entry) }?.content ?? [])
        }
        shard.enter { shard in
            let archive = isIdle ? shard.history.idle : shard.history.ended
            guard let part = archive.part(of: entry, in: isIdle ? .idle : .history) else {
                return pick(from: archive.currentEntries)
            }
            if let unwritten = shard.unwrittenPart(part) { return pick(from: unwritten.entries) }
            snapshotStorage.read { reader in
                let number = UInt64(entry)
                do throws(ArchiveError) {
                    let block = try reader.block(after: number - 1, part: part, group: source.number)
                    // A rebuilt part can have gaps.
                    if block.first?.place.number == number { return pick(from: block) }
                } catch {
                    // Archive repair then fetches the file from another replica.
                    if case .damaged(let name) = error {
                        snapshotStorage.run { $0.quarantine(name, group: source.number) }
                    }
                }
                // A file has thousands of states, and no replica may have a whole copy.
                pick(from: (try? reader.salvage(number...number, part: part, group: source.number)) ?? [])
            }
        }
    }

    /// Asks the nodes in turn until one returns bytes that the key opens.
    private func fetch(
        _ location: Stub.Location, of shard: ShardID, from nodes: ArraySlice<NodeID>,
        _ complete: @escaping @Sendable ([UInt8]?) -> Void
    ) {
        guard let node = nodes.first else { return complete(nil) }
        ask(.historyEntry(shard, location.entry, isIdle: location.isIdle), of: node) { [weak self] answer in
            guard let self else { return }
            if case .success(let sealed) = answer, !sealed.isEmpty,
                let state = world.sealer.open(sealed, with: location.key)
            {
                return complete(state)
            }
            fetch(location, of: shard, from: nodes.dropFirst(), complete)
        }
    }
}
