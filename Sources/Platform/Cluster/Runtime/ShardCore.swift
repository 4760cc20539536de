internal import NodeLog
internal import Primitives

/// One replica of one shard: its entities, its log position, its streams. Pure but for the log port; confined to the
/// shard's loop.
///
/// On the leader decode → decide → append runs synchronously in arrival order, against an overlay of what is appended
/// and not committed. Whatever leaves the shard (replies, refusals and reads too, messages, notices, acknowledgements)
/// waits until the last record that existed when it was decided is committed; what no record carries waits also until
/// the leadership is confirmed. A follower applies what is committed, so that it can lead at once.
final class ShardCore {
    struct Settings {
        let id: ShardID
        let map: ShardMap
        let table: MethodTable
        /// The recovery epoch of a log that begins here; one that no log of this shard has had.
        var newEpoch: UInt64 = 1
        let planted: PlantedBug?
        /// Entries that may wait for their commit before requests are refused as overloaded.
        var pendingLimit = 10_000
        /// Bytes that what a request logs may have; an entry has room for three times as much, for what entities log by
        /// themselves.
        var requestBytes = 768 << 10
        /// Bytes after which a part of the archive ends; the same on every replica.
        var archivePartBytes = 256 << 10
        var retention = ArchiveRetention()
        var feedPartBytes = 256 << 10
        var feedRetention = TimeSpan.seconds(7 * 86_400)
        /// Nil on a node without a disk, which evicts nothing.
        var history: HistorySettings?
        /// Entries between two comparisons of the replicas' states.
        var checkEvery: UInt64 = 4_096
        var sealer: any Sealer = NoSealer()
        /// Counts calls that are not simply carried out.
        var counts = CallCounts()
    }

    /// The log as a leader uses it.
    struct Log {
        /// The index, when the record is committed at once.
        let append: ([UInt8], _ term: UInt64, _ isAwaited: Bool) -> UInt64?
        /// True when this replica is known to lead at once.
        let confirm: (_ round: UInt64, _ term: UInt64) -> Bool
        /// Takes the committed state that was asked for.
        let snapshot: (CommittedState, _ index: UInt64) -> Void
    }

    /// Something decided that waits for a commit.
    enum Release {
        case reply(ReplySlot, Result<CallAnswer, CallError>)
        case soft(Outgoing)
        case mark(ShardID, predecessor: UInt64 = 0)
    }

    struct Pending {
        var record: ShardRecord
        var releases: [Release] = []
    }

    /// Decisions that are not in the log yet; their record is the last of ``pending``.
    struct Draft {
        /// Somebody waits for it.
        var isAwaited = false
        /// When it goes to the log though nobody waits.
        var due: Instant
        var size = 0
    }

    /// Something that waits for the confirmation of the leadership, and for a record.
    struct Unconfirmed {
        let release: Release
        let after: UInt64?
    }

    /// A record of a leadership that is over: the log will say what became of it.
    struct Orphan {
        let number: UInt64
        let term: UInt64
        /// The tick in which the leadership ended.
        let since: Int
        let replies: [Release]
    }

    /// How long what is of no entity waits for company (``Entity/batchDelay``).
    static let batchDelay = TimeSpan.milliseconds(20)
    /// Bytes of decisions that share a record.
    static let sharedBytes = 64 << 10
    /// Messages of a shard that are taken in before it hears of it; else it does with the next tick.
    static let unmarkedLimit = 1_024

    /// Parts that may wait for their files before requests that put more aside are refused as overloaded.
    static let unwrittenLimit = 16
    /// Uncommitted records at which paced timers wait.
    static let busyRecords = 256
    /// Orphans kept; of the oldest beyond it the outcome stays unknown.
    static let orphanLimit = 20_000
    /// Ticks for which an orphan waits for the next leader's word: 4 s, twice what a failover takes at worst.
    static let orphanTimeoutTicks = 16

    let settings: Settings
    let log: Log
    var random: SeededRandom
    var state = ShardState()
    /// Parts of the archive that have ended and that no file holds yet, the oldest first.
    var unwritten: [ArchivePart] = []
    var waiting = WaitingRequests()
    /// Evicted entities that are being read.
    var loading: Set<EntityID> = []
    var cells: [EntityID: Resident] = [:]
    var indexes = ShardIndexes()
    /// Entities that may go to rest: used since the last look, and used before.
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

    /// The term in which this replica leads; nil while it follows.
    var term: UInt64?
    var overlay: ShardOverlay
    var pending: ArraySlice<Pending> = []
    var draft: Draft?
    /// Messages of each source that it has not been told to be taken in.
    var unmarked: [ShardID: Int] = [:]
    var nextNumber: UInt64
    var orphans: ArraySlice<Orphan> = []
    /// The round that is under way, and what has come since it was asked for.
    var round: UInt64 = 0
    var confirming: [Unconfirmed] = []
    var unconfirmed: [Unconfirmed] = []

