import CallControl
import Foundation
import PhoneSetup

/// Decides whether and when an outside party is called, and learns from the trunk's response. Emergency calls pass.
enum TrunkAdmission {
    /// How often a call is repeated on a trunk that has refused it for the rate.
    static let rateRetries = 3

    /// Counts the call against its caller's limit, once. Returns false, and fails the party, if it exceeds that.
    /// The dialer has limits of its own, and another phone system's extensions cost nothing.
    static func passesLimit(_ seat: Seat, in session: isolated CallSession) -> Bool {
        let call = session.state
        let plan = session.exchange.plans.latest
        guard let party = call.parties[seat], party.emergency == nil, party.toll == nil, call.direction != .campaign,
            let number = party.number, number.hasPrefix("+")
        else { return true }
        let user = call.inviter ?? session.routing?.owner ?? call.customer.user
        let caller = user ?? call.ownNumber ?? call.customer.trunk ?? ""
        let divisions = call.conversation == nil ? user.flatMap { plan.staff[$0]?.divisions } : nil
        guard let (id, limit) = plan.limit(for: divisions ?? session.divisions) else { return true }
        let isAbroad = plan.isAbroad(number)
        let now = session.now
        let excess: String? = session.exchange.directory.withLock { all in
            if isAbroad, all.abroad.values.joined().count(where: { $0 == id }) >= limit.callsAbroadAtOnce {
                return "calls abroad at once (\(limit.callsAbroadAtOnce))"
            }
            let excess = session.exchange.guards.volume.withLock {
                $0.admit(
                    caller, isAbroad: isAbroad, perHour: user == nil ? nil : limit.callsPerHour,
                    abroadPerHour: limit.callsAbroadPerHour, now: now)
            }
            if excess == nil, isAbroad { all.abroad[call.id, default: []].append(id) }
            return excess.map {
                $0 == .calls
                    ? "calls an hour (\(limit.callsPerHour))" : "calls abroad an hour (\(limit.callsAbroadPerHour))"
            }
        }
        guard let excess else {
            session.state.parties[seat]?.toll = .init(limit: id, minutes: isAbroad ? limit.minutesAbroad : nil)
            return true
        }
        let reason = "The call limit \"\(limit.name)\" is reached: \(excess)."
        session.exchange.guards.noteExcess(reason, by: caller, now: now)
        session.state.parties[seat]?.reason = reason
        session.state.parties[seat]?.enter(.gone, because: .failed, now: now)
        return false
    }

    /// Ends a call abroad that has lasted as long as its limit allows.
    static func endIfTooLong(_ seat: Seat, in session: isolated CallSession) {
        guard let party = session.state.parties[seat], party.isUp, let minutes = party.toll?.minutes,
            session.now > party.since + 60 * Double(minutes), let channel = party.channel
        else { return }
        let reason = "The call has reached the limit for calls abroad (\(minutes) min)."
        for user in session.state.parties.values.compactMap(\.user) {
            session.exchange.refreshPhone(of: user, notice: reason)
        }
        session.leaving.append(channel)
        session.state.parties[seat]?.reason = reason
        session.state.parties[seat]?.enter(.gone, now: session.now)
    }

    /// Returns whether the party's turn on its next trunk has come; otherwise the call is woken for it.
    /// - Parameter channel: takes the turn. Without one, the turn only has to be less than a second away.
    static func hasTurn(_ seat: Seat, for channel: String?, in session: isolated CallSession) -> Bool {
        guard let party = session.state.parties[seat], let trunk = party.trunks.first else { return true }
        let limit = session.exchange.plans.latest.trunks[trunk]?.callsPerSecond
        let ticket = "\(session.id) \(seat)"
        let isDialer = seat == .customer && session.state.direction == .campaign
        let now = session.now
        let (turn, rate) = session.exchange.guards.paces.withLock { all in
            var pace = all.removeValue(forKey: trunk) ?? TrunkPace()
            defer { all[trunk] = pace }
            let turn =
                party.emergency == nil ? pace.turn(of: ticket, isDialer: isDialer, limit: limit, now: now) : .due(in: 0)
            if turn == .due(in: 0), let channel { pace.start(ticket, on: channel, now: now) }
            return (turn, pace.rate(limit: limit, now: now))
        }
        if isDialer { session.stored.campaign?.progress.callsPerSecond = rate }
        guard case .due(let seconds) = turn else {
            skipTrunk(of: seat, in: session)
            return false
        }
        if seconds == 0 || (channel == nil && seconds < 1) { return true }
        session.parties.wake(session, after: seconds)
        return false
    }

    private static func skipTrunk(of seat: Seat, in session: isolated CallSession) {
        let reason = "The trunk is at its limit of calls a second."
        session.state.parties[seat]?.trunks.removeFirst()
        session.state.parties[seat]?.refusal = nil
        session.state.parties[seat]?.reason = reason
        guard session.state.parties[seat]?.trunks.isEmpty == true else { return }
        session.state.parties[seat]?.enter(.gone, because: .failed, now: session.now)
        // Nothing is wrong with the trunk, so the campaign is not to pause.
        if seat == .customer { session.stored.campaign?.progress.isCleared = false }
    }

    /// Records a trunk's response. Returns true if it is about the rate, and not about the called party.
    static func learn(from refusal: CarrierRefusal, to seat: Seat, in session: isolated CallSession) -> Bool {
        guard let party = session.state.parties[seat], let trunk = party.trunk, let channel = party.channel else {
            return false
        }
        let guards = session.exchange.guards
        let now = session.now
        let isFault = Party.Failure(status: refusal.status) == nil && party.hasRung != true
        let isForRate =
            (isFault || refusal.namesRate)
            && guards.paces.withLock { $0[trunk, default: TrunkPace()].slowDown(after: refusal, of: channel, now: now) }
        // Asterisk makes up a status for a call that has rung for too long.
        session.state.parties[seat]?.refusal = isFault || refusal.reason != nil ? refusal : nil
        session.state.parties[seat]?.reason = nil
        if isFault || isForRate {
            session.exchange.services.failures.report(
                "a trunk has refused a call", refusal, ["trunk": "\(trunk)", "call": "\(session.id)"])
        }
        let retries = party.rateRetries ?? 0
        if isForRate, retries < rateRetries {
            session.state.parties[seat]?.rateRetries = retries + 1
            session.state.parties[seat]?.trunks.append(trunk)
        } else {
            guards.note(isFault || isForRate ? refusal : nil, on: trunk, now: now)
        }
        return isForRate
    }
}
