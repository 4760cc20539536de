import AppCore
import Asterisk
import CallControl
import Foundation
import PhoneSetup
import TandemSDK

/// Finds and calls the guests of a call: colleagues, groups and outside numbers.
enum CallGuests {
    /// Returns the party to call; nil for a refused number, and for one that leads to a queue.
    /// - Parameter hasFallback: false if the caller comes back to a flow, and so needs no voicemail or overflow.
    static func guest(
        for destination: DialPlan.Destination, hasFallback: Bool, in session: isolated CallSession
    ) -> Party? {
        let present = Set(session.state.parties.values.filter(\.isLive).compactMap(\.user))
        var guest = Party(hunting: destination, excluding: present, in: session.exchange.plans.latest, now: session.now)
        guard !hasFallback else { return guest }
        guest?.hunt?.mailbox = nil
        guest?.hunt?.overflow = nil
        return guest
    }

    /// Returns the party that a user wants to add to the call.
    static func invitee(
        _ number: String, by user: String, from divisions: [String], in session: isolated CallSession
    ) async throws -> Party {
        let plan = try await session.exchange.plans.current()
        if let emergency = plan.emergencyCall(to: number, by: user, now: session.now) { return emergency }
        let destination = await session.exchange.permittedDestination(of: number, from: divisions, in: plan)
        if case .refused(let reason) = destination { throw Problem.invalid("/number", "cannot be called. \(reason)") }
        if case .user(let user, _) = destination, session.state.seat(ofUser: user) != nil {
            throw Problem.invalid("/number", "belongs to a user who is on this call")
        }
        // The fallback applies only if the user has hung up meanwhile.
        guard var guest = guest(for: destination, hasFallback: true, in: session) else {
            throw Problem.invalid("/number", "leads to a queue or an attendant. Transfer the call to it instead")
        }
        if case .outside(let number, _, _) = destination {
            guest.name = await session.exchange.externalDirectory?.name(ofNumber: number, for: divisions)
        }
        return guest
    }

    /// Looks up a caller from another phone system, without delaying the call.
    static func nameCaller(in session: isolated CallSession) async {
        guard let number = session.state.customer.number,
            let name = await session.exchange.externalDirectory?.name(ofNumber: number, for: ["*"]),
            session.state.customer.number == number
        else { return }
        session.state.parties[.customer]?.name = name
    }

    /// Moves hunts on and fills empty seats. Notifies a user whose invited guest has failed.
    static func settleSeats(in session: isolated CallSession) {
        session.leaving += session.state.advanceHunt(now: session.now)
        if session.state.conversation == nil, !session.state.members.isEmpty, let inviter = session.state.inviter,
            let guest = session.state.guest,
            !guest.wasUp,
            let failure = guest.failureText
        {
            session.exchange.refreshPhone(of: inviter, notice: failure)
        }
        session.leaving += session.state.regroup(now: session.now)
        if let recorder = session.state.recorder, session.state.seat(ofUser: recorder) == nil {
            session.state.recorder = nil
        }
    }

    /// Calls a number for a caller who has no agent. Returns why that failed, or nil once it has answered.
    static func forward(
        to number: String, on line: CallerLine, in session: isolated CallSession
    ) async throws -> String? {
        if session.state.guest == nil {
            var destination = try await session.exchange.plans.current().destination(
                of: number, from: session.divisions)
            if case .routed(let own) = destination,
                let attendant = session.exchange.plans.latest.attendants[own.attendant ?? ""]
            {
                destination = try await session.exchange.plans.latest.destination(
                    of: CallerAttendant(line: line).ask(attendant, in: session), from: session.divisions)
            }
            guard let guest = guest(for: destination, hasFallback: false, in: session) else {
                return "No user has the number, and no outbound route allows it."
            }
            try await line.finishSpeaking()
            session.state.parties[.guest] = guest
            session.state.guestRole = .destination
        }
        await line.play(music: AsteriskFolder.ringing)
        try await session.changes.wait(upTo: .seconds(600)) {
            session.state.guest.map { $0.isUp || !$0.isLive } ?? true
        }
        await line.stopMusic()
        guard session.state.guest?.isUp != true else { return nil }
        defer { session.remove(.guest) }
        return session.state.guest?.failureText ?? Party.Failure.failed.text
    }

    /// The cluster would refuse the transfer only after the number has answered. A colleague, who has a name, and an
    /// emergency number are always allowed.
    static func requireTransferable(_ guest: Party?, in session: isolated CallSession) async throws {
        guard let guest, guest.user == nil, guest.name == nil, guest.emergency == nil,
            try await !isRecordedAsTransfer(guest, in: session)
        else { return }
        throw Problem.invalid("/number", "is not among the numbers that the queue allows for transfers")
    }

    /// Whether the guest is an outside number that the queue allows.
    static func isRecordedAsTransfer(_ guest: Party, in session: isolated CallSession) async throws -> Bool {
        guard let number = guest.number, guest.user == nil, guest.dialled == nil, let queue = session.routing?.queue
        else {
            return false
        }
        let allowed = try await session.exchange.cluster.queue(queue).callback?.allowedNumbers ?? []
        return allowed.contains(where: number.hasPrefix)
    }
}
