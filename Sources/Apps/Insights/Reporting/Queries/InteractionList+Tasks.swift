extension InteractionList {
    /// The columns of a list of tasks.
    static let ofTasks: [Column] = times + labels + figures

    private static let times: [Column] = [
        Column("startedAt", "Created", .time, ReportRow.text(ofTime: "i.began")),
        Column("endedAt", "Ended", .time, ReportRow.text(ofTime: "i.ended")),
        Column("dueDate", "Due date", .time, ReportRow.text(ofTime: "i.due")),
        Column("slaDeadline", "SLA deadline", .time, ReportRow.text(ofTime: "i.deadline")),
        Column("breachedAt", "SLA breached", .time, ReportRow.text(ofTime: "i.breached")),
    ]
    private static let labels: [Column] = ReportView.taskDetail.dimensions.map {
        Column($0.id, $0.description.title, .text, $0.label(of: "i.\($0.column)"))
    }
    private static let figures: [Column] = [
        Column("conversation", "Work item", .text, "i.conversation"),
        Column("status", "Status", .text, "i.status"),
        Column("priority", "Priority", .count, "i.priority"),
        Column("businessValue", "Business value", .number, "i.value"),
        Column("escalations", "Escalations", .count, "i.escalations"),
        Column("durationSeconds", "Task duration", .seconds, "extract(epoch FROM i.ended - i.began)"),
        Column("waitSeconds", "Time to assignment", .seconds, "i.wait / 1000"),
        Column("handleSeconds", "Handle time", .seconds, "i.handle / 1000"),
    ]
}
