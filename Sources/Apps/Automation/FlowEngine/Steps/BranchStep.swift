enum BranchStep: StepKind {
    static let info = StepInfo(
        type: "branch", title: "Branch", group: .logic, summary: "Chooses a path by conditions.",
        description: "The first case whose condition is true wins.",
        example: #"{"cases": [{"when": "customer.segment == 'gold'", "next": "agent"}]}"#,
        fields: [
            .list("cases", "Cases", "The conditions, in order.", limit: 50, of: item),
            .exit("next", "Otherwise", "The step if no condition is true. Default: the next one in the list."),
        ], kinds: FlowKind.allCases)

    private static let item: [StepField] = [
        StepField("when", "When", StepField.templateText, "The condition.", role: .expression).required,
        .exit("next", "Then", "The step if the condition is true. Default: the next one in the list."),
    ]

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition {
        for (index, item) in step.fields.items(at: "cases").enumerated()
        where try turn.isTrue(item.string("when"), at: "cases/\(index)/when", of: step) {
            return .exit("cases/\(index)/next")
        }
        return .next
    }
}
