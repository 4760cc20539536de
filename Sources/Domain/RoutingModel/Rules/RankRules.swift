public import Primitives

/// How a queue orders what waits (routing-semantics 1).
public enum Ordering: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    /// Seconds waited and priority together.
    case priorityAndAge  // wire: tag=0
    /// Strict priority, then the longest wait; nothing ages.
    case priority  // wire: tag=1
}

/// How a queue ranks what waits (routing-semantics 1).
// api: shared
public struct RankRules: Sendable, Equatable, WireValue {  // wire: since=23 validated
    public var ordering = Ordering.priorityAndAge  // api: .choice
    /// What one point of priority is worth, 0 to 86,400 s.
    public var secondsPerPriorityPoint: Int64 = 60  // api: .integer(0...86_400) undescribed
    /// Added to the priority of each interaction.
    public var basePriority: [MediaType: Int32] = [:]  // api: .perMedia("BasePriorities", .priority)

    public init() {}

    public init(secondsPerPriorityPoint: Int64) { self.secondsPerPriorityPoint = secondsPerPriorityPoint }

    mutating func validateDecoded() throws(WireError) {
        secondsPerPriorityPoint = min(max(0, secondsPerPriorityPoint), 86_400)
    }
}

/// An agent's place in one queue (routing-semantics 1 and 4).
public struct Membership: Sendable, Hashable, WireValue {  // wire: since=23
    public var agent: AgentID
    /// From 1: the agent is a candidate once this ring is open.
    public var ring = 1  // wire: as=varint
    /// Among the queues of the agent: the lower is served first.
    public var queueOrder = 0  // wire: as=signed
    /// The queue is open to this agent only for what waited so long.
    public var delay = TimeSpan.zero

    public init(_ agent: AgentID) { self.agent = agent }
}

/// Agents whom a rule may open to a queue's interactions together.
public struct AgentGroup: Sendable, Equatable, WireValue {  // wire: since=23
    public var name: String
    public var agents: [AgentID]  // wire: limit=QueueSettings.memberLimit

    public init(_ name: String, _ agents: [AgentID]) {
        self.name = name
        self.agents = agents
    }
}
