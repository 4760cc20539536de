internal import NodeLog
internal import Primitives

/// The message streams between this shard and the others: receiving, acknowledging, retransmitting, and detecting
/// recoveries.
extension ShardCore {
    /// Receives messages from a shard, which may be this one, in order. Duplicates are skipped.
    func receive(_ payload: StreamPayload, at clock: Instant) {
        guard isLeading else { return }
        learn(payload.source, epoch: payload.sourceEpoch, succeeding: 0, at: clock)
        // A sender that knows no epoch must also learn it first, because its frame may predate a recovery of this
        // shard.
        guard knows(payload.source, as: payload.sourceEpoch), payload.targetEpoch == epoch else {
            return correct(payload.source, whoKnows: payload.targetEpoch)
        }
        for (offset, message) in payload.messages.enumerated() {
            let sequence = payload.first + UInt64(offset)
            let mark = overlay.marks[payload.source] ?? 0
            if sequence <= mark {
                if settings.planted == .doubleDelivery { take(message, nil, at: clock) }
                continue
            }
            guard sequence == mark + 1 else { break }
            let isOwn = payload.source == settings.id
            guard isOwn ? canTakeStreamed(for: message.target) : canReceive(for: message.target) else { break }
            take(message, .init(shard: payload.source, sequence: sequence), at: clock)
        }
        let count = (unmarked[payload.source] ?? 0) + payload.messages.count
        unmarked[payload.source] = count < Self.unmarkedLimit ? count : nil
        if count >= Self.unmarkedLimit { release(.mark(payload.source)) }
    }

    /// Acknowledges the messages received since the last acknowledgement, so that their senders can drop them.
    func acknowledge() {
        guard !unmarked.isEmpty else { return }
        for source in unmarked.keys.sorted() {
            // No caller waits for an acknowledgement, so it does not seal an open record early (``Entity/batchDelay``).
            if draft == nil {
                release(.mark(source))
            } else {
                pending[pending.endIndex - 1].releases.append(.mark(source))
            }
        }
        unmarked.removeAll(keepingCapacity: true)
    }

    /// Handles another shard's acknowledgement, which also carries its epoch.
    func acknowledged(_ payload: MarkPayload, at clock: Instant) {
        guard isLeading, !collectAnnouncement(payload) else { return }
        learn(payload.shard, epoch: payload.epoch, succeeding: payload.predecessor, at: clock)
        guard knows(payload.shard, as: payload.epoch), payload.senderEpoch == epoch || payload.senderEpoch == 0 else {
            return correct(payload.shard, whoKnows: payload.senderEpoch)
        }
        guard payload.senderEpoch == epoch else { return }
        let isNew = state.streams.acknowledge(payload.shard, upTo: payload.mark, at: clock)
        if isNew { overlay.trims[payload.shard] = payload.mark }
        let mayBeLost = state.streams.confirmsDoubt(payload.shard)
        if mayBeLost { state.streams.rewind(payload.shard) }
        if mayBeLost || isNew { flush(payload.shard, at: clock) }
    }

    /// Sets a mark aside if it only announces a shard's first epoch, and no message waits for that epoch. In a new
    /// cluster every shard announces itself to every other, which would take a record for each pair.
    private func collectAnnouncement(_ payload: MarkPayload) -> Bool {
        let shard = payload.shard
        guard overlay.epochs[shard] == nil, state.streams.outboxes[shard] == nil, shard != settings.id,
            payload.epoch != 0, payload.senderEpoch == 0 || payload.senderEpoch == epoch
        else { return false }
        if let announced = overlay.announced[shard] { return announced == payload.epoch }
        if overlay.announced.isEmpty { effects.append(.logAnnouncedEpochs) }
        overlay.announced[shard] = payload.epoch
        return true
    }

    func logAnnouncedEpochs(at clock: Instant) {
        guard isLeading, !overlay.announced.isEmpty else { return }
        let epochs = exchange(&overlay.announced, with: [:])
        guard overlay.format >= .v25 else {
            for (shard, epoch) in epochs.sorted(by: { $0.key < $1.key }) {
                learn(shard, epoch: epoch, succeeding: 0, at: clock)
            }
            return
        }
        overlay.epochs = epochs.merging(overlay.epochs) { $1 }
        append(ShardRecord(time: now(clock), cause: .peers(epochs)), releases: [])
    }

