internal import Primitives
internal import Synchronization

/// Delays placement groups until every id that was used below format 25 is pinned to the shard of its hash.
///
/// An unconfigured queue can have tickets there, or on their way there. Each shard pins its own entities and the targets
/// of its outboxes, once its log has format 25. A message can leave an outbox during that round, for a shard that has
/// already replied. It has arrived by the end of the round, so a second round finds its target.
extension ClusterNode {
    /// Call it when no unpinned id can exist: the cluster was founded at format 25, or has a group already.
    public func allowGroups() {
        if !sharedDirectory.allowsGroups.exchange(true, ordering: .sequentiallyConsistent) { updateDirectory() }
    }

    /// Call at every tick.
    func pinEarlierIDs() {
        guard settings.locator != nil, format >= .v25, !sharedDirectory.allowsGroups.load(ordering: .relaxed),
            let step = sharedDirectory.nextPinningStep.withLock({ $0.take() })
        else { return }
        pinEarlierIDs(from: step)
    }

    private func pinEarlierIDs(from step: UInt32) {
        guard step < 2 * settings.map.shardCount else { return allowGroups() }
        let shard = ShardID(step % settings.map.shardCount)
        ask(.pinUsedIDs(shard), of: leader(of: shard) ?? id) { [weak self] reply in
            guard let self else { return }
            guard (try? reply.get()) == Self.flag(true) else {
                return sharedDirectory.nextPinningStep.withLock { $0 = step }
            }
            world.loops[0].execute { self.pinEarlierIDs(from: step + 1) }
        }
    }

    /// Completes with false after a failure, or unless this node leads the shard at format 25.
    func pinUsedIDs(of id: ShardID, _ complete: @escaping @Sendable (Bool) -> Void) {
        confirm(id) { [self] progress in
            guard progress != nil, let shard = shard(id) else { return complete(false) }
            shard.enter { [self] shard in
                guard let used = shard.usedIDs else { return complete(false) }
                pin(used, complete)
            }
        }
    }

    private func pin(_ used: [ShardID: [EntityID]], _ complete: @escaping @Sendable (Bool) -> Void) {
        guard let locator = settings.locator, let shard = used.keys.min() else { return complete(true) }
        locator.pin(used[shard] ?? [], to: shard, from: self) { [weak self] isDone in
            guard let self, isDone else { return complete(false) }
            pin(used.filter { $0.key != shard }, complete)
        }
    }
}
