package import Primitives

/// The timers of a shard's entities. Paced timers have their own table, so that a backlog of them delays no other.
///
/// A shard fires one slice of paced timers in each period. The periods of the shards are staggered, so that the whole
/// cluster fires one slice at a time.
package struct ShardTimers {
    /// Timers that are not paced, fired before the loop serves others.
    private static let promptSlice = 256
    private static let pacedSlice = 16
    /// From one shard's slice to the next shard's: 2,000 timers a second in a cluster.
    private static let stagger = TimeSpan.milliseconds(8)

    private var prompt = TimerTable<EntityID>()
    private var paced = TimerTable<EntityID>()
    private let period: Int64
    private let offset: Int64
    private var periodEnd = Instant.zero
    private var firedInPeriod = 0
    /// When a timer can next fire. Stored, because it is read after every input.
    package private(set) var next: Instant?

    package init(shard: ShardID, of shardCount: UInt32) {
        period = (Self.stagger * Int64(shardCount)).microseconds
        offset = (Self.stagger * Int64(shard.number)).microseconds
    }

    /// Sets an entity's timer, or clears it if `due` is nil.
    package mutating func set(_ entity: EntityID, due: Instant?, isPaced: Bool) {
        if let due, due < .distantFuture {
            if isPaced { paced.set(entity, due: due) } else { prompt.set(entity, due: due) }
        } else {
            guard next != nil else { return }
            if isPaced { paced.clear(entity) } else { prompt.clear(entity) }
        }
        updateNext()
    }

    /// Returns the entities whose timers fire now, earliest first. The caller sets or clears the timer of each.
    /// - Parameter isBusy: skips the paced timers for the rest of this period.
    package mutating func fire(at now: Instant, isBusy: Bool) -> [EntityID] {
        // The second condition holds when the clock was set back.
        if now >= periodEnd || periodEnd - now > .microseconds(period) {
            periodEnd = now + .microseconds(period - (now.microseconds % period + period - offset) % period)
            firedInPeriod = 0
        }
        if isBusy { firedInPeriod = Self.pacedSlice }
        let slice = paced.due(at: now, limit: Self.pacedSlice - firedInPeriod)
        firedInPeriod += slice.count
        updateNext()
        return prompt.due(at: now, limit: Self.promptSlice) + slice
    }

    func isDue(_ entity: EntityID, at now: Instant) -> Bool { prompt[entity] ?? paced[entity] ?? .distantFuture <= now }

    /// Allows another slice at once, after a test clock has jumped.
    mutating func skipPause() {
        firedInPeriod = 0
        updateNext()
    }

    private mutating func updateNext() {
        next = prompt.earliest
        guard let due = paced.earliest else { return }
        next = min(next ?? .distantFuture, firedInPeriod < Self.pacedSlice ? due : max(due, periodEnd))
    }
}
