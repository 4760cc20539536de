enum DecisionTableStep: StepKind {
    static let info = StepInfo(
        type: "decisionTable", title: "Decision table", group: .logic, summary: "Evaluates a published decision table.",
        description: """
            The result has a field for each output, and the list results with the outputs of every matching row. \
            An input that is null is left out, so its default applies. A table with default outputs always matches.
            """,
        example: """
            {"table": "routing", "inputs": {"level": "{{customer.segment}}"}, "saveAs": "route",
             "noMatch": "agent", "failure": "agent"}
            """,
        fields: [
            StepField("table", "Table", .identifier, "The table to evaluate.", references: .tables).required, .version,
            .values("inputs", "Inputs", "The values of the table's inputs."),
            .saveAs("The variable for the outputs.").required, .next,
            .exit("noMatch", "No match", "The step if no row matches.").required,
            .exit("failure", "Failure", "The step if an input is refused or the table cannot be evaluated.").required,
        ], awaits: .result, kinds: FlowKind.allCases)

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition {
        let inputs = try turn.value("inputs", of: step).members?.filter { $0.value != .null } ?? []
        return turn.request(
            .lookup(
                .table(
                    id: step.fields.string("table"), version: step.fields.int(at: "version"), inputs: .object(inputs))))
    }

    static func check(_ step: Step, _ checker: inout FlowChecker) { checker.checkInputs(of: step) }
}
