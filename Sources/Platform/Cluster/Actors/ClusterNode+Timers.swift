extension ClusterNode {
    /// Runs `body`, which moves ``NodeWorld/entityClock``, while no entity timer fires on this node. Calls are still
    /// served.
    ///
    /// Before it returns or throws, the shards that this node leads have fired the timers that became due.
    public func withTimersPaused(_ body: () async throws -> Void) async rethrows {
        await inEachShard { $0.pauseTimers() }
        do { try await body() } catch {
            await inEachShard { $0.resumeTimers() }
            throw error
        }
        await inEachShard { $0.resumeTimers() }
    }

    private func inEachShard(_ body: @escaping @Sendable (isolated Shard) -> Void) async {
        for shard in shardsInOrder {
            await withCheckedContinuation { continuation in
                shard.enter { shard in
                    body(shard)
                    continuation.resume()
                }
            }
        }
    }
}
