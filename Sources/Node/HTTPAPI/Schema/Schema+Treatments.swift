package import JSONDocuments
import Routing
import RuleDocuments

/// Treatments of customers, and the retention of their events (CE05).
extension Schema {
    static let eventType = EventType.json.input(id: "May repeat the id of the path, which is the type.")
    package static let eventTypeView = viewed("EventType", eventType)

    private static let isReactive = Field.required(
        "reactive", .flag,
        "The customer came back: something had ended in the seven days before, or something older is open.")

    package static let continuitySession = Schema.object(
        "ContinuitySession",
        [
            .required("conversation", .identifier), .required("customer", .identifier),
            .required("mediaType", .choice(MediaType.allCases.map(\.description))),
            .required("state", .choice(conversationStates)), isReactive,
            .optional("lastTreatment", .identifier, "Applied last, to whichever interaction of the customer."),
            .optional(
                "nextTreatment", .identifier, "Would be applied if the customer came again now, by this medium."),
        ])

    package static let continuityReport = Schema.object(
        "ContinuityReport",
        [
            .required(
                "items",
                .list(
                    .object(
                        "ContinuityReportRow",
                        [
                            .required("interactionType", .text(0...65_536), "The name of the queue."),
                            .required("state", .choice(conversationStates)), isReactive,
                            .required("sessions", .integer(1...Int64.max)),
                        ]))),
            .required("complete", .flag, "False where there may be more than were counted: name a queue."),
            .required("asOf", .time),
        ])

    package static let appliedTreatment = Schema.object(
        "AppliedTreatment",
        [
            .required("id", .identifier),
            .optional("message", .text(0...65_536), "To be sent to the customer by whoever brought the interaction."),
            .optional("agentMessage", .text(0...500)),
        ])
}
