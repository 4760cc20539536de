public import Primitives

/// A change of a waiting conversation. A nil field stays as it is.
public struct ConversationChange: Sendable, Equatable, WireValue {
    public var priority: Int32?
    public var skills: [SkillRequest]?
    public var ageOffset: TimeSpan?
    /// Replaces all attributes.
    public var attributes: [Attribute]?
    /// Moves the conversation to this queue, keeping its age.
    public var queue: QueueID?
    /// The phone number of a callback.
    public var number: String?
    /// When a callback enters the waiting list. It loses its previous rank.
    public var due: Instant?
    /// The agent to wait for first.
    public var agent: AgentID?

    public init(
        priority: Int32? = nil, skills: [SkillRequest]? = nil, ageOffset: TimeSpan? = nil,
        attributes: [Attribute]? = nil,
        queue: QueueID? = nil, number: String? = nil, due: Instant? = nil, agent: AgentID? = nil
    ) {
        self.agent = agent
        self.number = number
        self.due = due
        self.priority = priority
        self.skills = skills
        self.ageOffset = ageOffset
        self.attributes = attributes
        self.queue = queue
    }

    /// Returns the request with this change applied.
    package func applied(to routing: RoutingRequest) -> RoutingRequest {
        var routing = routing
        if let priority { routing.priority = priority }
        if let skills { routing.skills = skills }
        if let ageOffset { routing.ageOffset = ageOffset }
        if let agent {
            let count = routing.targets.assignments
            routing.targets = TargetedAgents(direct: agent)
            routing.targets.assignments = count &+ 1
        }
        return routing
    }

    private struct Parts: OptionSet {
        let rawValue: UInt8

        static let priority = Parts(rawValue: 1 << 0)
        static let skills = Parts(rawValue: 1 << 1)
        static let ageOffset = Parts(rawValue: 1 << 2)
        static let attributes = Parts(rawValue: 1 << 3)
        static let queue = Parts(rawValue: 1 << 4)
        static let number = Parts(rawValue: 1 << 5)
        static let due = Parts(rawValue: 1 << 6)
        static let agent = Parts(rawValue: 1 << 7)
    }

    public func encode(into writer: inout ByteWriter) {
        var parts: Parts = []
        if priority != nil { parts.insert(.priority) }
        if skills != nil { parts.insert(.skills) }
        if ageOffset != nil { parts.insert(.ageOffset) }
        if attributes != nil { parts.insert(.attributes) }
        if queue != nil { parts.insert(.queue) }
        if number != nil { parts.insert(.number) }
        if due != nil { parts.insert(.due) }
        if agent != nil { parts.insert(.agent) }
        writer.write(parts.rawValue)
        if let priority { writer.write(priority) }
        if let skills { writer.write(skills) }
        if let ageOffset { writer.write(ageOffset.microseconds) }
        if let attributes { writer.write(attributes) }
        if let queue { writer.write(queue) }
        if let number { writer.write(number) }
        if let due { writer.write(due) }
        if let agent { writer.write(agent) }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        let parts = Parts(rawValue: try reader.read(UInt8.self))
        if parts.contains(.priority) { priority = try reader.read(Int32.self) }
        if parts.contains(.skills) { skills = try reader.readList(limit: RoutingRequest.skillLimit) }
        if parts.contains(.ageOffset) { ageOffset = TimeSpan(microseconds: try reader.read(Int64.self)) }
        if parts.contains(.attributes) { attributes = try reader.readList(limit: NewConversation.attributeLimit) }
        if parts.contains(.queue) { queue = try reader.read(QueueID.self) }
        if parts.contains(.number) { number = try reader.readString() }
        if parts.contains(.due) { due = try reader.readInstant() }
        if parts.contains(.agent) { agent = try reader.read(AgentID.self) }
    }
}
