public import Primitives

/// Handling messages, and applying their updates to the view (SWIM, section 4.2, defines which update overrides which).
extension Swim {
    /// Handles a message from an authenticated peer.
    public mutating func receive(_ message: GossipMessage, from peer: NodeID, at now: Instant) {
        guard peer != id else { return }
        for update in message.news { apply(update, at: now) }
        switch message.body {
        case .ping(let number):
            send(GossipMessage(.ack(number: number), news: takeNews(for: peer)), to: peer)
        case .ack(let number): acknowledged(number, by: peer, at: now)
        case .nack(let number): denied(number, at: now)
        case .pingRequest(let number, let target): relay(number, to: target, for: peer, at: now)
        case .gossip: break
        case .sync(let members, let wantsAnswer):
            merge(members, from: peer, at: now)
            if wantsAnswer { sync(with: peer, wantsAnswer: false) }
        }
    }

    mutating func sync(with peer: NodeID, wantsAnswer: Bool) {
        var known = [ownNews()]
        known += others.map { member in
            let update: MemberNews.Word =
                switch member.status {
                case .alive: .alive(member.metadata)
                case .suspect: .suspect(by: suspicions[member.id]?.accusers.first ?? id)
                case .dead: .dead(by: id)
                case .left: .left
                }
            return MemberNews(member.id, incarnation: member.incarnation, update)
        }
        send(GossipMessage(.sync(members: known, wantsAnswer: wantsAnswer), news: takeNews(for: peer)), to: peer)
    }

    private mutating func merge(_ known: [MemberNews], from peer: NodeID, at now: Instant) {
        for var update in known {
            // A peer that was cut off may wrongly believe a member to be dead. Treat that as a suspicion, which can be
            // refuted.
            if case .dead = update.word, update.member != id { update.word = .suspect(by: peer) }
            apply(update, at: now)
        }
    }

    mutating func apply(_ update: MemberNews, at now: Instant) {
        guard isPlausible(update) else { return }
        if update.member == id { return applyToSelf(update) }
        // Accept updates about a member that was removed while it ran. It must be able to die, or it would be probed
        // for ever.
        guard admitted?.contains(update.member) != false || members[update.member]?.status.takesPart == true else {
            return
        }
        switch update.word {
        case .alive(let metadata): alive(update, metadata, at: now)
        case .suspect(let accuser): suspected(update, by: accuser, at: now)
        case .dead, .left: gone(update, at: now)
        }
    }

    /// An incarnation is a start time in microseconds, later raised in steps of one. A value that is decades ahead of
    /// both the known one and the clock is bogus, and must not spread.
    private func isPlausible(_ update: MemberNews) -> Bool {
        let known = update.member == id ? incarnation : members[update.member]?.incarnation ?? 0
        return update.incarnation <= max(known, UInt64(clamping: lastTick.microseconds)) + Self.incarnationLeap
    }

    private mutating func applyToSelf(_ update: MemberNews) {
        guard !isLeaving else { return }
        switch update.word {
        case .alive: if update.incarnation > incarnation { raise(above: update.incarnation) }
        case .suspect, .dead, .left:
            guard update.incarnation >= incarnation else { return }
            counters.refutations += 1
            if settings.isLifeguard { health.worsen() }
            raise(above: update.incarnation)
        }
    }

    private mutating func alive(_ update: MemberNews, _ metadata: MemberMetadata, at now: Instant) {
        guard var member = members[update.member] else {
            guard members.count < settings.membersLimit else { return }
            let member = Member(
                id: update.member, incarnation: update.incarnation, status: .alive, metadata: metadata, since: now)
            members[member.id] = member
            roster.insert(member.id, at: roster.firstIndex { member.id < $0 } ?? roster.count)
            order.insert(member.id, random: &random)
            note(.joined, member)
            return spread(update)
        }
        guard update.incarnation > member.incarnation else { return repeatAccusation(of: member) }
        if planted == .deadForEver, member.status == .dead { return }
        let before = member.status
        member.incarnation = update.incarnation
        member.metadata = metadata
        if before != .alive {
            member.status = .alive
            member.since = now
        }
        members[member.id] = member
        suspicions[member.id] = nil
        switch before {
        case .alive: note(.updated, member)
        case .suspect:
            counters.refuted += 1
            note(.refuted, member)
        case .dead, .left: note(.joined, member)
        }
        spread(update)
    }

    /// Gossips an accusation again, because another node still reports the accused incarnation as alive. The accusation
    /// must reach the member, or it could never refute it (memberlist, issue 311).
    private mutating func repeatAccusation(of member: Member) {
        let update: MemberNews.Word
        switch member.status {
        case .alive: return
        case .suspect: update = .suspect(by: suspicions[member.id]?.accusers.first ?? id)
        case .dead: update = .dead(by: id)
        case .left: update = .left
        }
        let accusation = MemberNews(member.id, incarnation: member.incarnation, update)
        if !news.contains(accusation) { spread(accusation) }
    }

    private mutating func suspected(_ update: MemberNews, by accuser: NodeID, at now: Instant) {
        guard var member = members[update.member], member.status.takesPart, update.incarnation >= member.incarnation
        else {
            return
        }
        if member.status == .suspect, update.incarnation == member.incarnation, var suspicion = suspicions[member.id] {
            guard suspicion.confirm(by: accuser, own: id) else { return }
            suspicions[member.id] = suspicion
            spread(update)
        } else {
            if member.status == .alive {
                member.status = .suspect
                member.since = now
            }
            member.incarnation = update.incarnation
            members[member.id] = member
            suspicions[member.id] = Suspicion(by: accuser, members: participants, settings: settings, at: now)
            note(.suspected, member)
            spread(update)
        }
        noteConfirmed(member.id)
        probeAccused(member.id, at: now)
    }

    /// Reports a confirmed suspicion once, and only while this node is healthy. Otherwise the hint would be worthless.
    mutating func noteConfirmed(_ target: NodeID) {
        guard health.score == 0, let member = members[target], suspicions[target]?.isConfirmed == false,
            suspicions[target]?.isConfirmed(for: id) == true
        else { return }
        suspicions[target]?.isConfirmed = true
        note(.confirmed, member)
    }

    /// A few members probe an accused member at once, which confirms or clears the suspicion sooner.
    private mutating func probeAccused(_ target: NodeID, at now: Instant) {
        guard settings.isLifeguard, suspicions[target]?.accusers.contains(id) == false,
            !probes.values.contains(where: { $0.target == target })
        else { return }
        let count = Int64(participants)
        if count <= 5 || random.pick(0...count - 1) < 4 { probe(target, at: now) }
    }

    private mutating func gone(_ update: MemberNews, at now: Instant) {
        guard var member = members[update.member], update.incarnation >= member.incarnation else { return }
        let isLeave = update.word == .left
        guard member.status.takesPart || (isLeave && member.status == .dead) else { return }
        member.status = isLeave ? .left : .dead
        member.since = now
        member.incarnation = update.incarnation
        members[member.id] = member
        suspicions[member.id] = nil
        lost[member.id] = nil
        if !isLeave { counters.deaths += 1 }
        note(isLeave ? .left : .died, member)
        spread(update)
    }

    /// Drops the members that have long been dead or gone.
    mutating func forget(_ now: Instant) {
        for member in others where !member.status.takesPart && now - member.since >= settings.forgetAfter {
            members[member.id] = nil
            roster.removeAll { $0 == member.id }
            order.remove(member.id)
            note(.forgotten, member)
        }
    }
}
