public import Primitives
internal import Synchronization

/// Finds the shard of an entity (docs/decisions/0078-placement-groups.md).
extension ClusterNode {
    public var directory: EntityDirectory { sharedDirectory.current }

    /// Returns nil for a queue or agent that this node has yet to locate. It knows all in its cached configuration.
    public func knownShard(of entity: EntityID) -> ShardID? {
        guard entity.kind.isPlaceable, settings.locator != nil, format >= .v25 else {
            return settings.map.shard(of: entity)
        }
        return directory[entity]
    }

    /// Returns the shards to subscribe to, or nil for all shards if an entity has none yet or cannot be located.
    public func locate(_ entities: Set<EntityID>) async -> Set<ShardID>? {
        var found: Set<ShardID> = []
        for entity in entities.sorted() {
            let isPlaced = entity.kind.isPlaceable && settings.locator != nil
            if knownShard(of: entity) == nil {
                await withCheckedContinuation { continuation in locate(entity) { _ in continuation.resume() } }
            }
            // A subscription can outlast the raise of the floor, after which an unused id may join a group.
            guard let shard = isPlaced ? directory[entity] : knownShard(of: entity) else { return nil }
            found.insert(shard)
        }
        return found
    }

    /// Adds committed placements to the directory.
    public func addToDirectory(_ entries: [(entity: EntityID, shard: ShardID)]) {
        sharedDirectory.change { for (entity, shard) in entries where $0[entity] != shard { $0[entity] = shard } }
    }

    public func markDirectoryLoaded() { sharedDirectory.change { $0.isLoaded = true } }

    /// Derives the inputs for new placements from the shard map.
    func updateDirectory() {
        sharedDirectory.change {
            let map = self.map
            // A forced recovery of the configuration alone would lose the placements of entities that still exist.
            let mayPlace = settings.locator != nil && (map.members.count == 1 || map.replicationFactor > 1)
            let isAllowed = sharedDirectory.allowsGroups.load(ordering: .sequentiallyConsistent)
            $0.groupAgents = mayPlace && isAllowed ? settings.groupAgents : 0
            $0.leaders = map.shards.map { map.preferredLeader(of: $0) }
        }
    }

    /// Records that these entities have state on a shard, in the directory and with the authority.
    func register(_ entities: [EntityID], on source: ShardID) {
        sharedDirectory.change { for entity in entities where $0[entity] == nil { $0[entity] = source } }
        settings.locator?.pin(entities, to: source, from: self) { [weak self] isDone in
            guard !isDone else { return }
            self?.shard(source)?.enter { $0.input { core, _ in core.local.registration = .failed } }
        }
    }

    /// Sends a command to an entity, on any node. `complete` is called exactly once, on any loop.
    public func submit(
        _ command: any EntityCommand, to entity: EntityID, context: CallContext = CallContext(),
        complete: @escaping @Sendable (Result<CallReply, CallError>) -> Void
    ) {
        if let shard = knownShard(of: entity) { return submit(command, to: entity, on: shard, context, complete) }
        let deadline = world.clock.now + context.timeout
        locate(entity, timeout: context.timeout) { [weak self] shard in
            guard let self, let shard else { return complete(.failure(.notExecuted(.notConnected))) }
            var context = context
            context.timeout = deadline - world.clock.now
            guard context.timeout > .zero else { return complete(.failure(.notExecuted(.expired))) }
            submit(command, to: entity, on: shard, context, complete)
        }
    }
}
