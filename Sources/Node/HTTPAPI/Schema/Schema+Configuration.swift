internal import JSONDocuments
import Routing
import RuleDocuments

/// The documents of the configuration.
extension Schema {
    static let name = JSONCodec.name.schema
    static let priority = JSONCodec.priority.schema

    static func choice<Case: CaseIterable & RawRepresentable<String>>(of type: Case.Type) -> Schema {
        .choice(type.allCases.map(\.rawValue))
    }

    static let mediaType = Schema.choice(MediaType.documented.filter { $0 != .workitem }.map(\.description))
    /// 0.0 to 5.0 in steps of 0.1.
    static let proficiency = Schema.number(0...5, step: 0.1)

    static let queue = QueueSettings.json.input()

    private static let ring = Field.optional(
        "ring", .integer(1...100), standard: 1, "With bullseye: a candidate once this ring is open.")
    private static let queueOrder = Field.optional(
        "queueOrder", .integer(-1_000...1_000), standard: 0, "Among the queues of the agent the lower is served first.")
    private static let delaySeconds = Field.optional(
        "delaySeconds", .number(0...259_200, step: 0.001), standard: 0,
        "The queue is open to this agent only for interactions that waited so long.")

    static let member = Schema.object(
        "QueueMemberInput",
        [
            .required("agent", .identifier), ring, queueOrder, delaySeconds,
        ])

    static let membership = Schema.object(
        "Membership",
        [
            .optional("agent", .identifier, "May repeat the agent of the path."), ring, queueOrder, delaySeconds,
        ])

    static let memberList = Schema.object(
        "QueueMemberListInput", [.required("items", .list(member, 0...5_000, unique: "agent"))])

    /// Accepts two shapes: that of the response, and the bare list.
    static let members = Schema.named(
        "QueueMembersInput",
        .either([
            memberList,
            .list(member, 0...5_000, unique: "agent"),
        ]))

    static let agent = AgentSettings.json.input(
        adding: [
            .optional(
                "groups", .list(.identifier, 0...CentreState.agentGroupLimit, unique: ""),
                "It joins these and leaves all others. Absent: it stays in those that it is in.")
        ])
}
