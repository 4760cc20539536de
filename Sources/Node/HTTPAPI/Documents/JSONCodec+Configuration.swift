internal import JSONDocuments
import Primitives
import Routing
import RuleDocuments

extension JSONCodec<String> {
    /// A display name.
    static var name: Self { .text(1...200) }
}

extension JSONCodec<[HeldSkill]> {
    static var heldSkills: Self {
        let skill = Schema.object(
            "AgentSkill", [.required("skill", .identifier), .optional("proficiency", .proficiency, standard: 1.0)])
        return Self(.list(skill, 0...500, unique: "skill"), read: RuleReading.held) { skills in
            .list(skills.map { ["skill": .text($0.skill), "proficiency": .number(Double($0.level) / 10)] })
        }
    }
}

extension JSONCodec<[SkillRequest]> {
    static var requestedSkills: Self {
        Self(.asked, checking: ServiceLineBody.skills) { .list($0.map(ConversationBody.skill)) }
    }
}

extension JSONCodec<UtilizationRules> {
    static var utilization: Self { Self(.utilization, read: RuleReading.utilization, write: UtilizationBody.view) }
}

extension JSONCodec<MediaSet> {
    static var mediaSet: Self {
        Self(
            .list(.mediaType, 1...6, unique: ""), read: { MediaSet(($0.list ?? []).compactMap(RuleReading.media)) },
            write: { .list($0.list.map { .text($0.description) }) })
    }
}
