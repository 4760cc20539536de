internal import Primitives

/// A shard's use of its log: the leader appends records and releases their outputs, and every replica applies them.
extension ShardCore {
    // MARK: The leader

    /// Adds a decision to the open record. Decisions that no caller waits for are batched.
    /// - Parameters:
    ///   - releases: the outputs to send once the record is committed.
    ///   - timeout: how long the decision may wait for others to share its record.
    func append(_ decided: ShardRecord, releases: [Release], within timeout: TimeSpan = batchDelay) {
        precondition(isLeading, "shard \(settings.id) appends without leading")
        let size = decided.size
        // Start a new record for an erasure: it drops the cached replies of earlier records, but not those of its own.
        let needsNewRecord = decided.cause != .work || !decided.forgotten.isEmpty
        if local.isDelivering {
            dropOpenReplies(of: decided.forgotten)
        } else if let draft, needsNewRecord || draft.size + size > Self.sharedBytes {
            seal()
        }
        var draft = draft ?? begin(decided)
        draft.size += size
        draft.due = min(draft.due, decided.time + timeout)
        let place = pending.endIndex - 1
        let number = pending[place].record.number
        overlay.note(decided, number: number, stubs: state.history.stubs)
        for change in decided.changes { active(change.entity)?.logged(as: number, time: change.time) }
        for message in decided.outgoing where message.shard(in: settings.map) == settings.id {
            local.addStreamed(message)
        }
        pending[place].record.join(decided)
        pending[place].releases.join(releases)
        self.draft = draft
        if decided.cause != .work { return seal() }
        if draft.isAwaited { return }
        // Messages and replies are waiting for the commit.
        if !releases.isEmpty || !decided.outgoing.isEmpty || decided.hasAwaitedEvent { hurry() }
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

    /// Requests that the open record be sealed, because a caller waits for it. The work already queued on this loop
    /// runs first, since it may add more decisions to the record.
    func hurry() {
        guard draft?.isAwaited == false else { return }
        draft?.isAwaited = true
        effects.append(.seal)
    }

    /// Passes the open record to the log.
    func seal() {
        guard let size = draft?.size, let term else { return }
        draft = nil
        let place = pending.endIndex - 1
        if !overlay.trims.isEmpty {
            pending[place].record.trims = overlay.trims.sorted { $0.key < $1.key }
                .map { .init(shard: $0.key, sequence: $0.value) }
            overlay.trims.removeAll(keepingCapacity: true)
        }
        pending[place].record.check = unsentCheck
        unsentCheck = nil
        let record = pending[place].record
        // The log keeps these bytes in memory until the next snapshot.
        var writer = ByteWriter(reserving: size + 256)
        writer.write(record)
        let isAwaited = record.hasAwaitedEvent
        guard let index = submit(writer.bytes.trimmed, term: term, isAwaited: isAwaited) else { return }
        precondition(pending.count == 1, "a record is committed before an earlier one")
        commitFirst(index: index, at: record.time)
    }

    /// Handles the commit of this leader's oldest pending record.
    private func commitFirst(index: UInt64, at clock: Instant) {
        let first = pending.removeFirst()
        for (place, change) in first.record.changes.enumerated() where !first.record.changesAgain(after: place) {
            willChange(change.entity)
            active(change.entity)?.commit(upTo: first.record.number)
            dropIfGone(change.entity)
        }
        absorb(first.record, index: index)
        for target in targets(of: first.record) { flush(target, at: clock) }
        for item in first.releases { perform(item) }
    }

    /// Sends an output once the newest record that exists now is committed.
    func release(_ item: Release) { release(item, after: pending.last?.record.number) }

    /// Sends an output once the record with this number is committed.
    func release(_ item: Release, after number: UInt64?) {
        // Holding the first entry itself would make each append copy all its releases.
        guard let number, let first = pending.first?.record.number, number >= first else { return perform(item) }
        let place = pending.startIndex + Int(number - first)
        pending[place].releases.append(item)
        if place == pending.endIndex - 1 { hurry() }
    }

    /// Sends an output that has no record of its own. It also waits for the leadership to be confirmed after this
    /// moment, because a deposed leader would otherwise reply from stale state (thesis, 6.4).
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

    /// Handles the confirmation that this replica still led after this round was requested.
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
            // The table lacks this shard's own epoch, which is needed to acknowledge messages that it sends to itself.
            let senderEpoch = source == settings.id ? epoch : state.streams.epochs[source] ?? 0
            let mark = MarkPayload(
                shard: settings.id, epoch: epoch, senderEpoch: senderEpoch, mark: state.streams.marks[source] ?? 0,
                predecessor: predecessor)
            settings.work.count(.acknowledgements)
            effects.append(.mark(to: source, mark))
        }
    }

    // MARK: Every replica

    /// Handles an event from the log.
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
        var bytes = entry.record
        if RecordFragment.isFragment(bytes) {
            guard let whole = try assemble(try RecordFragment(decoding: bytes), index: entry.index) else { return }
            bytes = whole
        }
        let number = ShardRecord.number(of: bytes)
        if isLeading, !pending.isEmpty, pending[pending.startIndex].record.number == number {
            commitFirst(index: entry.index, at: clock)
        } else {
            precondition(pending.isEmpty, "a record of another leader is committed among this one's")
            let record = try ShardRecord(decoding: bytes)
            compare(record.check)
            for (place, change) in record.changes.enumerated() {
                guard let cell = cell(change.entity) else { throw .unknownTag("entity kind of a record", 0) }
                willChange(change.entity)
                if settings.planted == .forgetfulFollower, record.number % 16 == 0 { continue }
                try cell.replay(change.events, at: change.time)
                if !record.changesAgain(after: place) { arm(change.entity, cell) }
                dropIfGone(change.entity)
            }
            absorb(record, index: entry.index)
            if isLeading { for target in targets(of: record) { flush(target, at: clock) } }
        }
        resolveOrphans(entry, number)
    }

    /// Removes an entity whose state is empty again, so that it takes no space in memory or in snapshots.
    private func dropIfGone(_ entity: EntityID) {
        guard let cell = active(entity), !cell.isCommitted else { return }
        if isChecked { stateHash.forget(entity) }
        if !cell.hasHistory { forget(entity) }
    }

    private func absorb(_ record: ShardRecord, index: UInt64) {
        let before = state.index
        state.apply(record, index: index, map: settings.map, planted: isLeading ? nil : settings.planted)
        for change in record.history { apply(change) }
        refreshRows()
        if case .format = record.cause {
            rehashLargeStates()
            for id in exchange(&indexes.oversized, with: []) { markIndexStale(id) }
        }
        checkState(since: before)
        for kept in record.kept { overlay.requests[kept.key.scope] = nil }
        let notices = state.large.finishRecord(publishing: record.notices, bytes: fragmentBytes)
        if !notices.isEmpty { publish(notices, index: index) }
        dropExpiredParts()
        if let part = state.archive.endPart(of: settings.archivePartBytes, at: state.time) {
            effects.append(.archive(part))
        }
    }

    /// Returns the shards that may have messages to receive once a record is committed, in order.
    private func targets(of record: ShardRecord) -> [ShardID] {
        var targets: [ShardID] = []
        if case .peer(let shard, _) = record.cause { targets = [shard] }
        if case .peers(let epochs) = record.cause { targets = state.streams.targets(among: epochs) }
        for message in record.outgoing {
            let target = message.shard(in: settings.map)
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
                // A later leader's record is committed, so an orphan that does not precede it will never be.
                for case .reply(let slot, _) in orphan.replies { refuse(slot, .notExecuted(.notHere)) }
            } else {
                return
            }
            orphans.removeFirst()
        }
    }

    // MARK: Leadership

    private func lead(in term: UInt64, at clock: Instant) {
        if isLeading { follow() }
        self.term = term
        softRepeats = SoftRepeats()
        overlay = ShardOverlay(over: state)
        if settings.planted == .loseTimersOnHandOff, state.epoch != 0 { forgetTimers() }
        if settings.planted == .forgetOutbox, state.epoch != 0 { state.streams.forgetOutboxes() }
        for message in state.streams.unreceived(within: settings.id) { local.addStreamed(message) }
        if state.epoch == 0 {
            append(ShardRecord(time: now(clock), cause: .genesis(epoch: settings.newEpoch)), releases: [])
        }
        for target in Array(state.streams.outboxes.keys) { state.streams.rewind(target, forgetting: true) }
        greet(settings.map.groups, at: clock)
    }

    /// Steps down and rolls back the uncommitted records. They become orphans until the log reveals their outcome.
    private func follow() {
        guard let ended = term else { return }
        term = nil
        unsentCheck = nil
        var touched: Set<EntityID> = []
        for entry in pending {
            for change in entry.record.changes { touched.insert(change.entity) }
            let replies = entry.releases.filter { if case .reply = $0 { true } else { false } }
            orphans.append(Orphan(number: entry.record.number, term: ended, since: ticks, replies: replies))
        }
        pending = []
        draft = nil
        local = LocalMessages()
        unmarked = [:]
        for entity in touched.sorted() {
            guard let cell = active(entity) else { continue }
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

    /// Closes this replica, and fails all calls that wait for it.
    func close() {
        follow()
        giveUpOrphans(beyond: 0, because: "the shard has moved to another node")
    }

    /// Fails old orphans. An isolated node never learns of a new leader, and nothing else would end the calls made on
    /// it.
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
