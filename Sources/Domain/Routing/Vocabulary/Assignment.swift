public import Primitives

/// The part that an agent takes in an interaction (routing-semantics 5).
public enum SegmentRole: String, Sendable, CaseIterable, NamedCase {
    case owner
    /// Asked by the owner, while the customer is held.
    case consult
    /// Talks with the customer beside the owner.
    case conference
    /// Listens, and nobody hears it.
    case monitor
    /// Listens, and only the owner hears it.
    case coach

    /// Takes no part in the contact itself: it needs no room and no queue.
    public var isSilent: Bool { self == .monitor || self == .coach }
}

/// How an interaction comes to its agent.
public enum Approach: String, Sendable, CaseIterable, NamedCase {
    /// The queue offers it, and it rings.
    case offered
    /// The agent has picked it from the line: connected at once, where there is room.
    case taken
    /// Somebody has given it to the agent: connected at once, whatever is in hand.
    case forced
    /// The agent has begun it: the same.
    case own

    /// Whether it may take an agent beyond its capacity.
    public var ignoresCapacity: Bool { self == .forced || self == .own }
}

/// The one agent to whom a ticket is given: it never stands in the line, and is over when that comes to nothing.
public struct Assignment: Sendable, Equatable, WireValue {
    public var agent: AgentID
    public var approach: Approach

    public init(_ agent: AgentID, _ approach: Approach = .offered) {
        self.agent = agent
        self.approach = approach
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(agent)
        writer.write(approach)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        agent = try reader.read()
        approach = try reader.read()
    }
}
