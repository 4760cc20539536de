import CallControl
import FlowRuns
import Foundation
import PhoneSetup
import TandemSDK

/// Serves the person or machine that has answered a campaign's call.
struct CampaignDialogue {
    /// An answered call ranks ahead of inbound ones, because it cannot wait.
    private static let priority = 10_000
    private static let keySeconds = 5
    private static let keyAttempts = 3

    let line: CallerLine

    /// Returns the task that follows; nil once the call has a conversation.
    func screen(in session: isolated CallSession) async throws -> CallState.CallerTask? {
        guard let call = session.stored.campaign, session.state.conversation == nil else { return nil }
        var isMachine = call.progress.isMachine ?? false
        var silence: TimeInterval = 0
        if call.progress.isMachine == nil, call.onMachine != nil {
            // Silence and doubt count as a person.
            let heard = try await session.detector.listen(at: "answer", to: line, seconds: 8, in: session)
            isMachine = heard.first == "MACHINE" && heard.last?.hasPrefix("INITIALSILENCE") == false
            silence = MachineDetector.silence(before: heard)
        }
        session.stored.campaign?.progress.isMachine = isMachine
        let treatment = isMachine ? call.onMachine ?? .hangUp : call.onPerson
        if isMachine, ![.hangUp, .agent].contains(treatment) {
            _ = try await session.detector.listen(at: "pause", to: line, seconds: 50, in: session)
        }
        var request = NewConversation(mediaType: "voice", queue: call.queue)
        switch treatment {
        case .hangUp: return .farewell(nil)
        case .message(let text):
            session.stored.campaign?.progress.flowAt = session.now
            return isMachine ? .farewell(text) : .announcement
        case .flow(let flow):
            session.stored.flow = flow
            request.lease = FlowChannel.lease
        case .agent:
            request.priority = Self.priority
            request.excludedAgents = call.agentsWithoutPhone.filter { !session.exchange.hasPhone($0) }
            session.stored.campaign?.progress.waitingSince = call.progress.waitingSince ?? session.now - silence
        }
        request.direction = "outbound"
        request.automated = true
        request.externalId = session.id
        request.customer = .init(phone: call.number)
        request.attributes = call.attributes.merging(session.stored.speech.attributes) { own, _ in own }
        try await ClusterReports.createConversation(request, in: session)
        return nil
    }

    /// Speaks the campaign's message, or that for an abandoned call, and takes the customer's key.
    func announce(in session: isolated CallSession) async throws -> CallState.CallerTask? {
        guard let call = session.stored.campaign, session.state.guest?.isUp != true else { return nil }
        if case .message(let text) = call.onPerson {
            await line.say(text, nil)
        } else {
            await line.say(call.abandonMessage, nil)
        }
        let target = call.isAbandoned ? nil : call.transferNumber
        for _ in 0..<Self.keyAttempts {
            if target != nil { await line.say(SpokenText.agentOffer) }
            await line.say(SpokenText.optOutOffer)
            switch (try await line.keys(upTo: 1, seconds: Self.keySeconds), target) {
            case (nil, _): return .farewell(nil)
            case ("9", _):
                _ = try await CampaignTracker.optOut(in: session)
                return .farewell(saying: SpokenText.optedOut)
            case ("2", let number?): return try await transfer(to: number, in: session)
            default: continue
            }
        }
        return .farewell(nil)
    }

    private func transfer(to number: String, in session: isolated CallSession) async throws -> CallState.CallerTask? {
        if case .routed(let own) = session.exchange.plans.latest.destination(of: number, from: session.divisions) {
            session.state.ownNumber = own.number
            session.stored.campaign?.progress.isTransferred = true
            return .reception
        }
        guard try await CallGuests.forward(to: number, on: line, in: session) == nil else {
            return .farewell(saying: SpokenText.apology)
        }
        session.stored.campaign?.progress.isTransferred = true
        return nil
    }
}
