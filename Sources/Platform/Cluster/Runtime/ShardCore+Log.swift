internal import Primitives

/// The log of a shard, from both sides: what a leader appends and releases, and what every replica takes in.
extension ShardCore {
    // MARK: the leader

    /// Puts what was decided into the log, with other decisions where nobody waits for it.
    /// - Parameters:
    ///   - releases: what leaves the shard once that is committed.
    ///   - patience: so long it may wait for others.
    func append(_ decided: ShardRecord, releases: [Release], within timeout: TimeSpan = batchDelay) {
        precondition(isLeading, "shard \(settings.id) appends without leading")
        let size = decided.size
        // What an entity forgets is gone from the records before, not from its own.
        let stands = decided.cause != .work || !decided.forgotten.isEmpty
        if let draft, stands || draft.size + size > Self.sharedBytes { seal() }
        var draft = draft ?? begin(decided)
        draft.size += size
        draft.due = min(draft.due, decided.time + timeout)
        let place = pending.endIndex - 1
        let number = pending[place].record.number
        overlay.note(decided, number: number, stubs: state.history.stubs)
        for change in decided.changes { awake(change.entity)?.logged(as: number, time: change.time) }
        pending[place].record.join(decided)
        pending[place].releases.join(releases)
        self.draft = draft
        if decided.cause != .work { return seal() }
        // Messages and answers leave with the commit.
        if !releases.isEmpty || !decided.outgoing.isEmpty || decided.notices.contains(where: \.isAwaited) { hurry() }
    }

    /// Logs the cluster's format if this replica leads and the shard still uses an older one.
    func adopt(_ format: FormatVersion, at clock: Instant) {
        guard isLeading, overlay.format < format else { return }
        append(ShardRecord(time: now(clock), cause: .format(format)), releases: [])
    }

    private func begin(_ decided: ShardRecord) -> Draft {
        var record = ShardRecord(time: decided.time, cause: decided.cause)
        record.number = nextNumber
        nextNumber += 1
        pending.append(Pending(record: record))
        return Draft(due: .distantFuture)
    }

    /// Somebody waits for the open record: it goes to the log behind what waits for this loop already, since more of that may
    /// be for this shard.
    func hurry() {
        guard draft?.isAwaited == false else { return }
        draft?.isAwaited = true
        effects.append(.seal)
    }

    /// Hands the decisions of the open record over to the log.
    func seal() {
        guard let size = draft?.size, let term else { return }
        draft = nil
        let place = pending.endIndex - 1
        if !overlay.trims.isEmpty {
            pending[place].record.trims = overlay.trims.sorted { $0.key < $1.key }
                .map { .init(shard: $0.key, sequence: $0.value) }
            overlay.trims.removeAll(keepingCapacity: true)
        }
        pending[place].record.check = untold
        untold = nil
        let record = pending[place].record
        // The log keeps these bytes in memory until the next snapshot.
        var writer = ByteWriter(reserving: size + 256)
        writer.write(record)
        guard let index = log.append(writer.bytes, term, record.notices.contains(where: \.isAwaited)) else { return }
        precondition(pending.count == 1, "a record is committed before an earlier one")
        commitFirst(index: index, at: record.time)
    }

    /// The oldest record of this leadership is committed.
    private func commitFirst(index: UInt64, at clock: Instant) {
        let first = pending.removeFirst()
        for change in first.record.changes {
            willChange(change.entity)
            awake(change.entity)?.commit(upTo: first.record.number)
            dropIfGone(change.entity)
        }
        absorb(first.record, index: index)
        for target in targets(of: first.record) { flush(target, at: clock) }
        for item in first.releases { perform(item) }
    }

    /// Releases something when the last record that exists now is committed.
    func release(_ item: Release) { release(item, after: pending.last?.record.number) }

