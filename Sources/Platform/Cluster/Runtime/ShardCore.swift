internal import NodeLog
internal import Primitives

/// One replica of one shard: its entities, log position and streams. It is pure except for the log port, and confined
/// to the shard's loop.
///
/// The leader decodes, decides and appends each command synchronously, in order of arrival, against an overlay of the
/// uncommitted records. Every output (replies, including refusals and reads, messages, published events and
/// acknowledgements) waits for the commit of the newest record that existed when it was decided. An output without a
/// record of its own also waits until the leadership is confirmed.
///
/// A follower applies the committed records, so that it can take over at once.
final class ShardCore {
    struct Settings {
        let id: ShardID
        let map: ShardMap
        let table: MethodTable
        /// The recovery epoch to use if a new log starts here. No earlier log of this shard may have used it.
        var newEpoch: UInt64 = 1
        let planted: PlantedBug?
        /// Entries that may wait for their commit before requests are refused as overloaded.
        var pendingLimit = 10_000
        /// The maximum bytes that a request may log. Messages and timers cannot be refused, and have no limit.
        var requestBytes = 768 << 10
        /// A larger record is logged in fragments. It must be the same on every replica.
        var recordBytes = 1 << 20
        /// The size at which a part of the archive is complete. It must be the same on every replica.
        var archivePartBytes = 256 << 10
        var retention = ArchiveRetention()
        var needsRetentionPermit = false
        var feedPartBytes = 256 << 10
        var feedRetention = TimeSpan.seconds(7 * 86_400)
        /// Nil on a node without a disk, which evicts nothing.
        var history: HistorySettings?
        /// Entries between two comparisons of the replicas' states.
        var checkEvery: UInt64 = 4_096
        var sealer: any Sealer = NoSealer()
        /// Counts the calls that are not simply executed.
        var counts = CallCounts()
        var work = WorkCounters()
        /// See ``ClusterNode/Settings/localMessages``.
        var localMessages = 0
        var hasLocator = false
    }

    /// The log operations that the core uses.
    struct Log {
        /// Returns the index if the record is committed at once.
        let append: ([UInt8], _ term: UInt64, _ isAwaited: Bool) -> UInt64?
        /// Returns true if this replica's leadership is certain at once.
        let confirm: (_ round: UInt64, _ term: UInt64) -> Bool
        /// Receives the committed state that the log requested.
        let snapshot: (CommittedState, _ index: UInt64) -> Void
    }

    /// An output that waits for a commit.
    enum Release {
        case reply(ReplySlot, Result<CallReply, CallError>)
        case soft(Outgoing)
        case mark(ShardID, predecessor: UInt64 = 0)
    }

    struct Pending {
        var record: ShardRecord
        var releases: [Release] = []
    }

    /// The open record, which collects decisions and has not been passed to the log. It is the last element of
    /// ``pending``.
    struct Draft {
        /// Whether a caller waits for the record.
        var isAwaited = false
        /// When to seal the record even if no caller waits.
        var due: Instant
        var size = 0
    }

    /// An output that waits for the confirmation of the leadership, and then for the commit of a record.
    struct Unconfirmed {
        let release: Release
        let after: UInt64?
    }

    /// An uncommitted record from a term in which this replica led. The log will reveal its outcome.
    struct Orphan {
        let number: UInt64
        let term: UInt64
        /// The tick in which the leadership ended.
        let since: Int
        let replies: [Release]
    }

    /// The batch delay of records that belong to no entity (``Entity/batchDelay``).
    static let batchDelay = TimeSpan.milliseconds(20)
    /// The maximum bytes of decisions that share a record.
    static let sharedBytes = 64 << 10
    /// The number of messages from one shard after which they are acknowledged at once, instead of at the next tick.
    static let unmarkedLimit = 1_024

    /// The number of parts that may wait for the disk before requests that archive more are refused as overloaded.
    static let unwrittenLimit = 16
    /// Uncommitted records at which paced timers wait.
    static let busyRecords = 256
    /// The maximum number of orphans. Beyond it, the oldest fail with an unknown outcome.
    static let orphanLimit = 20_000
    /// The ticks for which an orphan waits for the next leader's commit: 4 s, twice the longest failover.
    static let orphanTimeoutTicks = 16

    let settings: Settings
    let log: Log
    private let sealer: Shared<any Sealer>
    var random: SeededRandom
    var state = ShardState()
    /// The completed archive parts that are not yet in a file, oldest first.
    var unwritten: [ArchivePart] = []
    /// The first archive part that had a file when a snapshot below format 25 was restored.
    var firstStoredPart: UInt64 = 0
    var waiting = WaitingRequests()
    /// Evicted entities that are being read.
    var loading: Set<EntityID> = []
    var cells: [EntityID: Resident] = [:]
    /// The key store's passivated entities that have no timer. They are not in ``cells``, and cannot move to disk.
    var packedKeys = PackedStates()
    var indexes = ShardIndexes()
    /// The candidates for passivation: `warm` were used since the last sweep, and `cooling` in the period before.
    var warm: Set<EntityID> = []
    var cooling: Set<EntityID> = []
    var ticks = 0
    var timers: ShardTimers
    /// When ``wake(at:)`` is next needed.
    var nextDue: Instant? {
        guard let draft else { return timers.next }
        return timers.next.map { min($0, draft.due) } ?? draft.due
    }
    /// See ``forgetTimers()``.
    private var hasLostTimers = false
    /// No entity timer fires while a test clock is being moved.
    var areTimersPaused = false
    /// The keys whose expiry waits for a ``RetentionPermit``, with the tick in which it came due.
    var expiringKeys: [EntityID: Int] = [:]

