public import Primitives

/// A blind transfer: the connected agent leaves, and the conversation waits for the next one (routing-semantics 7).
public struct Transfer: Sendable, Equatable, WireValue {
    public enum Target: Sendable, Equatable {
        case queue(QueueID)
        /// Waits for this agent first, in the same queue and keeping its age. `isOnQueue` is as of the request.
        case agent(AgentID, isOnQueue: Bool)
    }

    public var target: Target
    /// The connected agent; nil if the caller may act for that agent.
    public var by: AgentID?
    /// Whether it ranks in the new queue as if it had waited there from the start.
    public var keepsAge: Bool
    public var priority: Int32?
    public var skills: [SkillRequest]?

    public init(
        to target: Target, by agent: AgentID? = nil, keepsAge: Bool = false, priority: Int32? = nil,
        skills: [SkillRequest]? = nil
    ) {
        self.target = target
        by = agent
        self.keepsAge = keepsAge
        self.priority = priority
        self.skills = skills
    }

    /// Returns the routing request after the transfer. Earlier targets and table decisions are dropped.
    package func applied(to routing: RoutingRequest) -> RoutingRequest {
        var routing = ConversationChange(priority: priority, skills: skills).applied(to: routing)
        routing.targets = TargetedAgents()
        routing.decisions = []
        routing.isFollowUp = false
        if case .agent(let agent, _) = target { routing.targets.direct = agent }
        return routing
    }

    public func encode(into writer: inout ByteWriter) {
        switch target {
        case .queue(let queue):
            writer.write(UInt8(0))
            writer.write(queue)
        case .agent(let agent, let isOnQueue):
            writer.write(UInt8(1))
            writer.write(agent)
            writer.write(isOnQueue)
        }
        writer.write(by)
        writer.write(keepsAge)
        writer.write(ConversationChange(priority: priority, skills: skills))
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 0: target = .queue(try reader.read())
        case 1: target = .agent(try reader.read(), isOnQueue: try reader.readFlag())
        case let tag: throw .unknownTag("target of a transfer", Int(tag))
        }
        by = try reader.readOptional()
        keepsAge = try reader.readFlag()
        let change = try reader.read(ConversationChange.self)
        priority = change.priority
        skills = change.skills
    }
}

/// Where a conversation goes once its ticket is withdrawn.
public struct Destination: Sendable, Equatable, WireValue {  // wire: since=23
    public let queue: QueueID
    /// False if the wait restarts.
    public let keepsAge: Bool
    /// The transferring agent, who is excluded for a while.
    public let leaver: AgentID?

    public init(_ queue: QueueID, keepsAge: Bool = true, leaver: AgentID? = nil) {
        self.queue = queue
        self.keepsAge = keepsAge
        self.leaver = leaver
    }
}

/// The owner's action on a consult.
public enum ConsultChange: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    /// The consulted agent becomes the owner.
    case complete  // wire: tag=0
    case cancel  // wire: tag=1
    /// The owner switches between the customer and the consulted agent.
    case swap  // wire: tag=2
}
