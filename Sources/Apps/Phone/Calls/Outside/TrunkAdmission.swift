import CallControl
import Foundation
import PhoneSetup

/// Decides whether and when an outside party is called, and learns from the trunk's response. Emergency calls pass.
enum TrunkAdmission {
    /// How often a call is repeated on a trunk that has refused it for the rate.
    static let rateRetries = 3

    /// Counts the call against its caller's limit, once. Returns false, and fails the party, if it exceeds that.
    /// The dialer has limits of its own, and another phone system's extensions cost nothing.
    static func passesLimit(_ seat: Seat, in session: isolated CallSession) async -> Bool {
        let call = session.state
        let plan = session.exchange.plans.latest
        guard let party = call.parties[seat], party.emergency == nil, party.toll == nil, call.direction != .campaign,
            let number = party.number, number.hasPrefix("+")
        else { return true }
        let user = call.inviter ?? session.routing?.owner ?? call.customer.user
        let caller = user ?? call.ownNumber ?? call.customer.trunk ?? ""
        let divisions = call.conversation == nil ? user.flatMap { plan.staff[$0]?.divisions } : nil
        let (id, limit) = plan.limit(for: divisions ?? session.divisions)
        let isAbroad = plan.isAbroad(number)
        var claim = LimitClaim(call: call.id)
        if isAbroad || user != nil {
            let key = "\(call.id) \(seat) \(Int(party.since.timeIntervalSince1970 * 1_000))"
            claim.hourly = .init(
                start: .init(id: key, caller: caller, time: session.now, isAbroad: isAbroad),
                perHour: user == nil ? nil : limit.callsPerHour, abroadPerHour: limit.callsAbroadPerHour)
            let use = ResourceUse(.callsAbroad(limit: id), by: key)
            claim.atOnce = isAbroad ? .init(use: use, limit: limit.callsAbroadAtOnce) : nil
        }
        defer { session.exchange.limits.endReservation(of: claim) }
        let verdict = claim.hourly == nil ? .granted : await session.exchange.claim(claim)
        guard isStillDue(party, at: seat, in: session) else { return false }
        let excess: String
        switch verdict {
        case .granted:
            session.state.parties[seat]?.toll = .init(
                limit: id, minutes: isAbroad ? limit.minutesAbroad : nil, start: claim.hourly?.start)
            return true
        case .tooManyAtOnce: excess = "calls abroad at once (\(limit.callsAbroadAtOnce))"
        case .tooManyAnHour: excess = "calls an hour (\(limit.callsPerHour))"
        case .tooManyAbroadAnHour: excess = "calls abroad an hour (\(limit.callsAbroadPerHour))"
        }
        let reason = "The call limit \"\(limit.name)\" is reached: \(excess)."
        session.exchange.guards.noteExcess(reason, by: caller, now: session.now)
        session.state.parties[seat]?.reason = reason
        session.state.parties[seat]?.enter(.gone, because: .failed, now: session.now)
        return false
    }

    /// Counts the party's channel against the trunk's limit. Returns false if it must not be called on it.
    static func takesChannel(
        _ channel: String, on trunk: String, for seat: Seat, in session: isolated CallSession
    ) async -> Bool {
        guard let party = session.state.parties[seat],
            await session.exchange.occupy(trunk, with: channel, for: session.id, isEmergency: party.emergency != nil)
        else { return false }
        if isStillDue(party, at: seat, in: session) { return true }
        session.exchange.vacate(channel)
        return false
    }

    /// Returns false if the party or its call has left while another machine was asked.
    private static func isStillDue(_ party: Party, at seat: Seat, in session: isolated CallSession) -> Bool {
        guard !session.isOver, !Task.isCancelled, session.state.customer.isLive,
            let present = session.state.parties[seat]
        else { return false }
        return (present.phase, present.since, present.number) == (party.phase, party.since, party.number)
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
    static func hasTurn(_ seat: Seat, for channel: String?, in session: isolated CallSession) async -> Bool {
        guard let party = session.state.parties[seat], let trunk = party.trunks.first else { return true }
        let exchange = session.exchange
        let isCallBack = seat == .customer && session.state.interruption != nil
        let request = TurnRequest(
            trunk: trunk, limit: exchange.plans.latest.trunks[trunk]?.callsPerSecond, ticket: "\(session.id) \(seat)",
            isDialer: isCallBack || (seat == .customer && session.state.direction == .campaign), channel: channel)
        guard party.emergency == nil else {
            let now = session.now
            if let channel { exchange.limits.pace(of: trunk) { $0.start(request.ticket, on: channel, now: now) } }
            return true
        }
        let response = await exchange.turn(for: request)
        guard isStillDue(party, at: seat, in: session) else { return false }
        if request.isDialer { session.stored.campaign?.progress.callsPerSecond = response.rate }
        guard case .due(let seconds) = response.turn else {
            // A call-back joins the waiting list again.
            if !isCallBack { skipTrunk(of: seat, in: session) }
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
            && session.exchange.slowDown(after: .init(trunk: trunk, channel: channel, response: refusal))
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
