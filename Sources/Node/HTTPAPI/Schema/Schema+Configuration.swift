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
        "ring", .integer(1...100), standard: 1,
        "With bullseye routing, the agent becomes a candidate when this ring opens.")
    private static let queueOrder = Field.optional(
        "queueOrder", .integer(-1_000...1_000), standard: 0, "The agent serves queues with a lower value first.")
    private static let delaySeconds = Field.optional(
        "delaySeconds", .number(0...259_200, step: 0.001), standard: 0,
        "The agent gets only interactions that have waited this long in the queue.")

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
        "QueueMemberListInput", [.required("items", .list(member, 0...QueueSettings.memberLimit, unique: "agent"))])

    /// Accepts two shapes: that of the response, and the bare list.
    static let members = Schema.named(
        "QueueMembersInput",
        .either([
            memberList,
            .list(member, 0...QueueSettings.memberLimit, unique: "agent"),
        ]))

    static let agent = AgentSettings.json.input(
        adding: [
            .optional(
                "groups", .list(.identifier, 0...CentreState.agentGroupLimit, unique: ""),
                "The agent joins these queues and leaves all others. Absent: memberships do not change.")
        ])
}
