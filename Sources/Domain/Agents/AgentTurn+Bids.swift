internal import Primitives

/// What queues bid, what the agent says of itself, and its timers.
extension AgentTurn {
    mutating func take(_ bids: [Bid], areTentative: Bool) {
        guard let first = bids.first else { return }
        let batch = bids.filter { $0.queue == first.queue && $0.media == first.media }
        let capacity = capacity
        guard state.takesOffers else { return }
        guard batch.contains(where: { capacity.free($0.media, $0.label) > 0 }) else {
            return soft.expectBids(after: [first], in: context)
        }
        soft.keep(batch, areTentative: areTentative, at: context.now)
        soft.forget(above: first) { capacity.free($0.media, $0.label) > 0 }
        guard batch.contains(where: { !isInHand($0.ticket) }) else { return }
        if soft.windowEnds == nil { soft.windowEnds = context.now + context.bidWindow }
    }

    private func isInHand(_ ticket: Ticket) -> Bool { state.slots.contains { $0.ticket == ticket } }

    /// Those for tickets that are not in hand already, the highest first.
    func ranked(_ bids: [Bid]) -> [Bid] {
        bids.filter { !isInHand($0.ticket) }.sorted { ($0.rank, $0.ticket) < ($1.rank, $1.ticket) }
    }

    /// The bids in hand that rank higher than a push, the best first.
    struct HigherBids {
        /// Those that fit beside each other.
        var bids: [Bid] = []
        var unfitting: [Bid] = []
        /// False where they claim every slot that the push could take, or where it would keep away one that may come before it.
        var leaveRoom = true
    }

    func higherBids(than work: OfferedWork) -> HigherBids {
        var higher = HigherBids()
        let claims = ranked(soft.claims(at: context.now)).filter { beats($0, work) }
        if claims.isEmpty { return higher }
        var (claimed, taken) = (capacity, capacity)
        taken.add(AgentSlot(reserved: work, since: context.now))
        for bid in claims where higher.leaveRoom {
            guard claimed.free(bid.media, bid.label) > 0 else {
                higher.unfitting.append(bid)
                continue
            }
            let slot = AgentSlot(award: bid, reservation: 0)
            claimed.add(slot)
            higher.bids.append(bid)
            higher.leaveRoom = claimed.free(work.media, work.label) > 0 && taken.free(bid.media, bid.label) > 0
            taken.add(slot)
        }
        return higher
    }

    /// Whether a queue that has bid above `work` has yet to say what it has for the room that the agent has now. It bids
    /// one medium at a time: behind an email, be it awarded or not, may stand a chat (promise 4).
    func expectsHigherBid(than work: OfferedWork, behind higher: HigherBids) -> Bool {
        if context.hasInstantDelivery { return false }
        // Where those that fit leave no room, the push is refused for their sake.
        let hidesMore = (higher.unfitting + (higher.leaveRoom ? higher.bids : [])).contains { bid in
            !soft.claims(at: context.now).contains { $0.queue == bid.queue && $0.media == work.media }
        }
        return hidesMore || soft.outdatedBids(hiding: work.media, at: context.now).contains { beats($0, work) }
    }

    /// Within its queue a push is the best there is.
    private func beats(_ bid: Bid, _ work: OfferedWork) -> Bool {
        bid.queue != work.queue && (bid.rank, bid.ticket) < (work.rank, work.ticket)
    }

    /// The window is over: the best bid that fits is awarded. The others stay in hand until nothing is free: when the
    /// award comes to nothing, the next of its queue competes with them, and what is pushed meanwhile competes with them
    /// for the slots that are left. These go by the bids of a window of their own, which their announcement opens.
    /// - Parameter mayAsk: about tentative bids; who has just awarded in vain is fresh again whatever it does.
    mutating func awardBids(mayAsk: Bool) {
        soft.windowEnds = nil
        let capacity = capacity
        let fitting = ranked(soft.bids).filter { capacity.free($0.media, $0.label) > 0 }
        guard state.takesOffers, let best = context.planted == .lowestBid ? fitting.last : fitting.first else {
            return soft.forgetBids()
        }
        // They were bid to many, and are most likely pushed by now: a queue that still has one answers with a firm bid.
        if mayAsk, fitting.allSatisfy(soft.isTentative) {
            soft.renewTentativeBids(at: context.now)
            return announce(to: Set(fitting.map(\.queue)).sorted())
        }
        soft.drop(best)
        let room = state.room(keptFor: soft.reservation.kept)
        award(best)
        // What weighs nothing changes nothing that the queues would hear of: the window stays open for the others.
        if state.room(keptFor: soft.reservation.kept) == room, !ranked(soft.bids).isEmpty {
            soft.windowEnds = context.now + context.bidWindow
        }
    }

    /// Awards a bid in hand before its window is over.
    mutating func awardNow(_ bid: Bid) {
        soft.drop(bid)
        award(bid)
    }

