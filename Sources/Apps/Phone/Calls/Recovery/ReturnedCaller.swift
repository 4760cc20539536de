import CallControl
import FlowEngine
import FlowRuns
import Payments
import TandemSDK

/// Serves a customer who is back after an interruption, and who must verify again.
struct ReturnedCaller {
    let line: CallerLine

    func apologize(in session: isolated CallSession) async throws {
        defer { if !Task.isCancelled { session.state.interruption = nil } }
        try await ClusterReports.report { try await Self.revokeProof(in: session) }
        if session.routing?.state != "selfService" {
            session.stored.restartsFlow = nil
            // The cluster refuses to change the attributes of a conversation that has an agent.
            if Self.isVerified(session.conversation?.attributes, session.stored.record.attributes) {
                session.stored.record.attributes[Authentication.attribute] = Authentication.identified.rawValue
            }
        }
        await line.say(SpokenText.interruptionApology)
        // Another person may have answered.
        if session.state.recording == .off { session.state.hasHeardNotice = nil }
        if session.state.recording == .on, session.state.task != .notice, session.state.task != .reception,
            try await !line.announce(SpokenText.recordingNotice)
        {
            session.state.recording = .off
            session.state.hasHeardNotice = false
        }
        try await line.finishSpeaking()
    }

    /// Starts the flow again. Returns false if it has charged a card, and so must leave the caller to an agent.
    func restart(_ program: FlowProgram, in session: isolated CallSession) async throws -> Bool {
        guard let id = session.state.conversation else { return false }
        let charge = try await PaymentSession.latestCharge(of: id, session.exchange.services)
        try await Self.revokeVerification(adding: charge?.attributes ?? [:], in: session)
        if let charge {
            await line.say(charge.announcement)
            try await line.finishSpeaking()
            return false
        }
        guard let conversation = session.conversation else { return false }
        try await session.exchange.flows.restart(program, on: conversation)
        session.stored.restartsFlow = nil
        return true
    }

    /// Keeps the offers of a conversation from showing a verification that the customer has yet to repeat.
    static func correctOffers(in session: isolated CallSession) async {
        guard let routing = session.routing, routing.owner == nil, ["waiting", "alerting"].contains(routing.state),
            isVerified(session.conversation?.attributes)
        else { return }
        let isRevoked = session.stored.record.attributes[Authentication.attribute] == Authentication.identified.rawValue
        let isPending = CallRecovery.isAwaitingCustomer(in: session) || session.stored.restartsFlow == true
        guard isPending || (isRevoked && session.stored.record.interruptions != nil) else { return }
        do { try await ClusterReports.report { try await revokeVerification(in: session) } } catch {
            session.exchange.report("an interrupted call's verification was not revoked yet", error)
        }
    }

    /// The person who is back is known only by a number.
    private static func revokeProof(in session: isolated CallSession) async throws {
        guard let conversation = session.conversation, conversation.customerProved == true,
            let customer = conversation.customerId
        else { return }
        try await session.exchange.cluster.linkCustomer(customer, toConversation: conversation.id, basis: .callerNumber)
        try await session.reread()
    }

    private static func revokeVerification(
        adding added: [String: String] = [:], in session: isolated CallSession
    ) async throws {
        try await session.reread()
        guard let conversation = session.conversation else { return }
        var attributes = conversation.attributes.merging(added) { $1 }
        if isVerified(attributes) { attributes[Authentication.attribute] = Authentication.identified.rawValue }
        guard attributes != conversation.attributes else { return }
        try await session.exchange.cluster.changeConversation(conversation.id, .init(attributes: attributes))
        try await session.reread()
    }

    /// - Parameter own: the call's attributes, which replace the conversation's.
    private static func isVerified(_ attributes: [String: String]?, _ own: [String: String] = [:]) -> Bool {
        (own[Authentication.attribute] ?? attributes?[Authentication.attribute]) == Authentication.verified.rawValue
    }
}
