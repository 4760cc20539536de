public import Primitives

/// An agent whom an interaction prefers, and how much.
public struct PreferredAgent: Sendable, Hashable, WireValue {  // wire: since=23
    public var agent: AgentID
    /// 0 to 100.
    public var score: Int  // wire: as=UInt8

    public init(_ agent: AgentID, score: Int = 100) {
        self.agent = agent
        self.score = score
    }
}

/// The agents whom an interaction aims at before its queue's own method (routing-semantics 4).
public struct TargetedAgents: Sendable, Equatable, WireValue {  // wire: since=23
    /// The agent of the previous exchange.
    public var lastAgent: AgentID?
    /// One named agent, member or not.
    public var direct: AgentID?
    /// So long ``direct`` is waited for, there or not; nil: as its queue says, and only while there.
    public var patience: TimeSpan?
    /// How often somebody said who is to have it: a new word counts, though it names the same agent.
    public var assignments: UInt8 = 0
    /// At most ``preferredLimit``.
    public var preferred: [PreferredAgent]  // wire: limit=Self.preferredLimit
    /// Replaces ``lastAgent``, also in a queue without that stage. An offer that this agent declines or misses is parked
    /// with the agent.
    public var subscriber: AgentID?  // wire: since=24

    /// How long a busy subscriber is waited for, unless the queue has a last-agent stage.
    public static let subscriberWait = TimeSpan.seconds(30)
    public static let preferredLimit = 100
    /// The longest that the owner of a callback is waited for.
    public static let longestPatience = TimeSpan.seconds(168 * 3_600)

    public init(lastAgent: AgentID? = nil, direct: AgentID? = nil, preferred: [PreferredAgent] = []) {
        self.lastAgent = lastAgent
        self.direct = direct
        self.preferred = preferred
    }
}
