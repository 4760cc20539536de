import AppCore
import CallControl
import Foundation
import JSONDocuments
import PhoneSetup
import TandemSDK

/// Performs each ``CallStep``.
enum CallSteps {
    static func perform(_ step: CallStep, in session: isolated CallSession) async throws {
        let path = "conversations/\(session.state.conversation ?? "")"
        switch step {
        case .close(let cause): try await session.close(cause: cause)
        case .detach(let task): session.detach(task)
        case .flowOut(let queue):
            let takesMessages =
                try await session.exchange.cluster.json("queues/\(queue)")["overflow"]?["action"] == "message"
            session.detach(
                takesMessages ? .voicemail(queue: queue) : .farewell(SpokenText.flowOut))
        case .forward(let number):
            let guest = CallGuests.guest(
                for: try await session.exchange.plans.current().destination(of: number, from: session.divisions),
                hasFallback: true, in: session)
            session.remove(.guest)
            session.state.parties[.guest] = guest
            session.state.guestRole = .destination
            session.detach(guest == nil ? .farewell(SpokenText.apology) : nil)
        case .overflow(let number):
            // An attendant's operator can overflow back to the attendant.
            session.stored.overflows += 1
            guard session.stored.overflows <= 2, let own = session.exchange.plans.latest.numbers[number] else {
                return session.detach(
                    session.state.guest?.hunt?.mailbox.map { .mailbox(user: $0) } ?? .farewell(SpokenText.apology))
            }
            session.route(to: own)
        case .abandon: try await ClusterReports.report("\(path)/abandon", in: session)
        case .end: try await ClusterReports.report("\(path)/end", in: session)
        case .reportAttempt(let outcome):
            try await ClusterReports.report(
                "callbacks/\(session.state.conversation ?? "")/attempts", ["outcome": .text(outcome)], in: session)
        case .accept(let agent):
            if try await !ClusterReports.answerOffer(of: agent, "accept", in: session) {
                // The agent can have accepted in the desktop at the same moment.
                try await session.reread()
                if session.routing?.alerted.contains(agent) == true {
                    session.state.parties[.agent(agent)]?.enter(.gone, because: .failed, now: session.now)
                }
            }
        case .decline(let agent):
            try await ClusterReports.answerOffer(of: agent, "decline", in: session)
            session.state.parties[.agent(agent)]?.failure = .failed
        case .connectFailed(let agent):
            guard try await ClusterReports.report("\(path)/connect-failed", in: session) else { return }
            session.remove(.agent(agent))
            session.exchange.refreshPhone(
                of: agent, notice: "Your phone was not connected, so the call has returned to the queue.")
        case .leave(let method, let rest):
            try await ClusterReports.report("\(path)/\(rest)", method: method, in: session)
        case .handOver: try await handOver(in: session)
        case .dropGuest: try await dropGuest(in: session)
        case .stopSecureFlow: session.state.task = .secureStop
        }
    }

    /// Ends the conversation as transferred, and leaves the customer with the guest.
    private static func handOver(in session: isolated CallSession) async throws {
        guard let guest = session.state.guest, let owner = session.routing?.owner,
            let conversation = session.state.conversation
        else { return }
        // With this role, the end of the conversation does not end the call, even after a crash.
        session.state.guestRole = .destination
        session.save()
        do {
            // The cluster records transfers only to agents and to outside numbers. It can take a while, so this is repeated.
            let (name, body): (String, JSONValue) =
                try await CallGuests.isRecordedAsTransfer(guest, in: session)
                ? ("transfer", ["external": .text(guest.number ?? "")]) : ("end", [:])
            _ = try await ClusterReports.client(of: owner, in: session).json(
                "conversations/\(conversation)/\(name)", posting: body,
                key: "\(session.id)-transfer-\(session.stored.serial)")
        } catch {
            let problem = Problem(error)
            try await session.reread()
            guard problem.status < 500 else { throw error }
            guard session.routing?.isEnded == false else { return }
            session.state.guestRole = .consult
            session.stored.serial += 1
            if session.state.parties[.agent(owner)]?.isLive == false { session.remove(.guest) }
            session.exchange.refreshPhone(of: owner, notice: "The call was not transferred. \(problem.detail)")
        }
    }

    private static func dropGuest(in session: isolated CallSession) async throws {
        guard let guest = session.state.guest else { return }
        let inviter = session.state.inviter.flatMap { $0 == session.routing?.owner ? $0 : nil }
        if let inviter, session.routing?.isHeld == true, session.state.guestRole != .conference {
            try? await ClusterReports.setHold(false, by: inviter, in: session)
        }
        if let inviter, let failure = guest.failure { session.exchange.refreshPhone(of: inviter, notice: failure.text) }
        session.remove(.guest)
    }
}
