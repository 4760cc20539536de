internal import Primitives
internal import Synchronization

/// What was on the way between shards at a moment, until all of it has arrived.
final class Settling: Sendable {
    private struct State {
        var number: UInt64 = 0
        /// Where the streams of each shard ended when it was first looked at.
        var ends: [ShardID: [ShardID: UInt64]] = [:]
    }

    private let state = Mutex(State())

    /// - Parameter give: told whether all has arrived that was on the way when this number was first asked about; called once,
    ///   on any loop.
    func look(at shards: [Shard], _ number: UInt64, _ give: @escaping @Sendable (Bool) -> Void) {
        state.withLock { if $0.number != number { $0 = State(number: number) } }
        look(at: shards[...], give)
    }

    private func look(at shards: ArraySlice<Shard>, _ give: @escaping @Sendable (Bool) -> Void) {
        guard let shard = shards.first else { return give(true) }
        shard.enter { [self] shard in
            let earlier = state.withLock { $0.ends[shard.id] }
            let streams = shard.streams(since: earlier)
            if let streams, earlier == nil { state.withLock { $0.ends[shard.id] = streams.ends } }
            guard streams?.haveArrived ?? true else {
                // The others are to begin now, too.
                return look(at: shards.dropFirst()) { _ in give(false) }
            }
            look(at: shards.dropFirst(), give)
        }
    }
}
