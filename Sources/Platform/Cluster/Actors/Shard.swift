internal import NodeLog
internal import Primitives

/// The shell around one ``ShardCore``: brings inputs to it on its loop and does what it wants done.
actor Shard {
    nonisolated let id: ShardID
    nonisolated let executor: ShardExecutor
    nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

    /// Owns this shard. A timer or a word of the log may come when the node is already gone: then nothing is left to do.
    private weak let node: ClusterNode?
    private let clock: any NodeClock
    private var core: ShardCore?
    /// When the loop will wake it, the last first: after a near time a later one is not asked for again.
    private var wakes: [Instant] = []
    /// A clock that is set anew makes no timer later than this.
    private static let longestSleep = TimeSpan.seconds(10)
    /// Batches of timers that ``resumeTimers()`` fires at once; the loop fires the rest.
    private static let catchUpRounds = 1_000
    private var isPerforming = false

    init(_ id: ShardID, executor: ShardExecutor, node: ClusterNode, clock: any NodeClock) {
        self.id = id
        self.executor = executor
        self.node = node
        self.clock = clock
    }

    /// Runs `body` inside this shard: at once when the caller is on its loop.
    nonisolated func enter(_ body: @escaping @Sendable (isolated Shard) -> Void) {
        if executor.enters() {
            defer { executor.leaves() }
            return assumeIsolated { shard in body(shard) }
        }
        executor.loop.execute { self.enter(body) }
    }

    /// Opens the shard; its log says what is committed, and when it leads.
    func open(_ settings: ShardCore.Settings, log: any ShardLog, seed: UInt64) {
        let id = id
        core = ShardCore(
            settings, seed: seed,
            log: .init(
                append: { log.append($0, to: id, term: $1, isAwaited: $2) },
                confirm: { log.confirm($0, of: id, term: $1) },
                snapshot: { log.snapshot($0, of: id, through: $1) }))
        log.open(id) { [weak self] event in self?.enter { $0.hear(event) } }
    }

    /// This node keeps the shard no more; who waits for it is told so.
    func close() { input { core, _ in core.close() } }

    private func hear(_ event: ShardLogEvent) {
        input { core, now in
            do { try core.take(event, at: now) } catch {
                preconditionFailure(
                    "shard \(self.id): a committed record cannot be read (\(error)); nothing was changed")
            }
        }
    }

    /// One input for the core, then everything that follows from it.
    func input(_ give: (ShardCore, Instant) -> Void) {
        guard let core, let node else { return }
        let now = clock.now
        // Before the input, which may need the new format, and after it, since it may have made this replica the leader.
        let format = node.format
        core.adopt(format, at: now)
        give(core, now)
        core.adopt(format, at: now)
        // What is done may bring a further input: its effects follow after these, in order.
        if isPerforming { return }
        isPerforming = true
        while !core.effects.isEmpty {
            let effects = core.takeEffects()
            for effect in effects { node.perform(effect, of: id, epoch: core.epoch) }
            core.giveBack(effects)
        }
        isPerforming = false
        scheduleWake(core, at: now)
    }

    /// Only a leader decides what is due: a follower's timers may be long past, and it would be woken for nothing all the
    /// time. One that becomes leader comes by here too.
    private func scheduleWake(_ core: ShardCore, at now: Instant) {
        guard core.isLeading, let next = core.nextDue else { return }
        let due = min(next, now + Self.longestSleep)
        guard due < wakes.last ?? .distantFuture else { return }
        wakes.append(due)
        let delay = max(due - clock.now, .milliseconds(1))
        executor.loop.schedule(after: delay) { [weak self] in self?.enter { $0.wake(due) } }
    }

    private func wake(_ scheduled: Instant) {
        wakes.removeAll { $0 == scheduled }
        input { $0.wake(at: $1) }
    }

    func pauseTimers() { core?.areTimersPaused = true }

    /// Fires the timers that are due, and schedules the next one by the clock as it is now.
    func resumeTimers() {
        guard let core else { return }
        core.areTimersPaused = false
        wakes = []
        for _ in 0..<Self.catchUpRounds {
            input {
                $0.wake(at: $1)
                $0.timers.skipPause()
            }
            guard core.isLeading, let next = core.nextDue, next <= clock.now else { return }
        }
    }

    /// Where the streams to other shards end, and whether they have brought all up to `earlier`; nil unless it leads.
    func streams(since earlier: [ShardID: UInt64]?) -> (ends: [ShardID: UInt64], haveArrived: Bool)? {
        guard let core, core.isLeading else { return nil }
        let streams = core.state.streams
        return (streams.ends, earlier.map(streams.hasForgotten) ?? false)
    }

    /// What is committed of an entity here, whether this replica leads or not.
    func committed(_ entity: EntityID) -> (any Entity)? { core?.committed(entity) }

    /// What an entity has put aside and no file holds yet, and which parts files hold; nil before it is open.
    func archived(_ page: ArchivePage) -> (entries: [ArchivedEntry], parts: Range<UInt64>)? {
        guard let core else { return nil }
        let archive = core.state.archive
        // Those that reach to the end: a snapshot may have come since, and it brings its files.
        let unwritten = core.unwritten.filter { $0.series == .entities }
        let parts = zip(unwritten.reversed(), archive.parts.reversed()).prefix { $0.0.number == $0.1 }.map(\.0)
        let entries = parts.flatMap { $0.entries(of: page.entity, before: page.before) }
        return (
            entries + archive.entries(of: page.entity, before: page.before),
            archive.parts.lowerBound..<(parts.last?.number ?? archive.parts.upperBound)
        )
    }

    /// A part has ended, and is being written.
    func leaves(_ part: ArchivePart) { core?.unwritten.append(part) }

    func unwrittenPart(_ number: UInt64) -> ArchivePart? { core?.unwritten.first { $0.number == number } }

    /// Files hold this part, and those before it in its series.
    func isWritten(_ part: UInt64) {
        core?.unwritten.removeAll { $0.series == ArchiveSeries(part: part) && $0.number <= part }
    }

    /// The parts that files should hold, for each series that ever had a part.
    var archiveParts: [Range<UInt64>] {
        guard let core else { return [] }
        return ([core.state.archive.parts] + core.state.laterSeries).filter {
            $0.upperBound > ArchiveSeries(part: $0.lowerBound).firstPart
        }
    }

    var history: ShardHistory { core?.state.history ?? ShardHistory() }

    var feedHead: EventPosition.Place? { core?.feedHead }

    func lookUp(_ query: FeedQuery) -> ShardCore.FeedLookup {
        core?.lookUp(query, at: clock.now) ?? .reply(.unavailable)
    }

    /// A hash of what is committed here, whether it leads or not.
    func digest() -> ShardDigest? { core?.digest }

    /// What is committed here, for invariant checks; nil unless it leads.
    func inspect(since known: ShardInspection?) -> ShardInspection? {
        guard let core, core.isLeading else { return nil }
        return core.inspection(since: known)
    }
}
