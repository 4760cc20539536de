public import Primitives

/// An agent that an interaction prefers, with a score.
public struct PreferredAgent: Sendable, Hashable, WireValue {  // wire: since=23
    public var agent: AgentID
    /// 0 to 100.
    public var score: Int  // wire: as=UInt8

    public init(_ agent: AgentID, score: Int = 100) {
        self.agent = agent
        self.score = score
    }
}

/// The agents that an interaction targets before the queue's own stage (routing-semantics 4).
public struct TargetedAgents: Sendable, Equatable, WireValue {  // wire: since=23
    /// The agent of the previous exchange.
    public var lastAgent: AgentID?
    /// One named agent, who need not be a member.
    public var direct: AgentID?
    /// How long to wait for ``direct``, even while that agent is away. If nil, the queue's wait applies, and ends when
    /// the agent is away.
    public var patience: TimeSpan?
    /// Counts the assignments, so that assigning the same agent again restarts the stages.
    public var assignments: UInt8 = 0
    /// At most ``preferredLimit``.
    public var preferred: [PreferredAgent]  // wire: limit=Self.preferredLimit
    /// Replaces ``lastAgent``, also in a queue without that stage. An offer that this agent declines or misses is
    /// parked with the agent.
    public var subscriber: AgentID?  // wire: since=24

    /// How long a busy subscriber is waited for, unless the queue has a last-agent stage.
    public static let subscriberWait = TimeSpan.seconds(30)
    public static let preferredLimit = 100
    /// The longest wait for the owner of a callback.
    public static let longestPatience = TimeSpan.seconds(168 * 3_600)

    public init(lastAgent: AgentID? = nil, direct: AgentID? = nil, preferred: [PreferredAgent] = []) {
        self.lastAgent = lastAgent
        self.direct = direct
        self.preferred = preferred
    }
}
