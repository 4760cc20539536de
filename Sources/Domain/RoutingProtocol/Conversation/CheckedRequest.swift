public import Primitives

/// A frequent request whose access check is part of its decision, so that no read has to precede it.
public enum CheckedRequest: Sendable, Equatable, WireValue {  // wire: since=25
    case end  // wire: tag=0
    case abandon  // wire: tag=1
    case handle(HandlingChange)  // wire: tag=2
    case post(MessageContent)  // wire: tag=3
}

/// The right on which a ``CheckedRequest`` relies.
public enum CallerRight: Sendable, Equatable, WireValue {  // wire: since=25
    /// The caller is this agent, and must own the conversation.
    case owner(AgentID)  // wire: tag=0
    case divisions([String])  // wire: tag=1 0.limit=CallerRight.divisionLimit
    case allDivisions  // wire: tag=2

    public static let divisionLimit = 100
}
