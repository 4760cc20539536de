internal import NodeLog
internal import Primitives

/// The actor around one ``ShardCore``. It passes inputs to the core on the shard's loop, and performs the effects that
/// the core returns.
actor Shard {
    nonisolated let id: ShardID
    nonisolated let executor: ShardExecutor
    nonisolated var unownedExecutor: UnownedSerialExecutor { executor.asUnownedSerialExecutor() }

    /// The owner of this shard. A timer or log event that arrives after the node is gone is ignored.
    private weak let node: ClusterNode?
    private let clock: any NodeClock
    private var core: ShardCore?
    /// The scheduled wake-ups, latest first. None is added while an earlier one is scheduled.
    private var wakes: [Instant] = []
    /// Bounds how late a timer fires after the clock has been set.
    private static let longestSleep = TimeSpan.seconds(10)
    /// Batches of timers that ``resumeTimers()`` fires at once; the loop fires the rest.
    private static let catchUpRounds = 1_000
    private var isPerforming = false
    private var directoryChanges = 0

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

    /// Opens the shard. Its log then reports committed records and changes of leadership.
    func open(_ settings: ShardCore.Settings, log: any ShardLog, seed: UInt64) {
        let id = id
        core = ShardCore(
            settings, seed: seed,
            log: .init(
                append: { log.append($0, to: id, term: $1, isAwaited: $2) },
                confirm: { log.confirm($0, of: id, term: $1) },
                snapshot: { log.snapshot($0, of: id, through: $1) }))
        log.open(id) { [weak self] event in self?.enter { $0.handle(event) } }
    }

    /// Closes the shard because this node no longer hosts it. Waiting callers receive an error.
    func close() { input { core, _ in core.close() } }

    private func handle(_ event: ShardLogEvent) {
        input { core, now in
            do { try core.take(event, at: now) } catch {
                preconditionFailure(
                    "shard \(self.id): a committed record cannot be read (\(error)); nothing was changed")
            }
        }
    }

    /// Passes one input to the core, then performs all resulting effects.
    func input(_ feed: (ShardCore, Instant) -> Void) {
        guard let core, let node else { return }
        let now = clock.now
        if let directory = node.sharedDirectory.changed(since: &directoryChanges) { core.directory = directory }
        // Adopt the format before the input, which may need it, and again afterwards, because the input may have made
        // this replica the leader.
        let format = node.format
        core.adopt(format, at: now)
        feed(core, now)
        core.adopt(format, at: now)
        // An effect can cause a nested input. The outer call performs its effects after the current ones, in order.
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

    /// Only a leader fires timers. A follower's timers may be long overdue, and would wake it constantly for nothing. A
    /// new leader also passes through here.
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

    /// Returns the end of each outgoing stream, and whether all messages up to `earlier` have been delivered. Returns
    /// nil unless this replica leads.
    func streams(since earlier: [ShardID: UInt64]?) -> (ends: [ShardID: UInt64], haveArrived: Bool)? {
        guard let core, core.isLeading else { return nil }
        let streams = core.state.streams
        return (streams.ends, earlier.map(streams.hasForgotten) ?? false)
    }

    /// Returns an entity's committed state on this replica, whether or not it leads.
    func committed(_ entity: EntityID) -> (any Entity)? { core?.committed(entity) }

    /// Returns an entity's archived entries that are not yet in a file, and the parts that are in files. Returns nil
    /// before the shard is open.
    func archived(_ page: ArchivePage) -> (entries: [ArchivedEntry], parts: Range<UInt64>)? {
        guard let core else { return nil }
        let (unwritten, stored) = entityParts(of: core)
        let entries = unwritten.flatMap { $0.entries(of: page.entity, before: page.before) }
        let open = core.state.archive.entries(of: page.entity, before: page.before)
        return (entries + open + core.state.preserved.entries(page), stored)
    }

    /// Returns the same for the entries that a scan selects.
    func archived(_ scan: ArchiveScan) -> (entries: [ArchivedEntry], parts: Range<UInt64>)? {
        guard let core else { return nil }
        let (unwritten, stored) = entityParts(of: core)
        let entries = unwritten.flatMap { $0.entries.filter(scan.includes) }
        return (entries + core.state.archive.entries(of: scan) + core.state.preserved.entries(of: scan), stored)
    }

    private func entityParts(of core: ShardCore) -> (unwritten: [ArchivePart], stored: Range<UInt64>) {
        let archive = core.state.archive
        // Use only the consecutive parts at the end: a snapshot may have been installed since, and it brings its own
        // files.
        let unwritten = core.unwritten.filter { $0.series == .entities }
        let parts = zip(unwritten.reversed(), archive.parts.reversed()).prefix { $0.0.number == $0.1 }.map(\.0)
        return (parts, archive.parts.lowerBound..<(parts.last?.number ?? archive.parts.upperBound))
    }

    /// Records that a completed part is being written.
    func leaves(_ part: ArchivePart) { core?.unwritten.append(part) }

    func unwrittenPart(_ number: UInt64) -> ArchivePart? { core?.unwritten.first { $0.number == number } }

    /// Records that this part, and the earlier ones of its series, are in files.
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

    var hasCommittedDetours: Bool { core?.hasCommittedDetours ?? false }

    var usedIDs: [ShardID: [EntityID]]? { core?.usedIDs }

    var history: ShardHistory { core?.state.history ?? ShardHistory() }

    /// The entities that this replica has recently failed to load as the leader.
    var unreadable: Set<EntityID> { core?.overlay.unreadable ?? [] }

    var feedHead: EventPosition.Place? { core?.feedHead }

    func lookUp(_ query: FeedQuery) -> ShardCore.FeedLookup {
        core?.lookUp(query, at: clock.now) ?? .reply(.unavailable)
    }

    /// Returns a hash of this replica's committed state, whether or not it leads.
    func digest() -> ShardDigest? { core?.digest }

    /// Returns the committed state for invariant checks, or nil unless this replica leads.
    func inspect(since known: ShardInspection?) -> ShardInspection? {
        guard let core, core.isLeading else { return nil }
        return core.inspection(since: known)
    }
}