    /// The term in which this replica leads; nil while it follows.
    var term: UInt64?
    var overlay: ShardOverlay
    var pending: ArraySlice<Pending> = []
    var draft: Draft?
    var local = LocalMessages()
    /// The node's directory, which is constant during an input. Replicas differ in it, so applying must not read it.
    var directory = EntityDirectory()
    /// The number of unacknowledged messages received from each shard.
    var unmarked: [ShardID: Int] = [:]
    var softRepeats = SoftRepeats()
    var nextNumber: UInt64
    var orphans: ArraySlice<Orphan> = []
    /// The round of leadership confirmation in flight. `confirming` waits for it, and `unconfirmed` arrived after it
    /// started.
    var round: UInt64 = 0
    var confirming: [Unconfirmed] = []
    var unconfirmed: [Unconfirmed] = []

    var stateHash = StateHash()
    /// The newest hashes of the state.
    var checks: [StateCheck] = []
    /// The hash that the next record will carry to the followers.
    var unsentCheck: StateCheck?
    /// Whether the last comparison showed that this state differs from the leader's.
    var differs = false

    /// The snapshot that is being encoded.
    var slices: SnapshotInSlices?
    var heldBack: StreamMessage?
    var effects: [ShardEffect] = []
    /// An empty array that retains its capacity, so that effects need no new allocation.
    private var spareEffects: [ShardEffect] = []

    init(_ settings: Settings, seed: UInt64, log: Log) {
        self.settings = settings
        self.log = log
        sealer = Shared(settings.sealer)
        random = SeededRandom(seed: seed)
        timers = ShardTimers(shard: settings.id, of: settings.map.shardCount)
        overlay = ShardOverlay(over: state)
        nextNumber = random.next() & 0xFFFF_FFFF_0000_0000
    }

    /// Takes the effects to perform, in order. Return the array with ``giveBack(_:)``.
    func takeEffects() -> [ShardEffect] {
        var taken: [ShardEffect] = []
        swap(&taken, &spareEffects)
        swap(&taken, &effects)
        return taken
    }

    /// Takes back an array from ``takeEffects()``, to reuse its capacity.
    func giveBack(_ taken: consuming [ShardEffect]) {
        taken.removeAll(keepingCapacity: taken.count <= 1_024)
        spareEffects = taken
    }

    /// The recovery epoch, including uncommitted records.
    var epoch: UInt64 { isLeading ? overlay.epoch : state.epoch }
    var isLeading: Bool { term != nil }

    func unwrittenCount(of series: ArchiveSeries) -> Int { unwritten.count { $0.series == series } }

    // MARK: Inputs

    /// Handles a call from this node or another one.
    /// - Precondition: `entity` belongs to this shard.
    /// - Parameter copy: the entity as it was just loaded, if it is evicted.
    func request(
        _ entity: EntityID, _ input: CommandInput, key: RequestKey?, slot: ReplySlot, copy: EntityCell? = nil,
        trace: TraceContext = .none, at clock: Instant
    ) {
        guard isLeading else { return refuse(slot, .notExecuted(.notHere)) }
        let storedKey = key.map { ReplyCache.storedKey($0, of: entity, on: settings.id, in: settings.map) }
        if let storedKey, replyFromCache(storedKey, slot) { return settings.counts.countRepeat() }
        guard pending.count < settings.pendingLimit else { return refuse(slot, .notExecuted(.overloaded)) }
        func wait() { self.wait(.init(input: input, key: key, slot: slot, trace: trace, tick: ticks), entity, clock) }
        if copy == nil, isOffline(entity) { return wait() }
        guard let cell = copy ?? cell(entity) else { return refuse(slot, .malformed("unknown entity kind")) }
        var context = context(at: clock)
        var decision: CellDecision
        settings.work.count(.decisions)
        do { decision = try cell.decide(input, leadingIn: term ?? 0, isFinal: false, in: &context) } catch {
            return refuse(slot, .malformed(error.description))
        }
        if let copy, !decision.events.isEmpty, settings.planted != .changeWithoutRestore {
            append(.restore(entity, state: copy.encoded), at: clock)
            return wait()
        }
        random = context.random
        let reply = Release.reply(slot, .success(.typed(decision.reply)))
        if decision.isReplyOnly, key == nil || input.isRead || decision.reply.isTransient {
            if cell.kind.isLogged { answer(reply) } else { release(reply) }
            return settle(entity, cell)
        }
        var record = ShardRecord(time: context.now)
        if let storedKey, !input.isRead {
            record.kept = [.init(key: storedKey, reply: decision.reply.encoded, owner: RequestTable.owner(entity))]
        }
        if let error = objection(to: decision, of: entity, cell, keeping: record.kept.first?.reply.count ?? 0) {
            settle(entity, cell)
            return refuse(slot, error)
        }
        if trace.isTraced, overlay.format >= .v25 { decision.notices = decision.notices.map { $0.traced(by: trace) } }
        finish(entity, cell, decision, record, reply: reply)
    }

