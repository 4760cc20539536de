internal import JSONDocuments
import Routing

/// A queue's routing rules.
extension Schema {
    private static let seconds = Schema.number(0...259_200, step: 0.001)
    private static let names = Schema.list(.identifier, 0...100, unique: "")

    private static let stages = Schema.object(
        "RoutingStages",
        [
            .optional(
                "lastAgent", .object("LastAgentStage", [.optional("waitSeconds", seconds, standard: 30)]),
                "Waits for the agent of the previous exchange. Absent: the stage is skipped."),
            .optional(
                "direct",
                .object(
                    "DirectStage",
                    [
                        .optional("waitSeconds", seconds, standard: 60),
                        .optional(
                            "followUpWaitSeconds", seconds, standard: 600,
                            "How long a woken or reopened conversation waits for its busy agent."),
                        .optional(
                            "backupQueue", .identifier,
                            "The queue in which it then waits, retaining its age. Default: this queue."),
                    ])),
            .optional(
                "preferred",
                .object(
                    "PreferredStage",
                    [
                        .optional(
                            "rules",
                            .list(
                                .object(
                                    "PreferredAgentRule",
                                    [
                                        .optional("minimumScore", .integer(0...100)), .optional("any", .flag),
                                        .optional("waitSeconds", .number(2...259_200, step: 0.001), standard: 5),
                                    ]), 1...100, unique: nil),
                            "Each rule admits more preferred agents and lasts for its wait."),
                        .optional("asksSkills", .flag, standard: false),
                    ])),
        ])

    static let overflow = Schema.object(
        "Overflow",
        [
            .optional(
                "maxWaiting", .integer(0...1_000_000),
                "An interaction beyond this number overflows, unless an agent takes it at once."
            ),
            .optional("maxWaitSeconds", seconds),
            .optional("whenNoAgents", .choice(["keep", "flowOut"]), standard: "keep"),
            .required(
                "action", .choice(["queue", "callback", "message", "end"]),
                """
                callback: customers with a phone number retain their position and are called back; other \
                conversations end. message: an event requests that the customer leave a message.
                """
            ),
            .optional("queue", .identifier, "The target of the action queue."),
        ])

    static let routing = Schema.object(
        "QueueRouting",
        [
            .optional("stages", stages),
            .optional("then", .choice(["standard", "bullseye", "conditionalGroups"]), standard: "standard"),
            .optional(
                "rings",
                .list(
                    .object(
                        "RoutingRing",
                        [
                            .required("waitSeconds", seconds), .optional("dropSkills", names),
                            .optional("addGroups", names),
                        ]), 1...100, unique: nil),
                "With bullseye: each ring's wait, and the requirements dropped after it."),
            .optional(
                "conditionalGroups",
                .list(
                    .object(
                        "ConditionalGroupRule",
                        [
                            .required("metric", choice(of: ConditionalRule.Metric.self)),
                            .required("queue", .identifier),
                            .required("comparison", choice(of: ConditionalRule.Comparison.self)),
                            .required("value", .number(0...1e9, step: nil)), .required("groups", names),
                            .required("waitSeconds", seconds),
                        ]), 1...5, unique: nil),
                "With conditionalGroups: each rule opens its groups if its condition holds when it is due."),
            .optional(
                "cascade",
                .list(
                    .object(
                        "CascadeStep",
                        [
                            .required("afterSeconds", seconds), .optional("dropSupplementary", .flag, standard: false),
                            .optional("dropSkills", names), .optional("lowerMinimumBy", proficiency),
                        ]), 0...100, unique: nil),
                "Steps that relax the skill requirements as the wait grows, in order of time."
            ),
        ])
}
