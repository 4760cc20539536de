package import JSONDocuments

/// Response bodies of the routes below `/activity`.
extension Schema {
    private static let queueLoad = Schema.object(
        "QueueActivity",
        [
            .required("id", .identifier), .required("name", anyText), .required("division", anyText),
            .required("waiting", count, "Interactions without an agent, including those whose offer rings."),
            .required("connected", count),
            .required("longestWaitSeconds", anyNumber, "Among the interactions that are waiting now."),
            .required(
                "complete", .flag, "False above 5,000 open interactions: these three figures can then be too low."),
            .required("statistics", statisticsRow),
        ])

    private static let agentLoad = Schema.object(
        "AgentActivity",
        [
            .required("id", .identifier), .required("name", anyText), .required("queues", .list(anyText)),
            .optional("division", anyText, "Empty if the agent has none."),
            .required("presence", anyText), .required("routingStatus", routingStatus),
            .optional("awayReason", anyText),
            .required("inHand", .list(inHand)),
            .required("freeFor", .list(anyText), "The media of which the utilization rules allow one more offer now."),
        ])

    private static func activityList(_ name: String, _ item: Schema, adding fields: [Field] = []) -> Schema {
        .object(
            name,
            [
                .required("items", .list(item)), .required("total", count, "Includes items beyond the list's limit."),
                .required("asOf", .time),
            ] + fields)
    }

    private static let changedQueue = Schema.object(
        "ChangedQueue",
        [
            .required("id", .identifier), .required("name", anyText), .required("mediaTypes", .list(anyText)),
            .required("waiting", count, "The length of the waiting list, without ringing offers."),
            .optional("members", .list(anyText, 0...20_000, unique: nil), "Absent if they are the same as before."),
        ])

    package static let activityChanges = Schema.object(
        "ActivityChanges",
        [
            .required("reset", .flag, "If true, queues lists all queues, and any agent may have changed."),
            .required("queues", .list(changedQueue), "Those with an event, other settings or other members."),
            .required("removedQueues", .list(anyText)),
            .required(
                "agents", .list(anyText),
                "Those whose status, document, groups or utilization may differ, and deleted ones."),
            .required("configurationVersion", .integer(0...(1 << 53)), "Changes with any document of the cluster."),
            .required("next", anyText), .required("asOf", .time),
        ])
    package static let queueActivity = Schema.object(
        "QueueActivityList", [.required("items", .list(queueLoad)), .required("asOf", .time)])
    package static let agentActivity = activityList(
        "AgentActivityList", agentLoad, adding: [.optional("nextCursor", .identifier)])
    package static let interactionActivity = activityList("InteractionActivityList", conversation)
}
