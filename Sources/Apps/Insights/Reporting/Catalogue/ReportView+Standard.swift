extension FactSource {
    static let legs = FactSource(
        "report_legs", .moments(interaction: "interaction"),
        columns: common + ["skills", "agent", "code"],
        rollUps: [
            RollUp("report_queue_quarters", by: common, for: Metric.ofQueues),
            RollUp("report_skill_quarters", by: common + ["skills"], for: Metric.ofQueues),
            RollUp("report_code_quarters", by: common + ["code"], for: Metric.ofHandling),
            RollUp("report_agent_quarters", by: common + ["agent"], for: Metric.ofAgents),
        ])
    static let interactions = FactSource(
        "report_interactions", .moments(interaction: "number"), columns: common + ["direction", "reason"],
        rollUps: [RollUp("report_outcome_quarters", by: common + ["direction", "reason"], for: Metric.ofOutcomes)])
    static let statuses = FactSource(
        "report_statuses", .periods(where: "presence <> 'offline' OR busy"),
        columns: ["division", "agent", "presence", "away"],
        rollUps: [
            RollUp("report_status_quarters", by: ["division", "agent"], for: Metric.ofStatuses),
            RollUp("report_away_quarters", by: ["division", "agent", "presence", "away"], for: Metric.ofAway),
        ])
    static let messages = FactSource(
        "report_messages", .moments(interaction: "interaction"), columns: common + ["agent"],
        rollUps: [RollUp("report_message_quarters", by: common + ["agent"], for: Metric.ofMessages)])

    private static let common = ["division", "queue", "media", "channel"]
}

extension ReportView {
    static let ofConversations = [
        queues, agents, skills, wrapUpCodes, channels, outcomes, resolution, sources, interactions,
    ]
    static let standard = ofConversations + [away] + ofTasks

    static let interactions = ReportView(
        "interactions", "Interactions", "The interactions that started in the period.", parts: [],
        dimensions: dimensions(.queue) + [.direction, .endReason],
        defaultColumns: [
            "startedAt", "conversation", "mediaType", "queue", "agent", "waitSeconds", "handleSeconds", "wrapUpCode",
            "endReason",
        ], isForAgents: true)
    private static let queues = ReportView(
        "queues", "Queue performance", "Demand, waits and handle times.",
        parts: [(.legs, Metric.ofQueues), resolutionPart],
        dimensions: dimensions(.queue), defaultColumns: queueColumns)
    private static let skills = ReportView(
        "skills", "Skill performance", "An interaction counts under each of its skills, and once in the total.",
        parts: [(.legs, Metric.ofQueues)], dimensions: dimensions(.skill), defaultColumns: queueColumns)
    private static let agents = ReportView(
        "agents", "Agent performance", "Offers, handle times, occupancy and time in each status.",
        parts: [
            (.legs, Metric.ofAgents), (.legs, Metric.ofStartedWork), (.statuses, Metric.ofStatuses),
            (.messages, Metric.ofReplies), resolutionPart,
        ],
        dimensions: dimensions(.agent),
        defaultColumns: [
            "alerted", "accepted", "promptRate", "handled", "averageHandleSeconds", "transferRate", "onQueueSeconds",
            "occupancy",
        ], isForAgents: true)
    private static let wrapUpCodes = ReportView(
        "wrapUpCodes", "Wrap-up performance", "Handled work by its latest wrap-up code.",
        parts: [(.legs, Metric.ofHandling)], dimensions: dimensions(.wrapUpCode),
        defaultColumns: [
            "handled", "handleSeconds", "averageHandleSeconds", "averageTalkSeconds", "averageAfterContactWorkSeconds",
        ], isForAgents: true)
    private static let channels = ReportView(
        "channels", "Channels", "Conversations, messages and response times on each channel.",
        parts: [(.interactions, [Metric.conversations]), (.messages, Metric.ofMessages), (.legs, Metric.ofQueues)],
        dimensions: [.channel, .queue, .agent, .mediaType, .division],
        defaultColumns: [
            "conversations", "messagesReceived", "messagesSent", "automaticMessages", "messagesFailed",
            "averageResponseSeconds",
            "serviceLevel", "averageHandleSeconds",
        ])
    private static let outcomes = ReportView(
        "outcomes", "Outcomes", "How interactions ended, how long they lasted, and how often customers returned.",
        parts: [(.interactions, Metric.ofOutcomes)],
        dimensions: [.endReason, .queue, .mediaType, .channel, .direction, .division],
        defaultColumns: ["started", "ended", "averageDurationSeconds", "longInteractions", "reopened"])
    private static let sources = ReportView(
        "sources", "Requests by source", "Requests and their offers by case system, capture point or channel.",
        parts: [(.interactions, [Metric.requests]), (.legs, [Metric.acceptedRequests]), (.legs, Metric.ofRequests)],
        dimensions: [ReportDimension("source", "Source", column: "channel"), .queue, .mediaType, .division],
        defaultColumns: [
            "requests", "accepted", "rejected", "unanswered", "averageSpeedOfAnswerSeconds", "longestWaitSeconds",
            "parkedSeconds",
        ])

    private static let queueColumns = [
        "offered", "answered", "abandoned", "abandonRate", "serviceLevel", "averageSpeedOfAnswerSeconds",
        "averageHandleSeconds", "transferRate",
    ]

    private static func dimensions(_ first: ReportDimension) -> [ReportDimension] {
        let all: [ReportDimension] = [.queue, .agent, .skill, .language, .mediaType, .channel, .wrapUpCode, .division]
        return [first] + all.filter { $0.id != first.id }
    }
}