    /// Returns the error that prevents logging a request's decision with a cached reply of this size, if any.
    private func objection(
        to decision: CellDecision, of entity: EntityID, _ cell: EntityCell, keeping answer: Int
    ) -> CallError? {
        let size = decision.events.count + answer + decision.loggedBytes
        // A queue's decision grows with its open offers, so the caller could not make it smaller. Nor a restore.
        let isUnbounded = (entity.kind == .queue || decision.isRestore) && overlay.format >= .v25
        guard size <= settings.requestBytes || isUnbounded else { return .tooLarge(bytes: UInt64(size)) }
        guard decision.archived.isEmpty || unwrittenCount(of: .entities) < Self.unwrittenLimit,
            decision.notices.isEmpty || unwrittenCount(of: .feed) < Self.unwrittenFeedLimit
        else { return .notExecuted(.overloaded) }
        // The leader applies its events as values, without decoding. Undecodable bytes would crash every replica at
        // every start.
        return cell.kind.areReadable(decision.events) ? nil : .malformed("what it would log cannot be read again")
    }

    /// Replies to a repeat of a request that is completed or in progress. Returns false if the key is new.
    private func replyFromCache(_ key: RequestKey, _ slot: ReplySlot) -> Bool {
        if let kept = state.requests[key.scope] {
            // The reply is committed, so it can be sent at once.
            let same = kept.body == key.body
            effects.append(.reply(slot, same ? .success(.bytes(kept.reply)) : .failure(.keyReused)))
            return true
        }
        guard let kept = overlay.requests[key.scope] else { return false }
        let same = kept.body == key.body
        release(.reply(slot, same ? .success(.bytes(kept.reply)) : .failure(.keyReused)), after: kept.number)
        return true
    }

    /// Refuses a call. The refusal reveals nothing about the state, so it need not wait for a commit.
    func refuse(_ slot: ReplySlot, _ error: CallError) {
        settings.counts.refused(error)
        effects.append(.reply(slot, .failure(error)))
    }

    /// Handles a soft message. It is decided like any command, but gets no reply.
    func soft(_ entity: EntityID, method: UInt16, _ payload: [UInt8], at clock: Instant) {
        guard isLeading, knownShard(of: entity) ?? settings.id == settings.id, !isOffline(entity),
            let cell = cell(entity)
        else { return }
        process(entity, cell, .bytes(method: method, payload), ShardRecord(time: now(clock)))
    }

    /// Seals the open record if it is due, and fires the due timers.
    func wake(at clock: Instant) {
        guard isLeading else { return }
        if let draft, draft.due <= now(clock) { seal() }
        if areTimersPaused { return }
        let isBusy = pending.count >= Self.busyRecords || unwrittenCount(of: .feed) >= Self.unwrittenFeedLimit
        for entity in timers.fire(at: now(clock), isBusy: isBusy) {
            // A message from an earlier one of these entities may have changed the timer.
            guard timers.isDue(entity, at: now(clock)), !postponesTimer(of: entity, at: clock) else { continue }
            if !postponesExpiry(of: entity) { fireTimer(of: entity, at: clock) }
        }
    }

    func fireTimer(of entity: EntityID, at clock: Instant) {
        guard let term, let cell = cell(entity) else { return }
        var context = context(at: clock)
        settings.work.count(.decisions)
        let decision = cell.decideDue(leadingIn: term, in: &context)
        random = context.random
        finish(entity, cell, decision, ShardRecord(time: context.now), reply: nil)
    }

    // MARK: State

    func arm(_ id: EntityID, _ cell: EntityCell) {
        if hasLostTimers { return }
        timers.set(id, due: cell.nextDue, isPaced: cell.kind.hasPacedTimers)
    }

    /// The planted bug ``PlantedBug/loseTimersOnHandOff``.
    func forgetTimers() {
        timers = ShardTimers(shard: settings.id, of: settings.map.shardCount)
        hasLostTimers = true
    }

    func now(_ clock: Instant) -> Instant { max(overlay.time, clock) }

    func context(at clock: Instant) -> DecisionContext {
        var context = DecisionContext(
            now: now(clock), random: random, shardCount: settings.map.shardCount, planted: settings.planted,
            sealer: sealer, format: overlay.format)
        context.directory = directory
        if deliversLocally { context.localShard = settings.id }
        return context
    }
}

extension CommandInput {
    /// True only for a typed read. An encoded command from another node keeps its idempotency key.
    var isRead: Bool {
        if case .typed(let command) = self { command.isRead } else { false }
    }
}
