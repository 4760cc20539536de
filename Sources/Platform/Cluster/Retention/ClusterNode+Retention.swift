internal import NodeLog
internal import Primitives
internal import Synchronization

extension ClusterNode {
    private struct HeldDataTooLarge: Error, CustomStringConvertible {
        let shard: ShardID

        var description: String {
            "shard \(shard) has over \(PreservedEntries.byteLimit >> 20) MiB under legal holds, so it keeps all journeys"
        }
    }

    private struct FloorTooLow: Error, CustomStringConvertible {
        let description = "expired journeys are kept until the version floor is raised to 3"
    }

    /// Waiting for each shard would wake two threads each time, and querying all at once could block their loops.
    private static let shardsPerQuery = 16

    /// Deletes expired data in the shards that this node leads. Calls must not overlap.
    /// - Parameter permit: reads the holds; it is called only if something has expired.
    public func expireData(after periods: RetentionPeriods, permit: () async throws -> RetentionPermit) async throws {
        let due: [(Shard, term: UInt64)] = await queryShards { $0.wantsPermit(for: periods, at: $1) ? $0.term : nil }
        if !due.isEmpty { try await expireData(in: due, permit: permit) }
        guard format == .v24 else { return }
        if await !queryShards({ $0.isExpiryBlocked(at: $1) ? true : nil }).isEmpty { throw FloorTooLow() }
    }

    /// Returns the results that are not nil, in the order of the shards.
    private func queryShards<Value: Sendable>(
        _ body: @escaping @Sendable (ShardCore, Instant) -> Value?
    ) async -> [(Shard, Value)] {
        let shards = shardsInOrder
        var results: [(Shard, Value)] = []
        for start in stride(from: 0, to: shards.count, by: Self.shardsPerQuery) {
            results += await Self.query(shards[start...].prefix(Self.shardsPerQuery), body)
        }
        return results
    }

    private static func query<Value: Sendable>(
        _ shards: ArraySlice<Shard>, _ body: @escaping @Sendable (ShardCore, Instant) -> Value?
    ) async -> [(Shard, Value)] {
        await withCheckedContinuation { continuation in
            let collected = Mutex((results: [(Shard, Value)](), missing: shards.count))
            let add: @Sendable (Shard, Value?) -> Void = { shard, value in
                let all = collected.withLock { state -> [(Shard, Value)]? in
                    if let value { state.results.append((shard, value)) }
                    state.missing -= 1
                    return state.missing == 0 ? state.results : nil
                }
                if let all { continuation.resume(returning: all.sorted { $0.0.id < $1.0.id }) }
            }
            for shard in shards { shard.enter { add($0, $0.result(of: body)) } }
        }
    }

    private func expireData(in due: [(Shard, term: UInt64)], permit: () async throws -> RetentionPermit) async throws {
        let first = try await permit()
        var expiries: [(Shard, ShardCore.ArchiveExpiry)] = []
        for (shard, term) in due {
            guard let expiry = await shard.query({ $0.expire(under: first, in: term, at: $1) }) else { continue }
            expiries.append((shard, expiry))
        }
        var failure: (any Error)?
        for (shard, expiry) in expiries {
            do {
                for entity in expiry.held.sorted() { try await preserve(entity, for: expiry, in: shard) }
                let latest = try await permit()
                _ = await shard.query { $0.complete(expiry, under: latest, at: $1) }
            } catch {
                failure = error
            }
        }
        if let failure { throw failure }
    }

    private func preserve(_ entity: EntityID, for expiry: ShardCore.ArchiveExpiry, in shard: Shard) async throws {
        var place = ArchivePlace.end
        while true {
            let page = try await archivedByLeader(ArchivePage.limit, of: entity, before: place)
            guard let last = page.last else { return }
            guard await shard.query({ $0.preserve(page, of: entity, for: expiry, at: $1) }) == true else {
                throw HeldDataTooLarge(shard: shard.id)
            }
            place = last.place
        }
    }

    /// Earlier releases delete expired files without logging it, so their snapshots can name parts that are gone.
    func findStoredParts(among parts: Range<UInt64>, of id: ShardID) {
        guard !parts.isEmpty, let shard = shard(id) else { return }
        world.snapshotStorage?.run { files in
            guard let names = try? files.archive.names(group: id.number) else { return }
            let first = names.filter { $0.parts.overlaps(parts) }.map(\.first).min() ?? parts.upperBound
            shard.enter { entered in
                entered.input { core, _ in
                    core.firstStoredPart = first
                    core.dropExpiredParts()
                }
            }
        }
    }

    /// Counts the evicted entities in this node's replicas that a permit would delete.
    public func expiredCount(under permit: RetentionPermit) async -> Int {
        var count = 0
        for shard in shardsInOrder {
            count += await shard.query { core, _ in core.expiredEntities(under: permit, limit: .max).count } ?? 0
        }
        return count
    }

    /// Sums up the data of the replicas on this node.
    public func storageFigures() async -> StorageFigures {
        var figures = StorageFigures()
        for shard in shardsInOrder {
            figures = await shard.query { [figures] core, _ in figures.adding(core) } ?? figures
        }
        return figures
    }
}

extension Shard {
    /// Passes one input to the core and returns its result, or nil before the shard is open.
    fileprivate func result<Value>(of body: (ShardCore, Instant) -> Value?) -> Value? {
        var value: Value?
        input { value = body($0, $1) }
        return value
    }

    fileprivate nonisolated func query<Value: Sendable>(
        _ body: @escaping @Sendable (ShardCore, Instant) -> Value?
    ) async -> Value? {
        await withCheckedContinuation { continuation in
            enter { continuation.resume(returning: $0.result(of: body)) }
        }
    }
}
