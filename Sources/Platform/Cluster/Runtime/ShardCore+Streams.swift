internal import Primitives

/// The streams between this shard and the others: receive, acknowledge, send again, and learn of recoveries.
extension ShardCore {
    /// Messages of another shard (or of this one), in order; what is known already is passed over.
    func receive(_ payload: StreamPayload, at clock: Instant) {
        guard isLeading else { return }
        learn(payload.source, epoch: payload.sourceEpoch, succeeding: 0, at: clock)
        // Also a sender that knows no epoch yet is told it first: its frame may be older than a recovery of this shard.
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
            if overlay.held.count >= HeldMessages.limit, isOffline(message.target) { break }
            take(message, .init(shard: payload.source, sequence: sequence), at: clock)
        }
        let count = (unmarked[payload.source] ?? 0) + payload.messages.count
        unmarked[payload.source] = count < Self.unmarkedLimit ? count : nil
        if count >= Self.unmarkedLimit { release(.mark(payload.source)) }
    }

    /// Tells other shards what of theirs has been taken in since the last time: they can forget it.
    func acknowledge() {
        guard !unmarked.isEmpty else { return }
        for source in unmarked.keys.sorted() {
            // Nobody waits for it: an open record keeps its time (``Entity/batchDelay``).
            if draft == nil {
                release(.mark(source))
            } else {
                pending[pending.endIndex - 1].releases.append(.mark(source))
            }
        }
        unmarked.removeAll(keepingCapacity: true)
    }

    /// How far another shard has taken this one's messages, and its epoch.
    func acknowledged(_ payload: MarkPayload, at clock: Instant) {
        guard isLeading else { return }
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

    /// A link to these shards' node is up: what may be lost is sent again, and the epochs are compared.
    func resume(_ shards: (ShardID) -> Bool, at clock: Instant) {
        guard isLeading else { return }
        for shard in state.streams.known(shards) {
            state.streams.rewind(shard)
            state.streams.doubt(shard)
            flush(shard, at: clock)
        }
        // Every shard hears the epoch unasked: this one may have forgotten with whom it had to do.
        for number in 0..<settings.map.shardCount where shards(ShardID(number)) && number != settings.id.number {
            release(.mark(ShardID(number)))
        }
    }

    private func knows(_ shard: ShardID, as theirs: UInt64) -> Bool {
        theirs == (shard == settings.id ? epoch : overlay.epochs[shard])
    }

    /// Answers a word whose two epochs are not those known here.
    /// - Parameter known: this shard's epoch, as the other one knows it; 0 for none.
    private func correct(_ shard: ShardID, whoKnows known: UInt64) {
        guard known != epoch, known != 0 else { return release(.mark(shard)) }
        // It drops all messages until it has this answer, and then sends its mark.
        state.streams.doubt(shard)
        release(.mark(shard, predecessor: known))
    }

    /// Sends again what was not acknowledged or answered in time.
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

    func flush(_ target: ShardID, at clock: Instant) {
        while let frame = state.streams.nextFrame(to: target, from: settings.id, epoch: epoch, at: clock) {
            effects.append(.stream(to: target, frame))
        }
    }

    /// Another shard's recovery epoch: when one was known before, what that shard held is gone, and every entity here
    /// that had to do with it reconciles in the same record (docs/models/recovery.md).
    ///
    /// A log replaces only the one that it names. A lost log has never heard of a later one, so none of its words brings it
    /// back, however late they come and whatever the clocks showed (docs/decisions/0035-epochs-of-streams.md).
    private func learn(_ shard: ShardID, epoch newEpoch: UInt64, succeeding predecessor: UInt64, at clock: Instant) {
        let known = overlay.epochs[shard]
        guard newEpoch != known, newEpoch != 0, shard != settings.id else { return }
        let isRecovery = known != nil
        // Of two logs that have spoken, the one that answers first may be lost already.
        let isAlone = overlay.disputes[shard].map { $0.epoch == newEpoch } ?? true
        guard !isRecovery || known == predecessor else {
            let due = clock + ShardStreams.resendAfter
            overlay.disputes[shard] = (isAlone ? newEpoch : nil, due, ShardStreams.disputeLimit)
            return
        }
        if isAlone { overlay.disputes[shard] = nil }
        var record = ShardRecord(time: now(clock), cause: .peer(shard, epoch: newEpoch))
        var releases: [Release] = []
        var confirmed: [Release] = []
        if isRecovery {
            record.history = recoveryHolds(about: shard)
            for (id, resident) in cells.sorted(by: { $0.key < $1.key }) where !isOffline(id) {
                let cell = resident.awakened(id.key)
                var context = context(at: clock)
                let decision = cell.decideRecovered(shard, leadingIn: term ?? 0, in: &context)
                random = context.random
                if !decision.events.isEmpty { wake(id, as: cell) }
                if !decision.events.isEmpty {
                    record.changes.append(.init(entity: id, time: record.time, events: decision.events))
                }
                collect(decision, of: id, into: &record, &releases, &confirmed)
            }
            overlay.marks[shard] = nil
            overlay.trims[shard] = nil
            releases.append(.mark(shard))
        }
        overlay.epochs[shard] = newEpoch
        append(record, releases: releases + confirmed)
        if isRecovery { for (id, resident) in cells { if case .awake(let cell) = resident { arm(id, cell) } } }
    }

    /// - Parameter place: where the message stands in its stream; the mark moves there.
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

    private func takeInOrder(_ message: StreamMessage, _ place: ShardRecord.StreamPlace?, at clock: Instant) {
        var record = record(of: place, at: clock)
        guard isOffline(message.target) else { return deliver(message, in: record) }
        record.history = [.hold(message)]
        append(record, releases: [])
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
        }
        return record
    }
}
