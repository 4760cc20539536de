internal import Primitives

/// Waiting for what is on the way between shards.
extension ClusterNode {
    /// Waits until the messages that were committed before this call have had their effect.
    /// - Parameters:
    ///   - hops: how far messages that are caused by messages are followed; a busy cluster never runs out of them.
    ///   - pause: called between two looks; it throws to give up.
    /// - Throws: ``CallError`` when a shard has no leader that answers.
    public func awaitDelivery(hops: Int, pause: () async throws -> Void) async throws {
        var delivered: [ShardID: [ShardID: UInt64]] = [:]
        for _ in 0..<hops {
            // A look is not of one moment: only one that begins after an arrival shows all that this has caused.
            var seen = try await streamProgress(of: Set((0..<settings.map.shardCount).map { ShardID($0) }))
            let ends = seen.mapValues(\.ends)
            if ends == delivered { return }
            while true {
                let behind = ends.flatMap { source, lasts in
                    lasts.flatMap { target, last -> [ShardID] in
                        // A stream that ends earlier than it did has begun anew, after a recovery of either end.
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

    /// Tells how far a shard is once a majority has confirmed that it is led here, as for any read; else nil.
    func confirm(_ id: ShardID, _ give: @escaping @Sendable (StreamProgress?) -> Void) {
        guard let shard = shard(id) else { return give(nil) }
        shard.enter { shard in
            guard shard.streams(since: nil) != nil else { return give(nil) }
            shard.input { core, _ in
                let progress = StreamProgress(of: id, core.state)
                let slot = ReplySlot.local { give(try? $0.map { _ in progress }.get()) }
                core.answer(.reply(slot, .success(.bytes([]))))
            }
        }
    }
}
