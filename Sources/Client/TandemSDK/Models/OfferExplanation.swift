public import Foundation

/// Why an agent was offered a conversation.
public struct OfferExplanation: Decodable, Sendable {
    public let segment: String
    public let queue: String
    public let agent: String
    public let outcome: String
    public let offeredAt: Date
    public let waitingSince: Date
    public let priority: Int
    /// `lastAgent`, `direct`, `preferred`, `queue` or `leaving`.
    public let stage: String
    public let ring: Int?
    public let decisions: [TableDecision]?
}

/// Why a conversation still waits.
public struct WaitExplanation: Decodable, Sendable {
    public let state: ConversationState
    public let queue: String
    public let position: Int?
    public let stage: String?
    /// The number of the queue's members, by the reason why they do not get it.
    public let agents: [String: Int]?
    /// The number of members who lack each skill.
    public let lacking: [String: Int]?
    public let nextChangeAt: Date?
}
