import AppCore
import CallControl
import Foundation
import PhoneSetup
import TandemSDK

/// Performs the transfers and conferences of a call without a conversation.
enum DirectCallCommands {
    static func perform(_ command: CallCommand, by user: String, in session: isolated CallSession) async throws {
        let isInviter = session.state.inviter == user && !session.state.members.isEmpty
        switch command.action {
        case .transfer, .consult:
            let divisions = try await session.exchange.principal(of: user)?.dialingDivisions ?? []
            if command.action == .transfer,
                case .routed(let own) = try await session.exchange.plans.current().destination(
                    of: command.number ?? "", from: divisions)
            {
                return try transfer(to: own, by: user, in: session)
            }
            let guest = try await CallGuests.invitee(command.number ?? "", by: user, from: divisions, in: session)
            try invite(guest, as: command.action == .transfer ? .transfer : .consult, by: user, in: session)
        case .conference, .completeTransfer:
            guard isInviter, session.state.guest?.isUp == true else {
                throw Problem.conflict("No consulted number has answered.")
            }
            session.state.guestRole = command.action == .conference ? .conference : .transfer
        case .dropGuest:
            guard isInviter else { throw Problem.conflict("You have not added anybody to this call.") }
            session.state.parties[.guest]?.enter(.gone, now: session.now)
        default: throw Problem.forbidden("Only the agent of a call from a queue can do this.")
        }
    }

    static func invite(
        _ guest: Party, as role: CallState.GuestRole, by user: String, in session: isolated CallSession
    ) throws {
        try requireTalking(user, in: session)
        guard session.state.parties.count < CallState.partyLimit else {
            throw Problem.conflict("A call has at most \(CallState.partyLimit) parties.")
        }
        // The new party has not heard the notice of a recording.
        session.state.recorder = nil
        session.state.invite(guest, as: role, by: user)
    }

    private static func transfer(to number: AssignedNumber, by user: String, in session: isolated CallSession) throws {
        try requireTalking(user, in: session)
        guard session.state.members.isEmpty else {
            throw Problem.conflict("A conference cannot be transferred to a queue.")
        }
        if session.state.customer.user == user, let other = session.state.guest {
            session.state.parties[.guest] = session.state.customer
            session.state.parties[.customer] = other
        }
        session.route(to: number)
    }

    static func requireTalking(_ user: String, in session: isolated CallSession) throws {
        guard session.state.conversation == nil, session.state.task == nil, !session.state.isGuestAside,
            session.state.guest?.isUp == true,
            session.state.customer.isUp,
            session.state.seat(ofUser: user) != nil
        else { throw Problem.conflict("You must be talking with the other party.") }
    }
}
