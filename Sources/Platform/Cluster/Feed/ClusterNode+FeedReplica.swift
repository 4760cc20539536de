internal import NodeLog
internal import Primitives

/// Serving feed queries from the replicas of this node.
extension ClusterNode {
    func localFeedHeads(_ complete: @escaping @Sendable (EventPosition) -> Void) {
        let shards = shardsInOrder
        let collector = FeedHeadCollector(count: shards.count, complete: complete)
        for shard in shards {
            shard.enter { shard in
                var head = EventPosition()
                head.places[shard.id] = shard.feedHead
                collector.add(head)
            }
        }
    }

    func serve(_ query: FeedQuery, _ complete: @escaping @Sendable (FeedReply) -> Void) {
        guard let shard = shard(ShardID(query.shard)) else { return complete(.unavailable) }
        shard.enter { [world] shard in
            switch shard.lookUp(query) {
            case .reply(let reply): complete(reply)
            case .file(let part, let epoch, let index):
                // A node without a disk retains only the open part.
                guard let snapshotStorage = world.snapshotStorage else { return complete(.expired) }
                snapshotStorage.read { reader in
                    do throws(ArchiveError) {
                        let entries = try reader.block(after: index, part: part, group: query.shard)
                        complete(query.reply(epoch: epoch, entries.lazy.map { FeedRecord($0) }))
                    } catch {
                        complete(.unavailable)
                        // Archive repair then fetches the file from another replica.
                        snapshotStorage.run { [error] in $0.noteFailedRead(error, group: query.shard) }
                    }
                }
            }
        }
    }
}
