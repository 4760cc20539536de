public import Primitives

/// Finds the shard of an entity (docs/decisions/0078-placement-groups.md).
extension ClusterNode {
    private static let locateTimeout = TimeSpan.seconds(2)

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
            if knownShard(of: entity) == nil {
                await withCheckedContinuation { continuation in locate(entity) { _ in continuation.resume() } }
            }
            guard let shard = knownShard(of: entity) else { return nil }
            found.insert(shard)
        }
        return found
    }

    /// Adds committed placements to the directory.
    public func addToDirectory(_ entries: [(entity: EntityID, shard: ShardID)]) {
        sharedDirectory.change { for (entity, shard) in entries where $0[entity] != shard { $0[entity] = shard } }
    }

    public func markDirectoryLoaded() { sharedDirectory.change { $0.isLoaded = true } }

    /// Derives the inputs for new placements from a shard map.
    func updateDirectory(from map: ShardMap) {
        // A forced recovery of the configuration alone would lose the placements of entities that still exist.
        let mayPlace = settings.locator != nil && (map.members.count == 1 || map.replicationFactor > 1)
        sharedDirectory.change {
            $0.groupAgents = mayPlace ? settings.groupAgents : 0
            $0.leaders = map.shards.map { map.preferredLeader(of: $0) }
        }
    }

    /// Completes with the shard to send to, or nil if the locator fails. An entity without a shard does not exist, and
    /// the shard of its hash replies so.
    func locate(
        _ entity: EntityID, pins: Bool = false, timeout: TimeSpan = locateTimeout,
        complete: @escaping @Sendable (ShardID?) -> Void
    ) {
        let hashed = settings.map.shard(of: entity)
        guard let locator = settings.locator else { return complete(hashed) }
        locator.locate(entity, pins: pins, from: self, timeout: timeout) { [weak self] result in
            guard let self, case .success(let shard) = result else { return complete(nil) }
            guard let shard else { return complete(hashed) }
            guard shard.number < settings.map.shardCount else { return complete(nil) }
            addToDirectory([(entity, shard)])
            complete(shard)
        }
    }

    /// Locates the target of a logged message. After a failure, the shard's next tick asks again.
    func locate(_ entity: EntityID, for source: ShardID) {
        locate(entity, pins: true) { [weak self] found in
            guard found != nil, let shard = self?.shard(source) else { return }
            shard.executor.loop.execute { shard.enter { $0.input { $0.takeStreamed(at: $1) } } }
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
