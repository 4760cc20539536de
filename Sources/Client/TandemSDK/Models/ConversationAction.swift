/// A command on a conversation.
public enum ConversationAction: Sendable {
    case hold, resume, park, unpark
    /// Reports that the media could not be connected to the agent who accepted.
    case connectFailed
    case assign(agent: String, force: Bool = false)
    /// Ends the conversation as transferred to an outside number.
    case transferOut(number: String)
    case consult(TransferTarget)
    case completeConsult, cancelConsult, swapConsult
    /// Without an agent, it adds the caller.
    case addParticipant(agent: String? = nil, role: SegmentRole? = nil)
    case removeParticipant(segment: String)
}

/// A change to a conversation. Fields that are nil stay as they are.
public struct ConversationChange: Encodable, Sendable {
    public var queue: String?
    public var priority: Int?
    public var skills: [SkillRequest]?
    /// Replaces all attributes.
    public var attributes: [String: String]?
    /// For the audit log.
    public var reason: String?

    public init(attributes: [String: String]? = nil) { self.attributes = attributes }
}
