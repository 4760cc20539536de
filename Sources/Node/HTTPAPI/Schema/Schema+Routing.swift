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
                "The agent of the previous exchange is waited for; absent, not."),
            .optional(
                "direct",
                .object(
                    "DirectStage",
                    [
                        .optional("waitSeconds", seconds, standard: 60),
                        .optional("backupQueue", .identifier, "Where to go on, the age kept; absent, this queue."),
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
                            "Each admits more of the preferred, until its wait is over."),
                        .optional("asksSkills", .flag, standard: false),
                    ])),
        ])

    static let overflow = Schema.object(
        "Overflow",
        [
            .optional(
                "maxWaiting", .integer(0...1_000_000), "One more than so many leaves, unless somebody takes it at once."
            ),
            .optional("maxWaitSeconds", seconds),
            .optional("whenNoAgents", .choice(["keep", "flowOut"]), standard: "keep"),
            .required(
                "action", .choice(["queue", "callback", "message", "end"]),
                "Callback: customers with a phone number keep their place and are called, others are let go. Message: an event asks for one."
            ),
            .optional("queue", .identifier, "With action queue: where to."),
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
                        ]), 1...100, unique: nil), "With bullseye: what each ring waits, and gives up when it is left."),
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
                "With conditionalGroups: each rule opens its groups if it holds when its time comes."),
            .optional(
                "cascade",
                .list(
                    .object(
                        "CascadeStep",
                        [
                            .required("afterSeconds", seconds), .optional("dropSupplementary", .flag, standard: false),
                            .optional("dropSkills", names), .optional("lowerMinimumBy", proficiency),
                        ]), 0...100, unique: nil),
                "What is asked less by the time in the queue, each step later than the last."
            ),
        ])
}
