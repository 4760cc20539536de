package import JSONDocuments
import Routing

/// Opening hours and service lines (routing-semantics 11).
extension Schema {
    private static let wallClock = Schema.text(16...32)
    private static let span: [Field] = [
        .required("start", wallClock, "By the wall clock of the time zone, as 2026-01-31T08:00."),
        .required("end", wallClock),
        .optional(
            "recurrence", .text(1...500),
            "RFC 5545, such as FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR: the start says from when on, and its time of day."),
    ]

    static let opening = Schema.object("Opening", span)
    static let specialDay = Schema.object(
        "SpecialDay", [.required("name", name)] + span + [.required("action", lineAction)])

    static let lineAction = Schema.object(
        "ServiceLineAction",
        [
            .required("kind", .choice(["message", "transfer", "callback", "end"])),
            .optional("text", .text(1...4_096), "Of a message."),
            .optional("queue", .identifier, "Where a transfer leads: this, or a number."),
            .optional("number", .text(1...64)),
        ])

    /// Allows one level more than the limit, so that the validation can refuse it with a specific error.
    static func menu(_ levels: Int = MenuOption.levelLimit + 1) -> Schema {
        let option: [Field] = [
            .required("digit", .integer(1...9)), .required("name", name),
            .optional("queue", .identifier, "Absent: the line's."),
            .optional("skills", asked, "Beside those of the line."), .optional("priority", priority),
        ]
        let level = MenuOption.levelLimit + 2 - levels
        let behind = levels > 1 ? [Field.optional("menu", menu(levels - 1), "Absent: a final choice.")] : []
        return .object(
            "MenuLevel\(level)",
            [
                .required(
                    "options",
                    .list(
                        .object("MenuOptionLevel\(level)", option + behind), 1...MenuOption.optionLimit, unique: "digit"
                    ))
            ])
    }

    static let moment = Schema.object("ServiceLineEvaluationInput", [.optional("at", .time, "Absent, now.")])

    package static let reception = Schema.object(
        "ServiceLineEvaluation",
        [
            .required("at", .time), .required("state", choice(of: Reception.State.self)),
            .optional("specialDay", .text(0...200)),
            .optional("action", lineAction, "What happens instead of letting in."),
            .optional("until", .time, "When that changes, within a year."),
            .optional("queue", .identifier, "While it is open."), .required("skills", .list(.anything)),
            .optional("language", .identifier), .required("priority", priority),
        ])
}
