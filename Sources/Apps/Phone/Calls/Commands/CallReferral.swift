import AppCore
import Asterisk
import CallControl
import Foundation
import PhoneSetup
import TandemSDK

/// Performs the transfers that desk phones and other phone systems request with SIP REFER (RFC 3515 and 5589).
///
/// Asterisk only reports the request. It becomes the transfer that the desktop would make, with the same checks.
final class CallReferral {
    private enum Progress: String {
        case trying = "channel_progress"
        case done = "channel_answered"
        case failed = "channel_declined"
    }

    /// The request that is being checked. A phone can hang up before that has finished.
    private var starting: Task<Void, Never>?
    /// The phone that waits for the result, while the target rings.
    private var waiting: (channel: String, user: String)?

    func start(
        _ request: ARIEvent.Transfer, from channel: String, after hold: Task<Void, Never>?,
        in session: isolated CallSession
    ) {
        starting = Task { [earlier = starting] in
            await earlier?.value
            await hold?.value
            guard let seat = session.state.seat(ofChannel: channel), let party = session.state.parties[seat] else {
                return
            }
            await Self.send(.trying, to: channel, in: session)
            do {
                try await session.reread()
                if let user = party.user {
                    try await Self.transfer(request, by: user, in: session)
                    session.referral.waiting = (channel, user)
                } else {
                    try await Self.replace(seat, by: request, in: session)
                    await Self.send(.done, to: channel, in: session)
                    try await session.exchange.ari.hangUp(channel)
                }
            } catch {
                await Self.send(.failed, to: channel, in: session)
                Self.explain(error, to: party, in: session)
            }
            session.wake(rereading: true)
        }
    }

    func finishStarting(in session: isolated CallSession) async { await starting?.value }

    /// Sends the result to the phone, before the call hangs it up.
    func report(in session: isolated CallSession) async {
        guard let (channel, user) = waiting else { return }
        let call = session.state
        let isPresent = call.seat(ofChannel: channel).flatMap { call.parties[$0] }?.isLive == true
        if isPresent, call.inviter == user, call.guest?.isLive == true, call.guestRole != .consult { return }
        waiting = nil
        await Self.send(isPresent ? .failed : .done, to: channel, in: session)
    }

    private static func send(_ progress: Progress, to channel: String, in session: isolated CallSession) async {
        do {
            try await session.exchange.ari.sendIfPresent(
                "POST", "channels/\(channel)/transfer_progress", ["states": progress.rawValue])
        } catch {
            session.exchange.report("the progress of a transfer was not sent", error)
        }
    }

    private static func explain(_ error: any Error, to party: Party, in session: isolated CallSession) {
        let problem = Problem(error)
        if let user = party.user {
            let cause = problem.fields.first.map { "The number \($0.detail)" } ?? problem.detail
            session.exchange.refreshPhone(of: user, notice: "The call was not transferred. \(cause)")
        } else {
            // The problem's text can have a customer's number.
            session.exchange.services.failures.report(
                "a trunk's transfer was refused",
                Problem.conflict("Its target is not allowed, or the call cannot move."),
                ["trunk": "\(party.trunk ?? "")", "call": "\(session.id)"])
        }
    }

    private static func transfer(
        _ request: ARIEvent.Transfer, by user: String, in session: isolated CallSession
    ) async throws {
        guard let conversation = session.state.conversation else {
            try DirectCallCommands.requireTalking(user, in: session)
            guard let consultation = try await consultation(of: request, by: user, in: session) else {
                return try await DirectCallCommands.perform(
                    CallCommand(action: .transfer, number: request.number), by: user, in: session)
            }
            return try await move(consultation, into: session) {
                try DirectCallCommands.invite($0, as: .transfer, by: user, in: $1)
            }
        }
        try CallCommands.requireOwner(user, in: session)
        if let consultation = try await consultation(of: request, by: user, in: session) {
            try await CallGuests.requireTransferable(consultation.party, in: session)
            try await CallCommands.holdCustomer(by: user, in: session)
            return try await move(consultation, into: session) {
                try CallCommands.seat($0, as: .transfer, by: user, in: $1)
            }
        }
        let plan = try await session.exchange.plans.current()
        guard case .routed(let own) = plan.destination(of: request.number, from: session.divisions),
            let queue = own.queue
        else {
            return try await CallCommands.perform(
                CallCommand(action: .transfer, number: request.number), by: user, in: session)
        }
        _ = try await ClusterReports.client(of: user, in: session).transferConversation(conversation, to: .queue(queue))
        try await session.reread()
    }

    /// Gives the seat of a trunk's party to the target at once. The call does not return if the target fails.
    private static func replace(
        _ seat: Seat, by request: ARIEvent.Transfer, in session: isolated CallSession
    ) async throws {
        let divisions = session.divisions.isEmpty ? [session.stored.meter.detail.division] : session.divisions
        let before = session.state
        let destination = await session.exchange.permittedDestination(
            of: request.number, from: divisions, in: try await session.exchange.plans.current())
        let call = session.state
        guard !request.isAttended, call.parties[seat] == before.parties[seat], call.conversation == nil,
            call.members.isEmpty, call.task == nil, call.customer.isUp, call.guest?.isUp == true,
            let other = call.parties[seat == .customer ? .guest : .customer]
        else { throw Problem.conflict("The call cannot be transferred now.") }
        let guest = CallGuests.guest(for: destination, hasFallback: true, in: session)
        let own: AssignedNumber? = if case .routed(let own) = destination { own } else { nil }
        guard guest != nil || own != nil else { throw Problem.conflict("The number is not allowed.") }
        session.state.parties = [.customer: other]
        session.state.parties[.guest] = guest
        session.state.guestRole = .destination
        session.state.holder = nil
        session.state.recorder = nil
        if let own { session.route(to: own) }
    }

    private typealias Consultation = (call: CallSession, party: Party)

    /// Returns the phone's second call, whose party is to get the first; nil for a blind transfer.
    private static func consultation(
        of request: ARIEvent.Transfer, by user: String, in session: isolated CallSession
    ) async throws -> Consultation? {
        guard request.isAttended else { return nil }
        guard let channel = request.replacedChannel, let other = session.exchange.session(ofChannel: channel),
            other !== session, let party = await partner(of: user, in: other)
        else { throw Problem.conflict("The second call must be answered by a person, and not come from a queue.") }
        return (other, party)
    }

    private static func partner(of user: String, in session: isolated CallSession) -> Party? {
        guard (try? DirectCallCommands.requireTalking(user, in: session)) != nil, session.state.members.isEmpty else {
            return nil
        }
        return session.state.parties[session.state.customer.user == user ? .guest : .customer]
    }

    /// Takes the party out of the second call, which then ends, and adds it to this one.
    private static func move(
        _ consultation: Consultation, into session: isolated CallSession,
        add: (Party, isolated CallSession) throws -> Void
    ) async throws {
        guard let channel = consultation.party.channel, await release(channel, from: consultation.call) else {
            throw Problem.conflict("The second call has ended.")
        }
        if Browsers.isBrowser(channel) { session.exchange.browsers.claim(channel, for: session.id) }
        do {
            try add(consultation.party, session)
        } catch {
            session.leaving.append(channel)
            throw error
        }
    }

    private static func release(_ channel: String, from session: isolated CallSession) -> Bool {
        guard let seat = session.state.seat(ofChannel: channel), session.state.parties[seat]?.isUp == true else {
            return false
        }
        session.state.parties[seat]?.channel = nil
        session.state.parties[seat]?.enter(.gone, now: session.now)
        session.exchange.browsers.release(channel, from: session.id)
        return true
    }
}
