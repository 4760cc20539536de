internal import Primitives

extension QueueState {
    /// Updates the statistics for an event. Call it before the event is applied.
    mutating func count(_ event: QueueEvent, at time: Instant) {
        switch event {
        case .enqueued(let entry, let waitingSince, _):
            guard entry.isOffered, !entry.isAhead(of: time, waitingSince) else { return }
            figures.count(entry.media, entry.routing.skills.map(\.skill), at: time) { $0.offered += 1 }
        case .timePassed(let ticket):
            // A callback becomes due. A retry was already counted as offered.
            guard let queued = tickets[ticket], queued.state == .scheduled, queued.lastAttempt == 0 else { return }
            count(queued, at: time) { $0.offered += 1 }
        case .connected(let ticket):
            guard let queued = tickets[ticket], queued.isCounted else { return }
            let (wait, isInTime) = answer(queued, at: time)
            if let estimate = queued.waitEstimate { figures.ended(estimate, queued.media, after: wait) }
            if !queued.awaitsReply { count(queued, at: time) { $0.answer(after: wait, isInTime: isInTime) } }
        case .replyAwaited(let ticket):
            guard let queued = tickets[ticket], case .connected(_, let since) = queued.state else { return }
            uncountAnswer(queued, since)
        case .replySettled(let conversation, let isReplied):
            guard let awaited = awaitedReplies[conversation] else { return }
            endWait(of: awaited, repliedAfter: isReplied ? max(.zero, time - awaited.entered) : nil, at: time)
        case .replyCorrected(let entry, let old, let new):
            // The conversation's clock can be ahead of this shard's.
            if let old { resumeWait(of: entry, repliedAfter: old.wait, at: min(old.time, time)) }
            if let new { endWait(of: entry, repliedAfter: new.wait, at: min(new.time, time)) }
        case .returned(let ticket, let outcome, _):
            guard let queued = tickets[ticket], queued.isCounted || queued.isPassedOn else { return }
            if case .connected(_, let since) = queued.state { return uncountAnswer(queued, since) }
            count(queued, at: time) { counts in
                counts.unanswered += outcome == .unanswered ? 1 : 0
                counts.declined += outcome == .declined ? 1 : 0
            }
        case .postponed(let ticket, _):
            guard let queued = tickets[ticket], case .connected(_, let since) = queued.state else { return }
            if queued.isCounted { return uncountAnswer(queued, since) }
            // An agent began this call, so it was never counted. From now on it is offered like any callback.
            count(queued, at: time) { $0.offered += 1 }
        case .flowedOut(let ticket):
            if let queued = tickets[ticket] { count(queued, at: time) { $0.flowOuts += 1 } }
        case .closed(let ticket, let closing):
            guard let queued = tickets[ticket], queued.isCounted || queued.isPassedOn && queued.isConnected else {
                return
            }
            closed(queued, closing, at: time)
        case .handled(let work): figures.handled(work, at: time)
        case .coded(let work, let before): figures.coded(work, insteadOf: before, at: time)
        case .changed(let ticket, let routing, _):
            guard let queued = tickets[ticket], queued.isCounted, queued.state != .scheduled else { return }
            let known = Set(queued.routing.skills.map(\.skill))
            let added = Set(routing.skills.map(\.skill)).subtracting(known).sorted()
            if !added.isEmpty { figures.asks(added, queued.rankedMedia, at: time) }
        case .counted(let ticket, let counts):
            if let queued = tickets[ticket] { count(queued, at: time) { $0 = $0 + counts } }
        case .skillsRemoved(let skills, let media): figures.drop(skills, media, at: time)
        case .turnedAway(let media, let line): figures.turnAway(media, from: line, at: time)
        case .estimated, .lineChanged, .scoresPublished, .scoresRemoved: break
        case .configured, .held, .alerting, .staged, .ruleAsked, .numberClaimed, .told, .rankWanted, .reranked: break
        }
    }

    private mutating func count(_ queued: QueuedTicket, at time: Instant, _ change: (inout ContactCounts) -> Void) {
        figures.count(queued.rankedMedia, queued.routing.skills.map(\.skill), at: time, change)
    }

    /// Returns the ticket's wait in this queue, and whether it met the service level.
    private func answer(_ queued: QueuedTicket, at time: Instant) -> (wait: TimeSpan, isInTime: Bool) {
        let wait = time - queued.entered
        return (wait, meetsTarget(wait, queued.rankedMedia))
    }

    private func meetsTarget(_ wait: TimeSpan?, _ media: MediaType) -> Bool {
        guard let wait, let target = settings.answerTime(of: media) else { return false }
        return wait <= target
    }

    private mutating func endWait(of awaited: AwaitedReply, repliedAfter wait: TimeSpan?, at time: Instant) {
        let isInTime = meetsTarget(wait, awaited.media)
        figures.count(awaited.media, awaited.skills, at: time) { counts in
            if let wait { counts.answer(after: wait, isInTime: isInTime) } else { counts.otherExits += 1 }
        }
    }

    /// Undoes ``endWait(of:repliedAfter:at:)``.
    private mutating func resumeWait(of awaited: AwaitedReply, repliedAfter wait: TimeSpan?, at time: Instant) {
        let isInTime = meetsTarget(wait, awaited.media)
        figures.count(awaited.media, awaited.skills, at: time) { counts in
            guard let wait else { return counts.otherExits -= min(counts.otherExits, 1) }
            counts.takeBackAnswer(after: wait, isInTime: isInTime)
        }
    }

    /// Takes back the answer that was counted when an agent accepted, if there was one.
    private mutating func uncountAnswer(_ queued: QueuedTicket, _ since: Instant) {
        guard queued.isCounted, !queued.awaitsReply else { return }
        let (wait, isInTime) = answer(queued, at: since)
        count(queued, at: since) { $0.takeBackAnswer(after: wait, isInTime: isInTime) }
    }

    private mutating func closed(_ queued: QueuedTicket, _ closing: QueueEvent.Closing, at time: Instant) {
        switch closing {
        case .over: break
        case .transferred: if queued.isConnected { count(queued, at: time) { $0.transfers += 1 } }
        case .abandoned:
            // A connected ticket is no abandon, and a leaving ticket counts as a flow-out.
            guard !queued.isConnected, queued.progress.stage != .leaving else { return }
            let wait = time - queued.entered
            if let estimate = queued.waitEstimate { figures.ended(estimate, queued.media, after: wait) }
            count(queued, at: time) { counts in
                counts.abandoned += 1
                counts.shortAbandons += wait < QueueFigures.shortAbandon ? 1 : 0
                counts.longestWait = max(counts.longestWait, wait)
            }
        }
    }
}

extension QueuedTicket {
    /// Whether the ticket represents a new contact that waits, or waited, in the waiting list.
    var isCounted: Bool { role == .owner && assignment == nil && !isFollowUp && !isPassedOn }
}

extension ContactCounts {
    fileprivate mutating func answer(after wait: TimeSpan, isInTime: Bool) {
        answered += 1
        answeredInTime += isInTime ? 1 : 0
        waited = waited + wait
        longestWait = max(longestWait, wait)
    }

    fileprivate mutating func takeBackAnswer(after wait: TimeSpan, isInTime: Bool) {
        answered -= min(answered, 1)
        answeredInTime -= isInTime ? min(answeredInTime, 1) : 0
        waited = max(.zero, waited - wait)
    }
}