    /// Releases something when that record is committed.
    func release(_ item: Release, after number: UInt64?) {
        guard let number, let first = pending.first, number >= first.record.number else { return perform(item) }
        let place = pending.startIndex + Int(number - first.record.number)
        pending[place].releases.append(item)
        if place == pending.endIndex - 1 { hurry() }
    }

    /// Releases something that no record carries: also the leadership must be confirmed after this moment, or a
    /// deposed leader would speak from the past (thesis, 6.4).
    func answer(_ item: Release) {
        if settings.planted == .refuseBeforeCommit { return perform(item) }
        unconfirmed.append(Unconfirmed(release: item, after: pending.last?.record.number))
        hurry()
        confirmNext()
    }

    private func confirmNext() {
        guard confirming.isEmpty, !unconfirmed.isEmpty, let term else { return }
        swap(&confirming, &unconfirmed)
        round += 1
        if log.confirm(round, term) { confirmed(round) }
    }

    /// The leadership stood after this round was asked for.
    func confirmed(_ round: UInt64) {
        guard round == self.round, isLeading else { return }
        let items = confirming
        confirming.removeAll(keepingCapacity: true)
        for item in items { release(item.release, after: item.after) }
        confirmNext()
    }

    private func perform(_ item: Release) {
        switch item {
        case .reply(.nobody, _): break
        case .reply(let slot, let result): effects.append(.reply(slot, result))
        case .soft(let message): effects.append(.soft(message))
        case .mark(let source, let predecessor):
            // Its own epoch is in no table; without it a shard would not hear how far it has taken its own messages.
            let senderEpoch = source == settings.id ? epoch : state.streams.epochs[source] ?? 0
            let mark = MarkPayload(
                shard: settings.id, epoch: epoch, senderEpoch: senderEpoch, mark: state.streams.marks[source] ?? 0,
                predecessor: predecessor)
            effects.append(.mark(to: source, mark))
        }
    }

    // MARK: every replica

    /// Something the log tells.
    func take(_ event: ShardLogEvent, at clock: Instant) throws(WireError) {
        switch event {
        case .restored(let index, let bytes):
            if settings.planted != .snapshotNotRestored { try restore(bytes, index: index) }
        case .committed(let records): for record in records { try committed(record, at: clock) }
        case .leading(let term): lead(in: term, at: clock)
        case .following: follow()
        case .confirmed(let round): confirmed(round)
        case .snapshotWanted(let index): beginSnapshot(through: index)
        }
    }

    private func committed(_ entry: CommittedRecord, at clock: Instant) throws(WireError) {
        let number = ShardRecord.number(of: entry.record)
        if isLeading, let first = pending.first, first.record.number == number {
            commitFirst(index: entry.index, at: clock)
        } else {
            precondition(pending.isEmpty, "a record of another leader is committed among this one's")
            let record = try ShardRecord(decoding: entry.record)
            compare(record.check)
            for change in record.changes {
                guard let cell = cell(change.entity) else { throw .unknownTag("entity kind of a record", 0) }
                willChange(change.entity)
                if settings.planted == .forgetfulFollower, record.number % 16 == 0 { continue }
                try cell.replay(change.events, at: change.time)
                arm(change.entity, cell)
                dropIfGone(change.entity)
            }
            absorb(record, index: entry.index)
            if isLeading { for target in targets(of: record) { flush(target, at: clock) } }
        }
        resolveOrphans(entry, number)
    }

    /// An entity of which nothing is left takes no room, here or in a snapshot.
    private func dropIfGone(_ entity: EntityID) {
        guard let cell = awake(entity), !cell.isCommitted else { return }
        if isChecked { stateHash.forget(entity) }
        if !cell.hasHistory { forget(entity) }
    }

    private func absorb(_ record: ShardRecord, index: UInt64) {
        let before = state.index
        state.apply(record, index: index, map: settings.map, planted: isLeading ? nil : settings.planted)
        for change in record.history { apply(change) }
        refreshRows()
        if case .format = record.cause { rehashLargeStates() }
        checkState(since: before)
        for kept in record.kept { overlay.requests[kept.key.scope] = nil }
        if !record.notices.isEmpty { publish(record.notices, index: index) }
        state.archive.letGo(at: state.time, settings.retention)
        if let part = state.archive.endPart(of: settings.archivePartBytes, at: state.time) {
            effects.append(.archive(part))
        }
    }

