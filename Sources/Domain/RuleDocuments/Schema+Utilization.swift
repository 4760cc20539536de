package import JSONDocuments
internal import Routing

extension Schema {
    private static let medium = Schema.named(
        "MediaUtilization",
        .object([
            .optional("maximum", .integer(0...25), "How many at once."),
            .optional(
                "mayBeInterruptedBy", .list(.choice(MediaType.allCases.map(\.description)), 0...7, unique: ""),
                "Work of these media may come beside it, and holds it."),
            .optional(
                "weight", .integer(0...1_000_000),
                "With mode weighted; by default 25 of chat, message and social, else 100."),
            .optional(
                "reserveAfterSeconds", .number(0...31_536_000, step: 0.001),
                "Once one has waited so long that an agent could take if it were free of other media, and is the "
                    + "first of those, the agent takes no other medium before it. Absent: never."
            ),
            .optional(
                "afterContactWorkBlocks", .choice(["all", "slot"]),
                "What after-contact work keeps away: every offer, or another one of its medium."),
        ]))

    /// How much agents handle at once (routing-semantics 6). An absent member keeps its inherited value.
    package static let utilization = Schema.named(
        "Utilization",
        .object([
            .optional("mode", .choice(["perMedia", "weighted"])),
            .optional("capacity", .integer(1...1_000_000), "With mode weighted: what the weights may come to."),
            .optional("media", .object(MediaType.allCases.map { .optional($0.description, medium) })),
            .optional(
                "labels",
                .map(
                    .identifier,
                    .object([.optional("maximum", .integer(0...25)), .optional("weight", .integer(0...1_000_000))]),
                    maximum: UtilizationRules.labelLimit), "What holds for interactions with a label."),
            .optional(
                "countsDirectCalls", .flag,
                "No call is offered while the agent talks with somebody whom no queue has sent; false by default."),
        ]))
}
