import AppCore
import CallControl
import Campaigns
import Foundation
import Localization

/// Translates between a campaign's settings and results, and a call's instructions and progress.
extension CampaignCall {
    init(attempt: String, to number: String, of plan: CampaignPlan, now: Date) {
        self.init(attempt: attempt, campaign: plan.id, number: number, now: now)
        token = Signer.randomID()
        division = plan.campaign.division
        queue = plan.campaign.queue
        guard let dialing = plan.campaign.dialing else { return }
        callerId = dialing.callerId
        callerName = dialing.callerName
        ringSeconds = dialing.ringSeconds
        language = dialing.language
        speechProvider = dialing.speechProvider
        transferNumber = dialing.transferNumber
        abandonSeconds = Double(dialing.abandonSeconds)
    }

    /// Nil while it is open.
    var result: AttemptResult? {
        if isAbandoned { return .abandoned }
        if progress.hasOptedOut { return .optOut }
        if progress.isMachine == true { return .machine }
        if case .flow = onPerson, progress.isMachine == false, progress.endedAt != nil, progress.conversation == nil {
            return .failed
        }
        if progress.isTransferred { return .transferred }
        if progress.connectedAt != nil || (progress.isMachine == false && !isUnassigned) { return .live }
        guard progress.endedAt != nil else { return nil }
        if progress.answeredAt != nil { return isPreview ? .live : .hungUp }
        if progress.isLost { return .unknown }
        if progress.isCancelled { return .cancelled }
        switch progress.failure {
        case .busy: return .busy
        case .wrongNumber: return .badNumber
        case .failed: return .failed
        // Without a failure, the agent has hung up.
        case .noAnswer, nil: return .noAnswer
        }
    }

    var isReached: Bool { progress.connectedAt != nil || progress.flowAt != nil || progress.hasOptedOut }

    var change: AttemptChange {
        var change = AttemptChange(conversation: progress.conversation)
        change.agent = progress.agent
        change.answeredAt = progress.answeredAt
        change.result = result
        change.waitingAt = progress.waitingSince
        change.flowAt = progress.flowAt
        return change
    }
}

extension DialingSettings {
    /// Returns what a person and a machine get, and the message of an abandoned call.
    func treatments(
        of candidate: Candidate, at number: String
    ) throws -> (person: CampaignCall.Treatment, machine: CampaignCall.Treatment?, abandoned: String) {
        var numbers = NumberStyle(for: candidate, at: number, country: nil)
        numbers.language = LanguageTag(language)
        func render(_ text: String?) throws -> String {
            try ContactTemplate(text ?? "").render(candidate.values, numbers: numbers)
        }
        guard mode != .preview else { return (.agent, nil, "") }
        let machine: CampaignCall.Treatment? =
            switch machineAction {
            case nil: nil
            case .hangUp: .hangUp
            case .agent: .agent
            case .message: .message(try render(machineMessage ?? message))
            case .flow: .flow(machineFlow ?? flow ?? "")
            }
        guard mode == .agentless else { return (.agent, machine, try render(abandonMessage)) }
        return (try flow.map(CampaignCall.Treatment.flow) ?? .message(render(message)), machine, "")
    }
}
