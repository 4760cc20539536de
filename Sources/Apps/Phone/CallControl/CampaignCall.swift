import Foundation

/// One attempt of a campaign: its instructions, and what has become of it.
package struct CampaignCall: Codable, Equatable, Sendable {
    package enum Treatment: Codable, Equatable, Sendable {
        case hangUp, agent
        case message(String)
        case flow(String)
    }

    package struct Progress: Codable, Equatable, Sendable {
        /// Whether the checks have allowed the call, and otherwise why not.
        package var isCleared = false
        package var refusal: String?
        /// The calls that Asterisk has been asked to place, without those that a trunk has refused before they rang.
        package var legs = 0
        package var failure: Party.Failure?
        /// The last trunk's response to a call that has failed.
        package var carrierRefusal: CarrierRefusal?
        /// The rate of its trunk, if that has one.
        package var callsPerSecond: Double?
        /// Whether a failure has left it unknown if the call has left, or was answered.
        package var isLost = false
        package var isCancelled = false
        package var answeredAt: Date?
        /// Nil until the answer is analysed.
        package var isMachine: Bool?
        package var flowAt: Date?
        package var waitingSince: Date?
        package var connectedAt: Date?
        package var agent: String?
        package var conversation: String?
        package var isOverdue = false
        package var hasOptedOut = false
        package var isTransferred = false
        package var endedAt: Date?
    }

    /// The attribute that marks a campaign's conversation.
    package static let attribute = "campaignAttempt"

    package let attempt: String
    package let campaign: String
    package let number: String
    package let startedAt: Date
    /// Tells this call from any other that is started for the same attempt.
    package var token: String?
    package var division: String?
    package var queue: String?
    /// The queue's members who were on queue without a phone. They get no offer unless they have one by then.
    package var agentsWithoutPhone: [String] = []
    package var attributes: [String: String] = [:]
    package var callerId: String?
    package var callerName: String?
    package var language = "en"
    package var speechProvider: String?
    package var ringSeconds = 30
    package var isPreview = false
    package var onPerson = Treatment.agent
    /// Nil turns the machine detection off.
    package var onMachine: Treatment?
    package var transferNumber: String?
    package var abandonSeconds: TimeInterval = 2
    package var abandonMessage = ""
    package var progress = Progress()

    package init(attempt: String, campaign: String, number: String, now: Date) {
        self.attempt = attempt
        self.campaign = campaign
        self.number = number
        startedAt = now
    }

    /// Whether the call waits for an agent, or may come to.
    package var isUnassigned: Bool {
        guard !isPreview, onPerson == .agent, progress.endedAt == nil, !progress.isOverdue else { return false }
        return progress.connectedAt == nil && (progress.isMachine != true || onMachine == .agent)
    }

    /// Whether a person was with an agent or in a flow, and so is called back after an interruption.
    package var deservesCallBack: Bool {
        guard progress.isMachine != true, !progress.hasOptedOut else { return false }
        let isInFlow = progress.flowAt != nil && progress.conversation != nil
        return isPreview || isInFlow || progress.connectedAt != nil || progress.isTransferred
    }

    /// The time by which an agent must be on the line.
    package var deadline: Date? { isUnassigned ? progress.waitingSince.map { $0 + abandonSeconds } : nil }

    /// Whether a person has answered, and got no agent in time. Only a person hangs up during the machine detection.
    package var isAbandoned: Bool {
        if progress.isMachine == nil, onPerson == .agent, !isPreview, !progress.isLost {
            return progress.answeredAt != nil && progress.endedAt != nil && progress.connectedAt == nil
        }
        guard progress.isMachine == false, progress.waitingSince != nil else { return false }
        return progress.isOverdue || (progress.endedAt != nil && progress.connectedAt == nil)
    }
}