    var stateHash = StateHash()
    /// The newest hashes of the state.
    var checks: [StateCheck] = []
    /// The one that the next record tells of.
    var untold: StateCheck?
    /// The last comparison found something else here than at the leader.
    var differs = false

    /// The state that is being written down.
    var slices: SnapshotInSlices?
    var heldBack: StreamMessage?
    var effects: [ShardEffect] = []
    /// An emptied array with its room, so that effects need no new one each time.
    private var spareEffects: [ShardEffect] = []

    init(_ settings: Settings, seed: UInt64, log: Log) {
        self.settings = settings
        self.log = log
        random = SeededRandom(seed: seed)
        timers = ShardTimers(shard: settings.id, of: settings.map.shardCount)
        overlay = ShardOverlay(over: state)
        nextNumber = random.next() & 0xFFFF_FFFF_0000_0000
    }

    /// Hands over what is to be done, in order; ``giveBack(_:)`` takes the array again.
    func takeEffects() -> [ShardEffect] {
        var taken: [ShardEffect] = []
        swap(&taken, &spareEffects)
        swap(&taken, &effects)
        return taken
    }

    /// Takes the room of an array from ``takeEffects()`` back.
    func giveBack(_ taken: consuming [ShardEffect]) {
        taken.removeAll(keepingCapacity: taken.count <= 1_024)
        spareEffects = taken
    }

    /// The recovery epoch, with what is appended and not committed.
    var epoch: UInt64 { isLeading ? overlay.epoch : state.epoch }
    var isLeading: Bool { term != nil }

    func unwrittenCount(of series: ArchiveSeries) -> Int { unwritten.count { $0.series == series } }

    // MARK: inputs

    /// A call of this node or of another.
    /// - Precondition: `entity` belongs to this shard.
    /// - Parameter copy: the entity as it was just loaded, if it is evicted.
    func request(
        _ entity: EntityID, _ input: CommandInput, key: RequestKey?, slot: ReplySlot, copy: EntityCell? = nil,
        at clock: Instant
    ) {
        guard isLeading else { return refuse(slot, .notExecuted(.notHere)) }
        if let key, answerAgain(key, slot) { return settings.counts.answeredAgain() }
        guard pending.count < settings.pendingLimit else { return refuse(slot, .notExecuted(.overloaded)) }
        if copy == nil, isOffline(entity) { return wait(for: entity, input, key: key, slot: slot, at: clock) }
        guard let cell = copy ?? cell(entity) else { return refuse(slot, .malformed("unknown entity kind")) }
        var context = context(at: clock)
        let decision: CellDecision
        do { decision = try cell.decide(input, leadingIn: term ?? 0, isFinal: false, in: &context) } catch {
            return refuse(slot, .malformed(error.description))
        }
        if let copy, !decision.events.isEmpty, settings.planted != .changeWithoutRestore {
            append(.restore(entity, state: copy.encoded), at: clock)
            return wait(for: entity, input, key: key, slot: slot, at: clock)
        }
        random = context.random
        let reply = Release.reply(slot, .success(.typed(decision.reply)))
        if decision.isReplyOnly, key == nil || input.isRead || decision.reply.isTransient {
            if cell.kind.isLogged { answer(reply) } else { release(reply) }
            return settle(entity, cell)
        }
        var record = ShardRecord(time: context.now)
        if let key, !input.isRead {
            record.kept = [.init(key: key, reply: decision.reply.encoded, owner: RequestTable.owner(entity))]
        }
        if let error = objection(to: decision, of: cell, keeping: record.kept.first?.reply.count ?? 0) {
            settle(entity, cell)
            return refuse(slot, error)
        }
        finish(entity, cell, decision, record, reply: reply)
    }

    /// Why what a request has brought about, with an answer of so many bytes, must not go into the log.
    private func objection(to decision: CellDecision, of cell: EntityCell, keeping answer: Int) -> CallError? {
        let size = decision.events.count + answer + decision.loggedBytes
        guard size <= settings.requestBytes else { return .tooLarge(bytes: UInt64(size)) }
        guard decision.archived.isEmpty || unwrittenCount(of: .entities) < Self.unwrittenLimit,
            decision.notices.isEmpty || unwrittenCount(of: .feed) < Self.unwrittenFeedLimit
        else { return .notExecuted(.overloaded) }
        // A leader applies its events as values. Bytes that nobody reads would end every replica, at every start.
        return cell.kind.areReadable(decision.events) ? nil : .malformed("what it would log cannot be read again")
    }

