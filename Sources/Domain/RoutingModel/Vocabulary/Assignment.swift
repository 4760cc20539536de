public import Primitives

/// The role of an agent in an interaction (routing-semantics 5).
public enum SegmentRole: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    case owner  // wire: tag=0
    /// Consulted by the owner while the customer is on hold.
    case consult  // wire: tag=1
    /// Talks with the customer together with the owner.
    case conference  // wire: tag=2
    /// Listens without being heard.
    case monitor  // wire: tag=3
    /// Listens, and is heard only by the owner.
    case coach  // wire: tag=4

    /// Whether the role only listens in, and so needs neither capacity nor a queue.
    public var isSilent: Bool { self == .monitor || self == .coach }
}

/// How an interaction reaches its agent.
public enum Approach: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    /// The queue offers it, and it rings.
    case offered  // wire: tag=0
    /// The agent picked it from the waiting list. It connects at once if the agent has capacity.
    case taken  // wire: tag=1
    /// It was assigned to the agent by force. It connects at once, regardless of capacity.
    case forced  // wire: tag=2
    /// The agent began it. It connects at once, regardless of capacity.
    case own  // wire: tag=3

    /// Whether it may take an agent beyond its capacity.
    public var ignoresCapacity: Bool { self == .forced || self == .own }
}

/// The only agent who can receive a ticket. Such a ticket never enters the waiting list, and closes if the attempt
/// fails.
public struct Assignment: Sendable, Equatable, WireValue {  // wire: since=23
    public var agent: AgentID
    public var approach: Approach

    public init(_ agent: AgentID, _ approach: Approach = .offered) {
        self.agent = agent
        self.approach = approach
    }
}
