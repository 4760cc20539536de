import AppCore
import CallControl
import Foundation
import PhoneSetup
import Recordings

/// The guests of a call, and a user's commands in a call without a conversation.
extension CallSession {
    /// Returns the party to call; nil for a refused number, and for one that leads to a queue.
    /// - Parameter hasFallback: false if the caller comes back to a flow, and so needs no voicemail or overflow.
    func guest(for destination: DialPlan.Destination, hasFallback: Bool) -> Party? {
        let present = Set(state.parties.values.filter(\.isLive).compactMap(\.user))
        var guest = Party(hunting: destination, excluding: present, in: exchange.plans.latest, now: now)
        guard !hasFallback else { return guest }
        guest?.hunt?.mailbox = nil
        guest?.hunt?.overflow = nil
        return guest
    }

    /// Returns the party that a user wants to add to the call.
    func invitee(_ number: String, from divisions: [String]) async throws -> Party {
        let destination = try await exchange.plans.current().destination(of: number, from: divisions)
        if case .refused(let reason) = destination { throw Problem.invalid("/number", "cannot be called. \(reason)") }
        if case .user(let user, _) = destination, state.seat(ofUser: user) != nil {
            throw Problem.invalid("/number", "belongs to a user who is on this call")
        }
        // The fallback applies only if the user has hung up meanwhile.
        guard var guest = guest(for: destination, hasFallback: true) else {
            throw Problem.invalid("/number", "leads to a queue or an attendant. Transfer the call to it instead")
        }
        if case .outside(let number, _, _) = destination {
            guest.name = await exchange.externalDirectory?.name(ofNumber: number, for: divisions)
        }
        return guest
    }

    /// Looks up a caller from another phone system, without delaying the call.
    func nameCaller() async {
        guard let number = state.customer.number,
            let name = await exchange.externalDirectory?.name(ofNumber: number, for: ["*"]),
            state.customer.number == number
        else { return }
        state.parties[.customer]?.name = name
    }

    /// Moves hunts on and fills empty seats. Notifies a user whose invited guest has failed.
    func settleSeats() {
        leaving += state.advanceHunt(now: now)
        if state.conversation == nil, !state.members.isEmpty, let inviter = state.inviter, let guest = state.guest,
            !guest.wasUp,
            let failure = guest.failure
        {
            exchange.refreshPhone(of: inviter, notice: failure.text)
        }
        leaving += state.regroup(now: now)
        if let recorder = state.recorder, state.seat(ofUser: recorder) == nil { state.recorder = nil }
    }

    func performWithoutConversation(_ command: CallCommand, by user: String) async throws {
        let isInviter = state.inviter == user && !state.members.isEmpty
        switch command.action {
        case .transfer, .consult:
            let divisions = try await exchange.principal(of: user)?.dialingDivisions ?? []
            if command.action == .transfer,
                case .routed(let own) = try await exchange.plans.current().destination(
                    of: command.number ?? "", from: divisions)
            {
                return try send(to: own, by: user)
            }
            let guest = try await invitee(command.number ?? "", from: divisions)
            try requireTalking(user)
            guard state.parties.count < CallState.partyLimit else {
                throw Problem.conflict("A call has at most \(CallState.partyLimit) parties.")
            }
            // The new party has not heard the notice of a recording.
            state.recorder = nil
            state.invite(guest, as: command.action == .transfer ? .transfer : .consult, by: user)
        case .conference, .completeTransfer:
            guard isInviter, state.guest?.isUp == true else {
                throw Problem.conflict("No consulted number has answered.")
            }
            state.guestRole = command.action == .conference ? .conference : .transfer
        case .dropGuest:
            guard isInviter else { throw Problem.conflict("You have not added anybody to this call.") }
            state.parties[.guest]?.enter(.gone, now: now)
        default: throw Problem.forbidden("Only the agent of a call from a queue can do this.")
        }
    }

    /// Starts or stops a recording on demand. Every party hears a notice first.
    func record(_ isWanted: Bool, by user: String) async throws {
        guard try await exchange.principal(of: user)?.has(.recordOnDemand) == true else {
            throw Problem.forbidden("Recording on demand needs the permission \(Permission.recordOnDemand.id).")
        }
        if state.conversation != nil {
            guard isWanted, user == layout.owner, state.recording == .off, state.task == nil, layout.main.count == 2
            else {
                throw Problem.conflict(
                    "The agent can start a recording only while alone with a caller who is not recorded and has not refused."
                )
            }
            state.recording = .on
            state.task = .notice
            return
        }
        guard state.recorder ?? user == user else { throw Problem.conflict("Another party is recording this call.") }
        guard isWanted else { return state.recorder = nil }
        guard state.recorder == nil else { return }
        guard state.holder == nil else { throw Problem.conflict("A call on hold cannot be recorded.") }
        try requireTalking(user)
        let parties = state.parties
        let sound = try await exchange.speaker.sound(
            of: "This call is now being recorded.", stored.speech, in: exchange.plans.latest)
        try await exchange.ari.send("POST", "bridges/\(id).main/play", ["media": "sound:\(sound)"])
        guard state.parties == parties, state.recorder == nil else {
            throw Problem.conflict("The call has changed. Start the recording again.")
        }
        state.recorder = user
    }

    /// Takes the caller to one of the centre's queues or attendants, as if it had dialled that number.
    func route(to number: AssignedNumber) {
        remove(.guest)
        if !stored.recordedUnder.isEmpty {
            // The call gets another conversation, and so another record.
            stored.record.finish(state, conversation?.attributes ?? [:], now: now)
            save()
            stored.serial += 1
            stored.record = CallRecord(
                id: "\(id)-\(stored.serial)", direction: CallState.Direction.inbound.rawValue, startedAt: now)
        }
        forgetConversation()
        stored.recordedUnder = []
        stored.speech = number.speech
        stored.flow = nil
        line = nil
        state.ownNumber = number.number
        state.task = .reception
        state.holder = nil
        state.recorder = nil
        state.guestRole = .destination
        state.inviter = nil
    }

    private func send(to number: AssignedNumber, by user: String) throws {
        try requireTalking(user)
        guard state.members.isEmpty else { throw Problem.conflict("A conference cannot be transferred to a queue.") }
        if state.customer.user == user, let other = state.guest {
            state.parties[.guest] = state.customer
            state.parties[.customer] = other
        }
        route(to: number)
    }

    private func requireTalking(_ user: String) throws {
        guard state.conversation == nil, state.task == nil, !state.isGuestAside, state.guest?.isUp == true,
            state.customer.isUp,
            state.seat(ofUser: user) != nil
        else { throw Problem.conflict("You must be talking with the other party.") }
    }
}