    mutating func award(_ bid: Bid) {
        // As it was before this award: the queue may offer something else on the same slot.
        let (snapshot, beaten) = (nextSnapshot(to: bid.queue), beaten(by: bid))
        let reservation = state.lastReservation + 1
        log(.awarded(bid, reservation: reservation))
        soft.expectBids(after: [bid], areAwarded: true, in: context)
        soft.awardDeadlines[reservation] = context.now + AgentState.awardTimeout
        send(
            to: bid.queue,
            .award(bid.ticket, reservation: reservation, media: bid.media, snapshot, beaten: beaten))
    }

    /// The best of each other queue that would have fitted, and ranks lower.
    private func beaten(by bid: Bid) -> [Rank] {
        let lower = soft.bids.filter { $0.queue != bid.queue && bid.rank < $0.rank }
        if lower.isEmpty { return [] }
        let capacity = capacity
        var best: [Rank] = []
        for other in ranked(lower) where best.count < Receipt.othersListed {
            let isNew = !best.contains { $0.queue == other.queue }
            if isNew, capacity.free(other.media, other.label) > 0 { best.append(other.rank) }
        }
        return best
    }

    mutating func due() {
        let now = context.now
        if let ends = soft.windowEnds, ends <= now { awardBids(mayAsk: true) }
        for (reservation, end) in soft.awardDeadlines.sorted(by: { $0.key < $1.key }) where end <= now {
            soft.awardDeadlines[reservation] = nil
            if state.award(reservation) != nil { log(.awardDropped(reservation: reservation)) }
        }
        for slot in state.slots {
            guard case .wrapUp(let work, .some(let until)) = slot.state, until <= now else { continue }
            endWrapUp(work)
        }
        checkConnection()
        askForCodes()
        if soft.announceAt <= now { reannounce() }
    }

    /// What a lost soft message would have said: free capacity, and whether slots in hand still stand.
    private mutating func reannounce() {
        soft.announceAt = context.nextAnnouncement
        // Also that nothing is free: a queue that missed it would push to an agent who only seems free.
        announce(to: soft.audience(state, at: context.now))
        repeatLossReports()
        for slot in state.slots {
            switch slot.state {
            case .reserved(let work, let since), .connected(let work, let since):
                if context.planted == .agentClock, slot.isReserved, since + ProtocolTiming.reannouncement <= context.now
                {
                    log(.freed(work.ticket, attempt: work.attempt, .off, wrapUp: nil))
                    continue
                }
                outgoing.append(
                    .soft(QueueCommand.status(work.ticket, attempt: work.attempt, state.id), to: work.queue.key))
            case .awarded(let reservation):
                if soft.lacksDeadline(slot) { soft.awardDeadlines[reservation] = context.now + AgentState.awardTimeout }
            case .wrapUp: break
            }
        }
    }

    /// - Parameter reservation: for what the agent was kept before.
    mutating func announceIfChanged(since before: AgentState, reservation: MediumReservation) {
        let queuesChanged = state.settings.queues != before.settings.queues
        let skillsChanged = state.settings.skills != before.settings.skills
        let sharesChanged = renewShares()
        let (room, last) = (state.room(keptFor: soft.reservation.kept), before.room(keptFor: reservation.kept))
        // Work without weight leaves the remaining capacity unchanged, but counts for `spread`.
        let loadChanged =
            !events.isEmpty && room == last && !room.isZero && state.capacity.count != before.capacity.count
        guard
            room != last || loadChanged || state.roomAlone != before.roomAlone || queuesChanged || skillsChanged
                || sharesChanged
                || state.idleSince != before.idleSince || state.isAvailable != before.isAvailable
                || soft.reservation.settled?.ticket != reservation.settled?.ticket
        else { return askForMore(room) }
        // Every queue bids anew to who can take more; what is in hand from before may long be with somebody else.
        if room.isMore(than: last) {
            soft.expectBids(after: ranked(soft.claims(at: context.now)), in: context)
            soft.forgetBids()
        }
        announce(to: soft.audience(state, at: context.now))
        soft.announceAt = context.nextAnnouncement
    }

    /// Divides the agent's time anew where work has ended or its queues may be others.
    /// - Returns: whether the queues were told something else before.
    private mutating func renewShares() -> Bool {
        let mayDiffer = events.contains { event in
            switch event {
            case .freed, .wrapUpEnded, .configured: true
            default: false
            }
        }
        guard mayDiffer || soft.shares == nil else { return false }
        let before = soft.shares
        soft.shares = TimeShares(state)
        return before != nil && before != soft.shares
    }

    /// A queue takes whom it gives something for busy until it hears otherwise, also who has as much room as before.
    private mutating func askForMore(_ room: RemainingCapacity) {
        guard !room.isZero else { return }
        for case .reserved(let work, _) in events { announce(to: [work.queue]) }
    }

    mutating func announce(to queues: [QueueID]) {
        var snapshot = nextSnapshot()
        let shares = shares
        let awards = state.slots.count { $0.reservation != nil }
        // Where words are instant, no two queues push at once.
        let isShared = state.settings.queues.count > 1 && !snapshot.room.isZero && !context.hasInstantDelivery
        let sharing = isShared ? Array(state.settings.queues.prefix(ProtocolLimits.sharedQueues)) : []
        for queue in queues {
            snapshot.timeShare = shares[queue]
            outgoing.append(.soft(QueueCommand.available(snapshot, awards: awards, queues: sharing), to: queue.key))
        }
    }
}
