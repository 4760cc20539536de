/// An agent's configuration, without the current state.
public struct AgentSummary: Decodable, Sendable {
    public let id: String
    public let name: String
    public let division: String?
    public let skills: [AgentSkill]?
    public let groups: [String]?
    public let queues: [String]
}

/// A skill that an agent has.
public struct AgentSkill: Codable, Sendable {
    public let skill: String
    /// From 0 to 5.
    public let proficiency: Double?

    public init(_ skill: String, proficiency: Double? = nil) {
        self.skill = skill
        self.proficiency = proficiency
    }
}
