internal import Primitives

/// Waiting for messages that are in flight between shards.
extension ClusterNode {
    /// Waits until the messages that were committed before this call have taken effect.
    /// - Parameters:
    ///   - hops: how many generations of messages caused by messages to wait for. In a busy cluster they never end.
    ///   - pause: called between two polls; it throws to give up.
    /// - Throws: ``CallError`` if a shard has no leader that replies.
    public func awaitDelivery(hops: Int, pause: () async throws -> Void) async throws {
        var delivered: [ShardID: [ShardID: UInt64]] = [:]
        for _ in 0..<hops {
            // A poll is not atomic. Only a poll that starts after a message has arrived shows all messages that it
            // caused.
            var seen = try await streamProgress(of: Set((0..<settings.map.shardCount).map { ShardID($0) }))
            let ends = seen.mapValues(\.ends)
            if ends == delivered { return }
            while true {
                let behind = ends.flatMap { source, lasts in
                    lasts.flatMap { target, last -> [ShardID] in
                        // If a stream's end has moved back, the stream has restarted after a recovery of either shard.
                        guard let sender = seen[source], sender.ends[target] ?? 0 >= last else { return [] }
                        return seen[target]?.mark(of: source, whichSays: sender) ?? 0 < last ? [source, target] : []
                    }
                }
                if behind.isEmpty { break }
                try await pause()
                seen.merge(try await streamProgress(of: Set(behind))) { $1 }
            }
            delivered = ends
        }
    }

    private func streamProgress(of shards: Set<ShardID>) async throws -> [ShardID: StreamProgress] {
        try await withThrowingTaskGroup(of: (ShardID, StreamProgress).self) { group in
            for shard in shards {
                group.addTask {
                    guard let leader = self.leader(of: shard) else { throw CallError.notExecuted(.notConnected) }
                    var reader = ByteReader(try await self.ask(.progress(shard), of: leader))
                    guard let progress = try reader.readOptional(StreamProgress.self) else {
                        throw CallError.notExecuted(.notHere)
                    }
                    return (shard, progress)
                }
            }
            var all: [ShardID: StreamProgress] = [:]
            for try await (shard, progress) in group { all[shard] = progress }
            return all
        }
    }

    /// Like ``confirm(_:_:)``, but also waits until the received messages have taken effect.
    func confirmDelivered(_ id: ShardID, _ complete: @escaping @Sendable (StreamProgress?) -> Void) {
        guard let shard = shard(id) else { return complete(nil) }
        confirm(id) { progress in
            guard let progress else { return complete(nil) }
            shard.enter { $0.awaitHeldMessages { complete($0 ? progress : nil) } }
        }
    }

    /// Completes with a shard's stream progress once a majority has confirmed that this node leads it, as for any read.
    /// Otherwise completes with nil.
    func confirm(_ id: ShardID, _ complete: @escaping @Sendable (StreamProgress?) -> Void) {
        guard let shard = shard(id) else { return complete(nil) }
        shard.enter { shard in
            guard shard.streams(since: nil) != nil else { return complete(nil) }
            shard.input { core, _ in
                let progress = StreamProgress(of: id, core.state)
                let slot = ReplySlot.local { complete(try? $0.map { _ in progress }.get()) }
                core.answer(.reply(slot, .success(.bytes([]))))
            }
        }
    }
}
