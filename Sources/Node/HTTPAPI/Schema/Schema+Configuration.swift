internal import JSONDocuments
import Routing
import RuleDocuments

/// The documents of the configuration.
extension Schema {
    private static let knownMedia = (MediaType.routed + [.callback]).map(\.description)
    static let name = Schema.text(1...200)
    static let priority = Schema.integer(-25_000_000...25_000_000)

    static func choice<Case: CaseIterable & RawRepresentable<String>>(of type: Case.Type) -> Schema {
        .choice(type.allCases.map(\.rawValue))
    }

    static let mediaType = Schema.choice(knownMedia.filter { $0 != MediaType.workitem.description })
    /// 0.0 to 5.0 in steps of 0.1.
    static let proficiency = Schema.number(0...5, step: 0.1)

    private static func perMedia(_ name: String, _ schema: Schema) -> Schema {
        .object(name, knownMedia.map { .optional($0, schema) })
    }

    static let skill = Schema.object(
        "SkillInput",
        [
            .optional("id", .identifier, "May repeat the id of the path."),
            .required("name", name),
            .optional("kind", .choice(["skill", "language"]), standard: "skill"),
        ])

    static let wrapUpCode = Schema.object(
        "WrapUpCodeInput",
        [
            .optional("id", .identifier, "May repeat the id of the path."), .required("name", name),
        ])

    static let group = Schema.object(
        "GroupInput",
        [
            .optional("id", .identifier, "May repeat the id of the path."),
            .required("name", name),
            .optional("members", .list(.identifier, 0...20_000, unique: ""), "Agents, members of a queue or not."),
        ])

    static let afterContactWork = Schema.either([
        .choice(["none", "optional", "mandatory", "agentRequested"]),
        .object(
            "AfterContactWork",
            [
                .required("kind", .choice(["none", "optional", "mandatory", "mandatoryTimed", "agentRequested"])),
                .optional(
                    "seconds", .integer(1...86_400), "With mandatoryTimed, and perhaps with agentRequested: at most."),
                .optional(
                    "fixed", .flag, standard: false, "With mandatoryTimed: it lasts so long, also once a code is given."
                ),
            ]),
    ])

    private static let callback = Schema.object(
        "CallbackRules",
        [
            .required("enabled", .flag),
            .optional("priorityBoost", priority, standard: 0, "Added when waiting turns into a callback."),
            .optional(
                "gapSeconds", .number(1...604_800, step: 0.001), standard: 300, "Between a call in vain and the next."),
            .optional("attempts", .integer(1...100), standard: 3, "Calls in vain before it ends as exhausted."),
            .optional(
                "dialMode", choice(of: DialMode.self), standard: "agentFirst",
                "Who dials once an agent has accepted: the centre at once, or the agent after a look at what is known."),
            .optional(
                "allowedNumbers", .list(.text(1...16), 0...CallbackRules.prefixLimit, unique: ""),
                "What a number begins with, as +49, that may be called; absent, any is called back, and no call is transferred outside."
            ),
            .optional("hours", .identifier, "The schedule in whose hours customers are called; absent, at any time."),
        ])

    static let queue = Schema.object(
        "QueueInput",
        [
            .optional("id", .identifier, "May repeat the id of the path."),
            .required("name", name),
            .optional("division", .identifier),
            .optional(
                "mediaTypes", .list(.choice(MediaType.routed.map(\.description)), 1...7, unique: ""),
                "In which customers come; whether it calls back is said by callback."),
            .optional("secondsPerPriorityPoint", .integer(0...86_400), standard: 60),
            .optional("alertSeconds", perMedia("AlertSeconds", .integer(1...900)), "How long an offer rings."),
            .optional("afterContactWork", afterContactWork, standard: "none"),
            .optional("wrapUpCodes", .list(.text(1...64), 0...200, unique: "")),
            .optional("defaultWrapUpCode", .text(1...64), "One of wrapUpCodes."),
            .optional(
                "serviceLevel",
                perMedia(
                    "ServiceLevelGoals",
                    .object(
                        "ServiceLevelGoal",
                        [
                            .required("percent", .number(0...100, step: nil)),
                            .required("seconds", .integer(1...31_536_000)),
                        ]))),
            .optional("ordering", choice(of: Ordering.self), standard: "priorityAndAge"),
            .optional(
                "basePriority", perMedia("BasePriorities", priority), "Added to the priority of each interaction."),
            .optional("evaluation", choice(of: Evaluation.self), standard: "allSkills"),
            .optional(
                "candidateWindow", .integer(1...20_000),
                "With bestAvailableSkills: it looks at so many of the longest idle; absent, at all."),
            .optional("idleClock", choice(of: IdleClock.self), standard: "any"),
            .optional("autoAnswer", .flag, standard: false, "An offer is connected as soon as it rings."),
            .optional("declineAction", choice(of: DeclineAction.self), standard: "stayAvailable"),
            .optional("declineReturn", choice(of: DeclineReturn.self), standard: "rank"),
            .optional(
                "onAgentLost", choice(of: OnAgentLost.self), standard: "requeue",
                "What becomes of a customer whose agent is away for longer than its reconnectSeconds."),
            .optional("routing", routing, "Whom interactions are for at first, and how the circle widens."),
            .optional(
                "assumedHandleSeconds", perMedia("AssumedHandleSeconds", .number(1...86_400, step: 0.001)),
                "How long one occupies an agent, for expected waits, until five were seen in half an hour."),
            .optional(
                "threadingHours",
                .object(
                    "ThreadingHours",
                    [
                        .optional("chat", .number(0...72, step: nil), standard: 72),
                        .optional("message", .number(0...72, step: nil), standard: 72),
                        .optional("social", .number(0...72, step: nil), standard: 72),
                        .optional("email", .number(0...720, step: nil), standard: 168),
                    ]), "How long after its end a conversation with a threadKey goes on when its customer writes again."
            ),
            .optional("overflow", overflow, "What leaves the queue unserved."),
            .optional("callback", callback, "Whether, and how, customers are called back."),
            .optional(
                "whenClosing", .choice(["keep", "flowOut"]), standard: "keep",
                "What becomes of those who still wait when the service line closes at which they came in; needs overflow."
            ),
        ])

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

    /// Twice: the form of the answer, and the bare list.
    static let members = Schema.named(
        "QueueMembersInput",
        .either([
            .object("QueueMemberListInput", [.required("items", .list(member, 0...5_000, unique: "agent"))]),
            .list(member, 0...5_000, unique: "agent"),
        ]))

    static let agent = Schema.object(
        "AgentInput",
        [
            .optional("id", .identifier, "May repeat the id of the path."),
            .required("name", name),
            .optional("division", .identifier),
            .optional(
                "skills",
                .list(
                    .object(
                        "AgentSkill",
                        [
                            .required("skill", .identifier), .optional("proficiency", proficiency, standard: 1.0),
                        ]), 0...500, unique: "skill")),
            .optional("utilization", utilization, "Over the organization's."),
            .optional(
                "reconnectSeconds", .integer(0...86_400), standard: 120,
                "How long connected work waits for the agent when its connection is lost."),
            .optional("managedBy", .identifier, "The integration that acts for it: it needs no open event stream."),
            .optional(
                "groups", .list(.identifier, 0...CentreState.agentGroupLimit, unique: ""),
                "It joins these and leaves all others. Absent: it stays in those that it is in."),
        ])
}
