extension FactSource {
    static let tasks = FactSource(
        "report_tasks", .moments(interaction: "number"), columns: BacklogChange.dimensions + ["agent"],
        rollUps: [
            RollUp("report_task_quarters", by: BacklogChange.dimensions, for: Metric.ofTasks),
            RollUp("report_resource_quarters", by: ["division", "worktype", "queue", "agent"], for: Metric.ofTasks),
        ])
    static let backlog = FactSource("report_backlog", .levels, columns: BacklogChange.dimensions)
}

/// The views of work items with a worktype.
extension ReportView {
    static let ofTasks: [ReportView] = [
        tasks(
            "processVolume", "Process volume", "Tasks that were created, finished and escalated.", by: ["worktype"],
            "created completed onTimeRate escalated expired cancelled breached"),
        ReportView(
            "backlog", "Intraday backlog", "Open tasks over time, with the tasks that came and went.",
            parts: [(.backlog, Metric.ofBacklog), (.tasks, Metric.ofTasks)], dimensions: taskDimensions.dropLast(),
            defaultColumns: [
                "backlog", "overdueBacklog", "backlogValue", "created", "completed", "cancelled", "expired",
            ],
            list: taskList),
        tasks(
            "segmentServiceLevel", "Segment service level", "Tasks completed within their SLA.", by: ["segment"],
            "completed serviceLevel completedWithinSla completedWithSla onTimeRate breached"),
        tasks(
            "captureValue", "Capture point value", "The business value of the tasks from each source.", by: ["source"],
            "created createdValue averageValue completedValue lostValue completed"),
        tasks(
            "captureDuration", "Capture point duration", "The time from capture to completion.", by: ["source"],
            durationColumns),
        tasks(
            "resources", "Resource performance", "Tasks by the agent who had them last.", by: ["agent"],
            "completed averageHandleSeconds serviceLevel onTimeRate completedValue handleSeconds"),
        tasks(
            "queuePriorities", "Queue priority range", "Tasks by their latest priority.",
            by: ["queue", "priorityRange"],
            "created completed averageWaitSeconds averageDurationSeconds expired"),
        tasks(
            "queueDurations", "Queue task duration", "The time from creation to completion.", by: ["queue"],
            durationColumns),
        taskDetail,
    ]
    static let taskDetail = ReportView(
        taskList, "Task detail", "The tasks that were created in the period.", parts: [],
        dimensions: taskDimensions + [
            ReportDimension("outcome", "Outcome", choices: ["open", "completed", "cancelled", "expired"])
        ],
        defaultColumns: [
            "startedAt", "conversation", "worktype", "queue", "agent", "priority", "businessValue", "outcome",
            "durationSeconds",
        ], isForAgents: true, list: taskList)

    private static let taskList = "taskDetail"
    private static let durationColumns =
        "completed averageDurationSeconds longestDurationSeconds averageWaitSeconds averageHandleSeconds"
    /// The agent is last, because the backlog lacks it.
    private static let taskDimensions: [ReportDimension] = [
        ReportDimension("worktype", "Worktype", names: "worktype"), .queue, ReportDimension("source", "Source"),
        ReportDimension("workbin", "Workbin", names: "workbin"), ReportDimension("segment", "Segment"),
        ReportDimension("category", "Category"),
        ReportDimension("priorityRange", "Priority range", column: "band", choices: TaskFact.bands.map(\.value)),
        .division, .agent,
    ]

    private static func tasks(
        _ id: String, _ title: String, _ summary: String, by groups: [String], _ columns: String
    ) -> ReportView {
        let first = taskDimensions.filter { groups.contains($0.id) }
        return ReportView(
            id, title, summary, parts: [(.tasks, Metric.ofTasks)],
            dimensions: first + taskDimensions.filter { !groups.contains($0.id) },
            defaultColumns: columns.split(separator: " ").map(String.init), isForAgents: groups == ["agent"],
            defaultGroups: groups.count, list: taskList)
    }
}
