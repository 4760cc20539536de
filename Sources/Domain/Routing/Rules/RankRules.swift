public import Primitives

/// How a queue orders what waits (routing-semantics 1).
public enum Ordering: String, Sendable, CaseIterable, NamedCase {
    /// Seconds waited and priority together.
    case priorityAndAge
    /// Strict priority, then the longest wait; nothing ages.
    case priority
}

/// How a queue ranks what waits (routing-semantics 1).
public struct RankRules: Sendable, Equatable, WireValue {
    public var ordering = Ordering.priorityAndAge
    /// What one point of priority is worth, 0 to 86,400 s.
    public var secondsPerPriorityPoint: Int64 = 60
    /// Added to the interaction's own priority.
    public var basePriority: [MediaType: Int32] = [:]

    public init() {}

    public init(secondsPerPriorityPoint: Int64) { self.secondsPerPriorityPoint = secondsPerPriorityPoint }

    public func encode(into writer: inout ByteWriter) {
        writer.write(ordering)
        writer.write(secondsPerPriorityPoint)
        writer.write(perMedia: basePriority) { $0.write($1) }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        ordering = try reader.read()
        secondsPerPriorityPoint = min(max(0, try reader.read(Int64.self)), 86_400)
        basePriority = try reader.readPerMedia { (reader) throws(WireError) in try reader.read(Int32.self) }
    }
}

/// An agent's place in one queue (routing-semantics 1 and 4).
public struct Membership: Sendable, Hashable, WireValue {
    public var agent: AgentID
    /// From 1: the agent is a candidate once this ring is open.
    public var ring = 1
    /// Among the queues of the agent: the lower is served first.
    public var queueOrder = 0
    /// The queue is open to this agent only for what waited so long.
    public var delay = Span.zero

    public init(_ agent: AgentID) { self.agent = agent }

    public func encode(into writer: inout ByteWriter) {
        writer.write(agent)
        writer.writeVariable(UInt64(ring))
        writer.write(signed: Int64(queueOrder))
        writer.write(delay.microseconds)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        agent = try reader.read()
        ring = Int(try reader.readVariable32())
        queueOrder = Int(clamping: try reader.readSigned())
        delay = Span(microseconds: try reader.read(Int64.self))
    }
}

/// Agents whom a rule may open to a queue's interactions together.
public struct AgentGroup: Sendable, Equatable, WireValue {
    public var name: String
    public var agents: [AgentID]

    public init(_ name: String, _ agents: [AgentID]) {
        self.name = name
        self.agents = agents
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(name)
        writer.write(agents)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        name = try reader.readString()
        agents = try reader.readList(limit: QueueSettings.memberLimit)
    }
}
