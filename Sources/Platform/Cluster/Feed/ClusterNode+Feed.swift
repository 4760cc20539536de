public import Primitives
internal import Synchronization

/// Reading the event feed of the whole cluster through this node.
extension ClusterNode {
    /// The position before the oldest retained event.
    public var feedStart: FeedPosition {
        let cluster = StableHash.combine(StableHash.of(settings.cluster), settings.map.founding)
        return FeedPosition(cluster: UInt32(truncatingIfNeeded: cluster), started: world.entityClock.now)
    }

    /// Returns the end of each shard's feed, at the cost of one query to each node. An unreachable shard is absent.
    /// - Parameter maximumAge: the previous result is reused if it is younger than this.
    public func feedHeads(maximumAge: TimeSpan = .zero) async -> EventPosition {
        await withCheckedContinuation { continuation in
            feedHeads(maximumAge: maximumAge) { continuation.resume(returning: $0) }
        }
    }

    package func feedHeads(maximumAge: TimeSpan, _ complete: @escaping @Sendable (EventPosition) -> Void) {
        let now = world.clock.now
        let cached = cachedFeedHeads.withLock { cache -> EventPosition? in
            if let cache, cache.time <= now, now - cache.time < maximumAge { return cache.heads }
            // Other readers use the previous result while this one refreshes it.
            cache?.time = now
            return nil
        }
        if let cached { return complete(cached) }
        let nodes = map.nodes
        let collector = FeedHeadCollector(count: nodes.count) { [self] heads in
            cachedFeedHeads.withLock { $0 = (heads, world.clock.now) }
            complete(heads)
        }
        for node in nodes {
            ask(.feedHeads, of: node) { collector.add((try? EventPosition(decoding: $0.get())) ?? EventPosition()) }
        }
    }

    /// Reads up to `limit` events that pass the filter. Only shards with unread records are queried.
    /// - Parameter heads: from ``feedHeads(maximumAge:)``. Later events that this node has seen are read, too.
    public func readFeed(
        after position: FeedPosition, heads: EventPosition, limit: Int,
        where includes: @escaping @Sendable (Notice) -> Bool
    ) async throws(FeedError) -> FeedPage {
        try await withCheckedContinuation { continuation in
            readFeed(after: position, heads: heads, limit: limit, where: includes) {
                continuation.resume(returning: $0)
            }
        }.get()
    }

    package func readFeed(
        after position: FeedPosition, heads: EventPosition, limit: Int,
        where includes: @escaping @Sendable (Notice) -> Bool,
        _ complete: @escaping @Sendable (Result<FeedPage, FeedError>) -> Void
    ) {
        guard position.cluster == feedStart.cluster else { return complete(.failure(.otherCluster)) }
        var newest = events.position(of: nil)
        newest.advance(to: heads)
        let pager = FeedPager(after: position, upTo: newest, limit: limit, includes: includes) { [self] in
            feedReplicas(of: $0)
        }
        let unreachable = settings.map.groups.filter { heads.places[$0] == nil }
        run(pager) { result in
            guard case .success(var page) = result else { return complete(result) }
            page.unavailable.formUnion(unreachable)
            complete(.success(page))
        }
    }

    private func run(_ pager: FeedPager, _ complete: @escaping @Sendable (Result<FeedPage, FeedError>) -> Void) {
        var pager = pager
        guard let (query, node) = pager.nextQuery() else { return complete(.success(pager.page)) }
        ask(.feed(query), of: node) { [self, pager] answer in
            // A local reply can be synchronous. A new job bounds the stack and lets the loop's shards run in between.
            world.loops[Int(query.shard) % world.loops.count].execute { [self] in
                var pager = pager
                do throws(FeedError) { try pager.receive(try? FeedReply(decoding: answer.get()), from: node) } catch {
                    return complete(.failure(error))
                }
                run(pager, complete)
            }
        }
    }

    /// Reads the next records of one shard's feed. The last batch may be empty: it marks how far the read went.
    /// - Parameter entities: if given, batches without an event of one of them are left out.
    /// - Returns: nil if no replica can continue from `place`, or the next record is older than `oldest`.
    public func feedBatches(
        of shard: ShardID, after place: EventPosition.Place, about entities: Set<EntityID>?, notBefore oldest: Instant
    ) async -> [EventBatch]? {
        let query = FeedQuery(shard: shard.number, start: .after(epoch: place.epoch, index: place.index), limit: 512)
        for node in feedReplicas(of: shard) {
            let reply = try? FeedReply(decoding: await ask(.feed(query), of: node))
            guard case .records(let epoch, let records, let through) = reply, through > place.index else { continue }
            if records.isEmpty { return [EventBatch(shard: shard, epoch: epoch, index: through, notices: [])] }
            guard records[0].time >= oldest else { return nil }
            let batches = records.map { ShardEvents.RetainedBatch(index: $0.index, notices: $0.notices) }
            return try? batches.decoded(of: shard, epoch: epoch, about: entities)
        }
        return nil
    }

    /// Returns the hosts of a shard: this node, then the leader, then the rest. Any of them has only committed events.
    private func feedReplicas(of shard: ShardID) -> [NodeID] {
        let map = map
        guard map.has(shard) else { return [] }
        let leader = leader(of: shard)
        let others = map.nodes.filter { $0 != id && $0 != leader && map.hosts($0, shard) }
        return (map.hosts(id, shard) && leader != id ? [id] : []) + [leader].compactMap(\.self) + others
    }
}
