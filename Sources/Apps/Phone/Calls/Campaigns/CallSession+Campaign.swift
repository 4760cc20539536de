import AppCore
import Asterisk
import CallControl
import FlowRuns
import Foundation
import JSONDocuments
import TandemSDK
import PhoneSetup

/// A campaign's call: the last check, machine detection, messages, and the wait for an agent.
extension CallSession {
    /// An answered call ranks ahead of inbound ones, because it cannot wait.
    private static let priority = 10_000
    private static let excludedLimit = 100
    private static let keySeconds = 5
    private static let keyAttempts = 3

    /// Returns whether the customer may be called now.
    func clearCampaignCall() async -> Bool {
        guard let call = stored.campaign, !call.progress.isCleared else { return true }
        save()
        var refusal: String? = "The call could not be checked against the do-not-contact lists."
        do { refusal = try await exchange.dialer.refusal(of: call) } catch {
            exchange.report("a campaign's call could not be checked", error)
        }
        guard !isOver else { return false }
        stored.campaign?.progress.refusal = refusal
        stored.campaign?.progress.isCleared = refusal == nil
        if refusal != nil { state.parties[.customer]?.enter(.gone, because: .failed, now: now) }
        return state.customer.phase == .new
    }

    func cancelRinging() {
        guard state.customer.phase == .ringing, let channel = state.customer.channel else { return }
        stored.campaign?.progress.isCancelled = true
        leaving.append(channel)
        state.parties[.customer]?.enter(.gone, now: now)
    }

    func noteCampaignProgress() {
        guard let call = stored.campaign else { return }
        var progress = call.progress
        progress.conversation = state.conversation ?? progress.conversation
        progress.failure = state.customer.failure
        if state.customer.wasUp { progress.answeredAt = progress.answeredAt ?? now }
        if layout.activity == .flow { progress.flowAt = progress.flowAt ?? now }
        if progress.connectedAt == nil, layout.isWithAgent {
            progress.connectedAt = now
            progress.agent = layout.owner
            progress.isOverdue = progress.isOverdue || call.deadline.map { now > $0 } == true
            if !call.isPreview, queueSettings?.recordsOutbound == true {
                state.recording = .on
                state.task = .notice
            }
        }
        stored.campaign?.progress = progress
    }

    /// The call's file stays until the dialer has stored the result.
    func finishCampaignCall() async throws {
        noteCampaignProgress()
        if stored.campaign?.progress.endedAt == nil { stored.campaign?.progress.endedAt = now }
        guard let call = stored.campaign else { return }
        save()
        try await exchange.dialer.finish(call)
    }

    /// Takes a customer for whom no agent has come out of the queue.
    func abandonIfOverdue() async throws {
        guard let call = stored.campaign, let deadline = call.deadline, let id = state.conversation, let routing,
            state.customer.isUp, routing.owner == nil, now >= deadline || routing.isEnded
        else { return }
        if !routing.isEnded, try await !report("conversations/\(id)/abandon") { return }
        noteCampaignProgress()
        stored.campaign?.progress.isOverdue = true
        detach(call.progress.isMachine == true ? .farewell(nil) : .announcement)
    }

    /// Returns the task that follows; nil once the call has a conversation.
    func screen(on line: CallerLine) async throws -> CallState.CallerTask? {
        guard let call = stored.campaign, state.conversation == nil else { return nil }
        var isMachine = call.progress.isMachine ?? false
        if call.progress.isMachine == nil, call.onMachine != nil {
            // Silence and doubt count as a person.
            let heard = try await listen(at: "answer", to: line, seconds: 8)
            isMachine = heard.first == "MACHINE" && heard.last?.hasPrefix("INITIALSILENCE") == false
        }
        stored.campaign?.progress.isMachine = isMachine
        let treatment = isMachine ? call.onMachine ?? .hangUp : call.onPerson
        if isMachine, ![.hangUp, .agent].contains(treatment) {
            _ = try await listen(at: "pause", to: line, seconds: 50)
        }
        var request = NewConversation(mediaType: "voice", queue: call.queue)
        switch treatment {
        case .hangUp: return .farewell(nil)
        case .message(let text):
            stored.campaign?.progress.flowAt = now
            return isMachine ? .farewell(text) : .announcement
        case .flow(let flow):
            stored.flow = flow
            request.lease = FlowChannel.lease
        case .agent:
            request.priority = Self.priority
            request.excludedAgents = Array(
                call.agentsWithoutPhone.filter { !exchange.hasPhone($0) }.prefix(Self.excludedLimit))
            stored.campaign?.progress.waitingSince = call.progress.waitingSince ?? now
        }
        request.direction = "outbound"
        request.automated = true
        request.externalId = id
        request.customer = .init(phone: call.number)
        request.attributes = call.attributes
        stored.pendingRequest = try TandemJSON.encode(request)
        try await createConversation()
        return nil
    }

    /// Speaks the campaign's message, or that for an abandoned call, and takes the customer's key.
    func announce(on line: CallerLine) async throws -> CallState.CallerTask? {
        guard let call = stored.campaign, state.guest?.isUp != true else { return nil }
        if case .message(let text) = call.onPerson { await line.say(text) } else { await line.say(call.abandonMessage) }
        let target = call.isAbandoned ? nil : call.transferNumber
        for _ in 0..<Self.keyAttempts {
            if target != nil { await line.say("Press 2 to connect to a live agent.") }
            await line.say("Press 9 to opt out of future calls.")
            switch (try await line.keys(upTo: 1, seconds: Self.keySeconds), target) {
            case (nil, _): return .farewell(nil)
            case ("9", _):
                _ = try await optOut()
                return .farewell("You will get no more of these calls. Goodbye.")
            case ("2", let number?): return try await transfer(to: number, on: line)
            default: continue
            }
        }
        return .farewell(nil)
    }

    /// Returns false if the customer's number is unknown.
    func optOut() async throws -> Bool {
        guard let number = state.customer.number, number.hasPrefix("+") else { return false }
        stored.campaign?.progress.hasOptedOut = true
        save()
        let storing = Task { [call = stored.campaign] in try await exchange.dialer.optOut(number, of: call?.campaign) }
        // The result of a campaign's call repeats the opt-out, and the number is not called before that is stored.
        if stored.campaign == nil { try await storing.value } else { _ = await storing.result }
        return true
    }

    private func transfer(to number: String, on line: CallerLine) async throws -> CallState.CallerTask? {
        if case .routed(let own) = exchange.plans.latest.destination(of: number, from: divisions) {
            state.ownNumber = own.number
            stored.campaign?.progress.isTransferred = true
            return .reception
        }
        guard try await forward(to: number, on: line) == nil else { return .farewell(CallStep.apology) }
        stored.campaign?.progress.isTransferred = true
        return nil
    }

    /// Lends the channel to the dial plan, and returns the arguments with which it comes back.
    private func listen(at step: String, to line: CallerLine, seconds: Int) async throws -> [String] {
        isInDialPlan = true
        heard = []
        let target = ["context": AsteriskFolder.listeningContext, "extension": step, "priority": "1"]
        try await exchange.ari.sendIfPresent("POST", "channels/\(line.channel)/continue", target)
        try await changes.wait(upTo: .seconds(seconds)) { !isInDialPlan }
        isInDialPlan = false
        return heard
    }
}