    /// The shards to which there may be something to send once a record is committed, in order.
    private func targets(of record: ShardRecord) -> [ShardID] {
        var targets: [ShardID] = []
        if case .peer(let shard, _) = record.cause { targets = [shard] }
        for message in record.outgoing {
            let target = settings.map.shard(of: message.target)
            let place = targets.insertionIndex(of: target)
            if place == targets.count || targets[place] != target { targets.insert(target, at: place) }
        }
        return targets
    }

    private func resolveOrphans(_ entry: CommittedRecord, _ number: UInt64?) {
        while let orphan = orphans.first {
            if orphan.number == number {
                for item in orphan.replies { perform(item) }
            } else if entry.term > orphan.term {
                // A later leader's record is committed: what is not in the log before it will never be.
                for case .reply(let slot, _) in orphan.replies { refuse(slot, .notExecuted(.notHere)) }
            } else {
                return
            }
            orphans.removeFirst()
        }
    }

    // MARK: leadership

    private func lead(in term: UInt64, at clock: Instant) {
        if isLeading { follow() }
        self.term = term
        overlay = ShardOverlay(over: state)
        if settings.planted == .loseTimersOnHandOff, state.epoch != 0 { forgetTimers() }
        if settings.planted == .forgetOutbox, state.epoch != 0 { state.streams.forgetOutboxes() }
        if state.epoch == 0 {
            append(ShardRecord(time: now(clock), cause: .genesis(epoch: settings.newEpoch)), releases: [])
        }
        for target in state.streams.known({ _ in true }) { state.streams.rewind(target, forgetting: true) }
        resume({ _ in true }, at: clock)
    }

    /// What was appended is taken back; the log will say what became of it.
    private func follow() {
        guard let ended = term else { return }
        term = nil
        untold = nil
        var touched: Set<EntityID> = []
        for entry in pending {
            for change in entry.record.changes { touched.insert(change.entity) }
            let replies = entry.releases.filter { if case .reply = $0 { true } else { false } }
            orphans.append(Orphan(number: entry.record.number, term: ended, since: ticks, replies: replies))
        }
        pending = []
        draft = nil
        unmarked = [:]
        for entity in touched.sorted() {
            guard let cell = awake(entity) else { continue }
            cell.discard()
            if cell.hasHistory { arm(entity, cell) } else { forget(entity) }
        }
        for item in confirming + unconfirmed {
            if case .reply(let slot, _) = item.release { refuse(slot, .notExecuted(.notHere)) }
        }
        for request in waiting.take(waitingSince: ticks) { refuse(request.slot, .notExecuted(.notHere)) }
        confirming = []
        unconfirmed = []
        overlay = ShardOverlay(over: state)
        giveUpOrphans(beyond: Self.orphanLimit, because: "the leader changed")
    }

    /// This replica is let go: whoever waits for it has an answer.
    func close() {
        follow()
        giveUpOrphans(beyond: 0, because: "the shard has moved to another node")
    }

    /// A node that is cut off hears of no next leader, and nothing else ends the calls that were made on it.
    func giveUpOldOrphans() {
        guard let oldest = orphans.first, ticks - oldest.since >= Self.orphanTimeoutTicks else { return }
        let young = orphans.count { ticks - $0.since < Self.orphanTimeoutTicks }
        giveUpOrphans(beyond: young, because: "the leader changed, and no next one was heard of")
    }

    private func giveUpOrphans(beyond limit: Int, because reason: String) {
        while orphans.count > limit {
            for case .reply(let slot, _) in orphans.removeFirst().replies { refuse(slot, .outcomeUnknown(reason)) }
        }
    }
}