    /// Retransmits unacknowledged messages to these shards and compares epochs, after their link or leader has changed.
    func resume(_ shards: [ShardID], at clock: Instant) {
        // A new log announces itself to all shards anyway, once its first record is committed.
        if isLeading, state.epoch != 0 { greet(shards, at: clock) }
    }

    /// Sends these shards their unacknowledged messages and this shard's epoch.
    func greet(_ shards: [ShardID], at clock: Instant) {
        for shard in shards where state.streams.knows(shard) {
            state.streams.rewind(shard)
            state.streams.doubt(shard)
            flush(shard, at: clock)
        }
        // Send the epoch to every shard, because this one may have lost the record of which shards it has talked to.
        for shard in shards where shard.number < settings.map.shardCount && shard != settings.id {
            release(.mark(shard))
        }
    }

    private func knows(_ shard: ShardID, as theirs: UInt64) -> Bool {
        theirs == (shard == settings.id ? epoch : overlay.epochs[shard])
    }

    /// Responds to a frame whose epochs do not match those known here.
    /// - Parameter known: this shard's epoch as the other shard knows it; 0 if it knows none.
    private func correct(_ shard: ShardID, whoKnows known: UInt64) {
        // The two shards would correct each other without end.
        guard overlay.postponed[shard] == nil else { return }
        guard known != epoch, known != 0 else { return release(.mark(shard)) }
        // The other shard drops all messages until it has this response, and then sends its mark.
        state.streams.doubt(shard)
        release(.mark(shard, predecessor: known))
    }

    /// Retransmits the messages and epoch queries that got no response in time.
    func resendStalled(at clock: Instant) {
        guard isLeading else { return }
        for shard in state.streams.stalled(at: clock) {
            state.streams.rewind(shard)
            flush(shard, at: clock)
        }
        for (shard, dispute) in overlay.disputes.sorted(by: { $0.key < $1.key }) where dispute.due <= clock {
            overlay.disputes[shard] =
                dispute.left > 1 ? (dispute.epoch, clock + ShardStreams.resendAfter, dispute.left - 1) : nil
            release(.mark(shard))
        }
    }

    /// Reconciles with the recovered shards that had to wait for the directory, or for a newer format.
    func resumeRecoveries(at clock: Instant) {
        guard isLeading, overlay.format >= .v25, !overlay.postponed.isEmpty else { return }
        for (shard, epoch) in exchange(&overlay.postponed, with: [:]).sorted(by: { $0.key < $1.key }) {
            learn(shard, epoch: epoch, succeeding: overlay.epochs[shard] ?? 0, at: clock)
        }
    }

    func flush(_ target: ShardID, at clock: Instant) {
        while let frame = state.streams.nextFrame(to: target, from: settings.id, epoch: epoch, at: clock) {
            settings.work.count(.streamMessages, frame.messages.count)
            effects.append(.stream(to: target, frame))
        }
    }

