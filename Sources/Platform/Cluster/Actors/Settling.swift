internal import Primitives
internal import Synchronization

/// Tracks the messages that were in flight between shards at one moment, until all have arrived.
final class Settling: Sendable {
    private struct State {
        var number: UInt64 = 0
        /// The end of each shard's outgoing streams at the first check.
        var ends: [ShardID: [ShardID: UInt64]] = [:]
    }

    private let state = Mutex(State())

    /// - Parameter shards: the replicas whose shard has no other leader. Only a leader knows what is unreadable.
    /// - Parameter complete: receives whether all messages have arrived that were in flight at the first check with
    ///   this number. It is called once, on any loop.
    func look(at shards: [Shard], _ number: UInt64, _ complete: @escaping @Sendable (Bool) -> Void) {
        state.withLock { if $0.number != number { $0 = State(number: number) } }
        look(at: shards[...], complete)
    }

    private func look(at shards: ArraySlice<Shard>, _ complete: @escaping @Sendable (Bool) -> Void) {
        guard let shard = shards.first else { return complete(true) }
        shard.enter { [self] shard in
            let earlier = state.withLock { $0.ends[shard.id] }
            let streams = shard.streams(since: earlier)
            // A message on a detour has yet to enter the stream whose end must cover it.
            if let streams, earlier == nil, !shard.hasCommittedDetours {
                state.withLock { $0.ends[shard.id] = streams.ends }
            }
            guard streams?.haveArrived ?? true else {
                // Visit the other shards anyway, so that they record their stream ends now.
                return look(at: shards.dropFirst()) { _ in complete(false) }
            }
            shard.awaitHeldMessages { [self] areDelivered in
                if areDelivered { look(at: shards.dropFirst(), complete) } else { complete(false) }
            }
        }
    }
}
