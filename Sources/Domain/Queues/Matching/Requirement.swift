internal import Primitives

/// The conditions that an agent must meet to take a ticket. Tickets with equal requirements share one part of the
/// waiting list.
struct Requirement: Sendable, Hashable, Comparable {
    let media: MediaType
    let label: String?
    let skills: [SkillRequest]
    /// The open rings and groups; nil while the stage targets named agents.
    let openings: Openings?

    /// Returns whether the agent has the capacity and the skills.
    func isFulfilled(by snapshot: AgentSnapshot) -> Bool {
        snapshot.room.free(media, label) > 0 && snapshot.skills.satisfies(skills)
    }

    static func < (left: Requirement, right: Requirement) -> Bool {
        if left.media != right.media { return left.media.rawValue < right.media.rawValue }
        if left.label != right.label { return (left.label ?? "") < (right.label ?? "") }
        for (one, other) in zip(left.skills, right.skills) where one != other { return one < other }
        if left.skills.count != right.skills.count { return left.skills.count < right.skills.count }
        return switch (left.openings, right.openings) {
        case (nil, .some): true
        case (_, nil): false
        case (let one?, let other?): one < other
        }
    }
}

extension SkillRequest: Comparable {
    public static func < (left: SkillRequest, right: SkillRequest) -> Bool {
        if left.skill != right.skill { return left.skill < right.skill }
        return (left.lowest, left.highest) < (right.lowest, right.highest)
    }

    private var lowest: Int { minimum.map { Int($0) } ?? -1 }
    private var highest: Int { maximum.map { Int($0) } ?? .max }
}