    /// Records another shard's recovery epoch. If a different one was known before, that shard has lost its state, and
    /// every entity here that depended on it reconciles in the same record (docs/models/recovery.md).
    ///
    /// A new epoch replaces only the one that it names as its predecessor. A lost log never knew a later epoch, so its
    /// frames cannot bring it back, however late they arrive and whatever the clocks show
    /// (docs/decisions/0035-epochs-of-streams.md).
    private func learn(_ shard: ShardID, epoch newEpoch: UInt64, succeeding predecessor: UInt64, at clock: Instant) {
        if let first = overlay.announced.removeValue(forKey: shard) {
            learn(shard, epoch: first, succeeding: 0, at: clock)
        }
        let known = overlay.epochs[shard]
        guard newEpoch != known, newEpoch != 0, shard != settings.id, overlay.postponed[shard] == nil else { return }
        let isRecovery = known != nil
        // If frames from two unknown epochs have arrived, the one that responds first may already be lost.
        let isAlone = overlay.disputes[shard].map { $0.epoch == newEpoch } ?? true
        guard !isRecovery || known == predecessor else {
            let due = clock + ShardStreams.resendAfter
            overlay.disputes[shard] = (isAlone ? newEpoch : nil, due, ShardStreams.disputeLimit)
            return
        }
        if isAlone { overlay.disputes[shard] = nil }
        if isRecovery, !canReconcile { return overlay.postponed[shard] = newEpoch }
        var record = ShardRecord(time: now(clock), cause: .peer(shard, epoch: newEpoch))
        var releases: [Release] = []
        var confirmed: [Release] = []
        if isRecovery {
            record.history = recoveryHolds(about: shard)
            for (id, resident) in cells.sorted(by: { $0.key < $1.key }) where !isOffline(id) {
                let cell = resident.activated(id.key)
                var context = context(at: clock)
                let decision = cell.decideRecovered(shard, leadingIn: term ?? 0, in: &context)
                random = context.random
                if !decision.events.isEmpty { wake(id, as: cell) }
                if !decision.events.isEmpty {
                    record.changes.append(.init(entity: id, time: record.time, events: decision.events))
                }
                collect(decision, of: id, into: &record, &releases, &confirmed)
            }
            // The events are only staged so far. Sealing adds acknowledgements to the record.
            if overlay.format < .v25, record.encoded.count > LogLimits.entryBytes - Self.sharedBytes {
                overlay.postponed[shard] = newEpoch
                return effects.append(.recoveryPostponed(shard))
            }
            overlay.marks[shard] = nil
            overlay.trims[shard] = nil
            local.registration = .due
            releases.append(.mark(shard))
        }
        overlay.epochs[shard] = newEpoch
        append(record, releases: releases + confirmed)
        if isRecovery { for (id, resident) in cells { if case .active(let cell) = resident { arm(id, cell) } } }
    }

    /// - Parameter place: the message's position in its stream, which becomes the new mark.
    private func take(_ message: StreamMessage, _ place: ShardRecord.StreamPlace?, at clock: Instant) {
        if settings.planted == .noFIFO, place != nil, message.target.kind == .agent {
            if let held = heldBack {
                heldBack = nil
                defer { take(held, nil, at: clock) }
                return takeInOrder(message, place, at: clock)
            }
            if random.chance(100) {
                heldBack = message
                return append(record(of: place, at: clock), releases: [])
            }
        }
        takeInOrder(message, place, at: clock)
    }

    /// Returns false if a logged message for this entity can be neither decided nor held.
    func canReceive(for entity: EntityID) -> Bool {
        if overlay.held.count == 0 { return true }
        return (overlay.held.count - overlay.heldBacklog < HeldMessages.limit && !isFlooded(entity))
            || !isOffline(entity)
    }

    func takeInOrder(_ message: StreamMessage, _ place: ShardRecord.StreamPlace?, at clock: Instant) {
        var record = record(of: place, at: clock)
        if place?.shard == settings.id, let target = knownShard(of: message.target), target != settings.id {
            record.outgoing = [message.routed(to: target, in: settings.map)]
            return append(record, releases: [])
        }
        guard isOffline(message.target) else { return deliver(message, in: record) }
        record.history = [.hold(message)]
        append(record, releases: [])
        if isFlooded(message.target) { effects.append(.unreadable(message.target, isFlooded: true)) }
        // The local messages may stem from `serveWaiting`, which is not reentrant.
        if local.isDelivering { return effects.append(.moved(message.target)) }
        serveWaiting(for: message.target, at: clock)
    }

    func deliver(_ message: StreamMessage, in record: ShardRecord) {
        guard let cell = cell(message.target) else { return append(record, releases: []) }
        process(message.target, cell, .bytes(method: message.method, message.payload), record)
    }

    private func record(of place: ShardRecord.StreamPlace?, at clock: Instant) -> ShardRecord {
        var record = ShardRecord(time: now(clock))
        if let place {
            overlay.marks[place.shard] = place.sequence
            record.marks = [place]
            if place.shard == settings.id { local.dropFirstStreamed() }
        }
        return record
    }
}
