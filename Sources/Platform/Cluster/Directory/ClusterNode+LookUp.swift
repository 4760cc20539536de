internal import Primitives
internal import Synchronization

/// Asks for the shard of an entity that the directory lacks.
extension ClusterNode {
    private static let locateTimeout = TimeSpan.seconds(2)

    /// Completes with the first shard that any request returns, or with nil after all have failed.
    private final class LookUp: Sendable {
        private let remaining: Mutex<Int>
        private let complete: @Sendable (ShardID?) -> Void

        init(requests: Int, complete: @escaping @Sendable (ShardID?) -> Void) {
            remaining = Mutex(requests)
            self.complete = complete
        }

        var isOpen: Bool { remaining.withLock { $0 > 0 } }

        func receive(_ shard: ShardID?) {
            let isLast = remaining.withLock { count in
                guard count > 0 else { return false }
                count = shard == nil ? count - 1 : 0
                return count == 0
            }
            if isLast { complete(shard) }
        }
    }

    /// Completes with the shard to send to, or nil if it cannot be found. An entity without a shard does not exist, and
    /// the shard of its hash replies so.
    ///
    /// Only the authority can tell that an id is unused, but an entry of any node is final. The node that leads an
    /// entity has one, so reaching an entity does not depend on reaching the authority.
    func locate(
        _ entity: EntityID, pins: Bool = false, timeout: TimeSpan = locateTimeout,
        complete: @escaping @Sendable (ShardID?) -> Void
    ) {
        let hashed = settings.map.shard(of: entity)
        guard let locator = settings.locator else { return complete(hashed) }
        let peers = connected.filter { $0 != id }
        let lookUp = LookUp(requests: peers.count + 1, complete: complete)
        let found: @Sendable (ShardID?) -> Void = { [weak self] shard in
            guard let self, let shard, shard.number < settings.map.shardCount else { return lookUp.receive(nil) }
            if lookUp.isOpen { addToDirectory([(entity, shard)]) }
            lookUp.receive(shard)
        }
        locator.locate(entity, pins: pins, from: self, timeout: timeout) { result in
            if case .success(nil) = result { lookUp.receive(hashed) } else { found(try? result.get()) }
        }
        for peer in peers where lookUp.isOpen {
            ask(.directoryEntry(entity), of: peer) { result in
                var reader = ByteReader((try? result.get()) ?? [])
                found((try? reader.read(UInt32.self)).map { ShardID($0) })
            }
        }
    }

    /// Locates the target of a logged message. After a failure, the shard's next tick asks again.
    func locate(_ entity: EntityID, for source: ShardID) {
        locate(entity, pins: true) { [weak self] found in
            guard found != nil, let shard = self?.shard(source) else { return }
            shard.executor.loop.execute { shard.enter { $0.input { $0.takeStreamed(at: $1) } } }
        }
    }
}
