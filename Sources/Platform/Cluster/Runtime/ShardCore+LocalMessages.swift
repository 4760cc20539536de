internal import Primitives

/// Delivers the messages between the entities of this shard without waiting for a commit.
///
/// The record that has the cause of a logged message also has the receiver's decision, or else the message itself: held
/// for an entity on disk, or in the shard's stream to itself. So the message takes effect exactly once, whichever
/// records are committed. Followers only apply events, and need not have the leader's bound.
///
/// A soft message may stem from uncommitted state here, because the receiver's outputs wait for the same commit, and
/// its soft state ends with the leadership.
extension ShardCore {
    /// The size of the open record at which local delivery stops.
    private static let localBytes = 4 * sharedBytes

    /// Older formats cannot log a record of any size, which the receivers' decisions may need.
    var deliversLocally: Bool { settings.localMessages > 0 && overlay.format >= .v25 }

    /// Delivers the waiting messages, and those that follow from them, up to the bound.
    func deliverLocalMessages(at clock: Instant) {
        guard !local.isDelivering else { return }
        local.isDelivering = true
        var position = 0
        var count = 0
        while count < settings.localMessages, draft?.size ?? 0 < Self.localBytes, deliverNext(&position, at: clock) {
            count += 1
        }
        settings.work.count(.localMessages, count)
        if position < local.new.count { postpone(local.new[position...], at: clock) }
        local.new.removeAll(keepingCapacity: local.new.count <= 1_024)
        local.afterOthers = []
        local.isDelivering = false
        requestContinuation()
    }

    func continueLocalMessages(at clock: Instant) {
        guard local.isContinuing else { return }
        deliverLocalMessages(at: clock)
        local.isContinuing = false
        requestContinuation()
    }

    /// Drops the open record's cached replies of erased entities. The commit drops only those of earlier records.
    func dropOpenReplies(of owners: [UInt64]) {
        guard !owners.isEmpty, draft != nil else { return }
        let place = pending.endIndex - 1
        for kept in pending[place].record.kept where owners.contains(kept.owner) {
            overlay.requests[kept.key.scope] = nil
        }
        pending[place].record.kept.removeAll { owners.contains($0.owner) }
    }

    /// Returns false if no message can be delivered.
    /// - Parameter position: the index of the first undelivered message in ``LocalMessages/new``.
    private func deliverNext(_ position: inout Int, at clock: Instant) -> Bool {
        if let message = local.deferred.popFirst() {
            deliverSoft(message, at: clock)
        } else if !local.streamed.isEmpty {
            // New messages must not overtake the stream. If they waited for it instead, a busy shard's stream would
            // never be empty again. The mark cannot be committed before the message, because both are in this log.
            return takeFirstStreamed(at: clock)
        } else if position < local.new.count {
            let message = local.new[position]
            if message.delivery == .logged {
                guard canReceive(for: message.target) else { return false }
                takeInOrder(StreamMessage(message), nil, at: clock)
            } else {
                deliverSoft(message, at: clock)
            }
            position += 1
        } else {
            // These messages replace timers. Past the bound the timers apply again, so that no retry can spin.
            guard !local.isContinuing, let message = local.afterOthers.popFirst() else { return false }
            deliverSoft(message, at: clock)
        }
        return true
    }

    private func deliverSoft(_ message: Outgoing, at clock: Instant) {
        guard !isOffline(message.target), let cell = cell(message.target) else { return }
        let input = message.command.map(CommandInput.typed) ?? .bytes(method: message.method, message.payload)
        process(message.target, cell, input, ShardRecord(time: now(clock)))
    }

    /// Adds the logged messages to the stream, and defers the others.
    private func postpone(_ messages: ArraySlice<Outgoing>, at clock: Instant) {
        var record = ShardRecord(time: now(clock))
        for message in messages {
            if message.delivery == .logged {
                record.outgoing.append(routed(message))
            } else if local.deferred.count < LocalMessages.deferredLimit {
                local.deferred.append(message)
            } else {
                answer(.soft(message))
            }
        }
        if !record.outgoing.isEmpty { append(record, releases: []) }
    }

    private func requestContinuation() {
        guard !local.deferred.isEmpty else { return local.deferred = [] }
        guard !local.isContinuing else { return }
        local.isContinuing = true
        // A full record must be sealed first.
        hurry()
        effects.append(.continueLocalMessages)
    }
}