    /// Answers a request that was answered before, or is being answered.
    private func answerAgain(_ key: RequestKey, _ slot: ReplySlot) -> Bool {
        if let kept = state.requests[key.scope] {
            // Committed: nothing can change it any more.
            let same = kept.body == key.body
            effects.append(.reply(slot, same ? .success(.bytes(kept.reply)) : .failure(.keyReused)))
            return true
        }
        guard let kept = overlay.requests[key.scope] else { return false }
        let same = kept.body == key.body
        release(.reply(slot, same ? .success(.bytes(kept.reply)) : .failure(.keyReused)), after: kept.number)
        return true
    }

    /// A call that is not taken up; nothing about the state is said, so it need not wait.
    func refuse(_ slot: ReplySlot, _ error: CallError) {
        settings.counts.refused(error)
        effects.append(.reply(slot, .failure(error)))
    }

    /// A soft message: decided like any other, answered to nobody.
    func soft(_ entity: EntityID, method: UInt16, _ payload: [UInt8], at clock: Instant) {
        guard isLeading, settings.map.shard(of: entity) == settings.id, !isOffline(entity), let cell = cell(entity)
        else { return }
        process(entity, cell, .bytes(method: method, payload), ShardRecord(time: now(clock)))
    }

    /// Timers that have come due, and streams that make no progress.
    func wake(at clock: Instant) {
        guard let term else { return }
        if let draft, draft.due <= now(clock) { seal() }
        if areTimersPaused { return }
        let isBusy = pending.count >= Self.busyRecords || unwrittenCount(of: .feed) >= Self.unwrittenFeedLimit
        for entity in timers.fire(at: now(clock), isBusy: isBusy) {
            guard let cell = cell(entity) else { continue }
            var context = context(at: clock)
            let decision = cell.decideDue(leadingIn: term, in: &context)
            random = context.random
            finish(entity, cell, decision, ShardRecord(time: context.now), reply: nil)
        }
    }

    // MARK: decide

    func process(_ entity: EntityID, _ cell: EntityCell, _ input: CommandInput, _ record: ShardRecord) {
        var context = context(at: record.time)
        do {
            let decision = try cell.decide(input, leadingIn: term ?? 0, isFinal: true, in: &context)
            random = context.random
            finish(entity, cell, decision, record, reply: nil)
        } catch {
            // A peer's message that does not decode changes nothing, but its mark is taken.
            if record.consumesMessage { append(record, releases: []) }
        }
    }

    func finish(
        _ entity: EntityID, _ cell: EntityCell, _ decision: CellDecision, _ record: ShardRecord, reply: Release?
    ) {
        var record = record
        var releases: [Release] = reply.map { [$0] } ?? []
        var confirmed: [Release] = []
        collect(decision, of: entity, into: &record, &releases, &confirmed)
        if !decision.events.isEmpty {
            record.changes.append(.init(entity: entity, time: record.time, events: decision.events))
        }
        let isNews =
            !record.changes.isEmpty || !record.outgoing.isEmpty || !record.notices.isEmpty
            || !record.archived.isEmpty
        if isNews || record.consumesMessage || !record.kept.isEmpty {
            releases.join(confirmed)
            append(record, releases: releases, within: cell.kind.batchDelay)
        } else {
            for item in releases { if case .reply = item { answer(item) } else { release(item) } }
            for item in confirmed { answer(item) }
        }
        settle(entity, cell)
    }

    /// What follows every decision: timers, and whether the entity is kept.
    private func settle(_ entity: EntityID, _ cell: EntityCell) {
        // An entity that nothing ever happened to takes no room: a question about an unknown id leaves nothing.
        if cell.kind.isLogged, !cell.hasHistory {
            forget(entity)
        } else {
            arm(entity, cell)
        }
    }

    func forget(_ entity: EntityID) {
        guard let kind = cells.removeValue(forKey: entity)?.kind else { return }
        timers.set(entity, due: nil, isPaced: kind.hasPacedTimers)
    }

    func collect(
        _ decision: CellDecision, of entity: EntityID, into record: inout ShardRecord, _ releases: inout [Release],
        _ confirmed: inout [Release]
    ) {
        for message in decision.outgoing {
            switch message.delivery {
            case .logged:
                record.outgoing.append(
                    StreamMessage(target: message.target, method: message.method, payload: message.payload))
            case .soft: releases.append(.soft(message))
            case .confirmed: confirmed.append(.soft(message))
            }
        }
        record.notices.join(decision.notices)
        for content in decision.archived { record.archived.append(.init(entity: entity, content: content)) }
        if decision.erasesCachedReplies { record.forgotten.append(RequestTable.owner(entity)) }
    }

    // MARK: state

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
        DecisionContext(
            now: now(clock), random: random, shardCount: settings.map.shardCount, planted: settings.planted,
            sealer: settings.sealer, format: overlay.format)
    }
}

extension CommandInput {
    /// True only for a typed question: bytes from another node keep their key.
    var isRead: Bool {
        if case .typed(let command) = self { command.isRead } else { false }
    }
}
