package import JSONDocuments
import Routing
import RuleDocuments

/// The requests and responses of work items.
extension Schema {
    private static let caseData = Schema.map(.free(1...64), .anything, maximum: NewConversation.attributeLimit)
    private static let workItemLinks = Schema.list(
        .object("WorkItemLink", [.required("name", .text(1...200)), .required("url", .text(1...2_000))]), 0...20,
        unique: nil)
    private static let anyInteger = Schema.integer(Int64.min...Int64.max)

    private static func optional(_ schema: Schema, _ names: String...) -> [Field] {
        names.map { .optional($0, schema) }
    }

    /// The fields that need a worktype, and that both a creation and a change can set.
    private static let typedFields: [Field] = [
        .optional("description", .text(0...10_000)), .optional("status", .text(1...64)),
        .optional("workbin", .identifier, "Agents take it from there; it is not offered."),
        .optional("dueDate", .time), .optional("expirationDate", .time, "Not before the due date."),
        .optional("slaSeconds", JSONCodec.workDuration.schema, "The business time within which an agent must take it."),
        .optional("links", workItemLinks), .optional("businessValue", .number(-1e12...1e12, step: nil)),
        .optional("category", .text(1...200), "For reports. Erasure does not remove it."),
        .optional("segment", .text(1...200), "The customer's segment, for reports. Erasure does not remove it."),
    ]

    static let newUntypedWorkItem = Schema.object(
        [
            .required("name", .text(1...500)),
            .optional("externalTag", .text(1...255), "Its key in the source system. A repeat returns the first item."),
        ] + newInteraction.filter { !["customer", "externalId"].contains($0.name) })

    static let newWorkItem = adding(
        typedFields + [
            .optional("worktype", .identifier), .optional("customer", contact), .optional("paused", .flag),
            .optional("source", .identifier, "The capture point or system that it came from."),
            .optional("conversation", .identifier, "The conversation that it comes from. The item gets its customer."),
            .optional("queue", .identifier, "Default: the worktype's."),
            .optional("priority", priority, "Default: the worktype's, or 0."),
            .optional("attributes", caseData, "With the types that the worktype declares; otherwise text."),
        ], to: newUntypedWorkItem, as: "WorkItemInput")

    private static let changedCaseData = Field.optional(
        "attributes", caseData, "Merged, and null removes one. Without a worktype they are text and replace all.")

    static let workItemChange = adding(
        typedFields + [.optional("name", .text(1...500)), changedCaseData], to: conversationChange, as: "WorkItemChange"
    )

    static let workItemCompletion = Schema.object(
        "WorkItemCompletion", [.optional("status", .text(1...64), "A closed status of the worktype."), changedCaseData])

    static let workItemBulk = Schema.object(
        "WorkItemBulkInput",
        [
            .required("ids", .list(.identifier, 1...100, unique: "")),
            .required("action", .choice(WorkItemAction.allCases.map(\.rawValue))),
            .optional("input", .anything, "The body of the action's own route."),
        ])

    private static let offeredFields: [Field] = {
        var fields: [Field] = [
            .required("name", anyText), .required("priority", anyInteger), .required("attributes", caseData),
        ]
        fields += optional(anyText, "externalTag", "worktype", "status", "category", "segment", "source")
        return fields + optional(.time, "dueDate", "slaDeadline")
    }()

    static let offeredWorkItem = Schema.object("OfferedWorkItem", offeredFields)

    package static let workItem: Schema = {
        var fields: [Field] = [
            .required("id", anyText), .required("division", anyText), .required("createdAt", .time),
            .required("routingState", .choice(WorkItemBody.states)), .required("queue", anyText),
            .required("skills", .list(.anything)), .required("segments", .list(segment)),
            .optional("assignee", anyText, "The agent who has it."),
            .optional("reservedFor", anyText, "The agent to whom it is offered first."),
            .optional("workbin", anyText, "The workbin that it is in, or that its agent took it from."),
            .optional("version", count, "The ETag. Re-prioritisation and deadlines do not change it."),
            .optional("statusCategory", .choice(StatusCategory.allCases.map(\.rawValue))),
            .optional("slaRisk", .choice(SLARisk.allCases.map(\.rawValue))),
            .optional("escalations", count, "The number that have fired."), .optional("paused", .flag),
            .optional("links", workItemLinks), .optional("customer", contact),
            .optional("conversation", anyText, "The conversation from which it was created."),
        ]
        fields += offeredFields + optional(.time, "endedAt", "expirationDate", "breachedAt", "expiredAt")
        fields += optional(anyText, "endReason", "assigneeName", "queueName", "description", "customerId")
        return .object("WorkItem", fields + optional(anyNumber, "slaSeconds", "businessValue"))
    }()

    static let workItemHistoryEntry: Schema = {
        var fields: [Field] = [
            .required("time", .time), .required("type", anyText, "The event's name without workitem., as escalated."),
            .optional("by", anyText, "The caller. Absent for timers and routing."),
            .optional("fields", .list(anyText), "The names of the changed fields."),
            .optional("attributes", .list(anyText), "The names of the changed attributes."),
            .optional("from", .either([anyText, anyNumber]), "The previous status or priority."),
            .optional("dueDate", .time),
        ]
        fields += optional(anyText, "byName", "assigneeName", "reservedForName", "queueName", "workbinName")
        fields += optional(anyText, "action", "status", "queue", "workbin", "assignee", "reservedFor", "handling")
        fields += optional(anyText, "category", "segment", "endReason") + optional(.flag, "paused", "terminal")
        return .object("WorkItemHistoryEntry", fields + optional(anyNumber, "priority", "step", "businessValue"))
    }()

    package static let batchResult = result("WorkItemResult", [.optional("item", workItem), .optional("id", anyText)])

    private static let bulkResult = Schema.object(
        "WorkItemBulkResult",
        [
            .required("id", anyText), .required("status", .integer(200...599)), .optional("item", workItem),
            .optional("detail", anyText), .optional("errors", .list(fieldProblem)),
        ])

    static let bulkResults = Schema.object("WorkItemBulkResults", [.required("items", .list(bulkResult))])
}
