package import JSONDocuments
import Routing

/// Treatments of customers, and what is kept of them (CE05).
extension Schema {
    private static let condition = Schema.object(
        "TreatmentCondition",
        [
            .required("fact", choice(of: Treatment.Condition.Fact.self), "Numbers are of the last seven days."),
            .optional("name", .text(1...64), "Of an attribute."),
            .optional(
                "isOneOf", .list(.text(1...4_096), 1...Treatment.Condition.valueLimit, unique: ""),
                "What a text has to be."),
            .optional("minimum", .integer(0...1_000_000), "What a number has to be at least."),
            .optional("maximum", .integer(0...1_000_000)),
        ])

    private static let template = Schema.text(1...MessageTemplate.longest)

    static let treatment = Schema.object(
        "TreatmentInput",
        [
            .optional("id", .identifier, "May repeat the id of the path."), .required("name", name),
            .optional(
                "order", .integer(-1_000_000...1_000_000), standard: 0,
                "The lowest that fits is applied, and no other; among equals, the first by id."),
            .optional("mediaTypes", .list(mediaType, 1...6, unique: ""), "Absent: all."),
            .optional("queues", .list(.identifier, 1...Treatment.queueLimit, unique: ""), "Absent: all."),
            .optional(
                "conditions", .list(condition, 0...Treatment.conditionLimit, unique: nil),
                "All have to hold; none: it is for everybody, known or not."),
            .optional("priority", priority, standard: 0, "Added to the interaction's own."),
            .optional("skills", asked, "Beside those of the interaction."),
            .optional("agent", .identifier, "Who is waited for first, unless the interaction names somebody."),
            .optional(
                "messageTemplate", template,
                "What the customer is told, with {{name|customer}}, {{segment}}, {{queue}} and {{attributes.NAME}}; behind | stands what is written where it is not known."
            ),
            .optional(
                "acknowledgement", template, "What answers an email or a text message instead of messageTemplate."),
            .optional(
                "messageFormat", choice(of: MessageTemplate.Format.self), standard: "text",
                "With html, what is put in is escaped."),
            .optional("agentMessage", .text(1...500), "Why, for the agent who is offered the interaction."),
            .later("table"),
        ])

    package static let treatmentView = viewed("Treatment", treatment)

    static let eventType = Schema.object(
        "EventTypeInput",
        [
            .optional("id", .identifier, "May repeat the id of the path, which is the type."),
            .required("purpose", .text(1...500), "Why such events are kept."),
            .optional(
                "keepDays", .integer(1...Int64(EventType.longest)),
                "Since they happened; absent: as long as the journey."),
        ])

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
