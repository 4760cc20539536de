enum DataActionStep: StepKind {
    static let info = StepInfo(
        type: "dataAction", title: "Data action", group: .data, summary: "Reads or writes data in another system.",
        description: """
            The result has a field for each output of the action. The inputs may be sensitive values. If they \
            identify a person, as an email address or a phone number does, messages leave the result out until the \
            person has proved to own it.
            """,
        example: """
            {"action": "find-contact", "inputs": {"email": "{{customer.email}}"}, "saveAs": "crm", "failure": "agent"}
            """,
        fields: [
            StepField("action", "Data action", .identifier, "The action to run.", references: .actions).required,
            .values("inputs", "Inputs", "The values of the action's inputs.").acceptingSensitive,
            .saveAs("The variable for the outputs."),
            StepField(
                "tellWithoutProof", "Tell without a proof", .flag,
                "Lets messages have the outputs, although anyone can claim the address or number in the inputs."),
            .next,
            .exit("failure", "Failure", "The step after an error, a timeout or a broken contract.").required,
        ], awaits: .result, kinds: FlowKind.allCases)

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition {
        turn.request(
            .lookup(.dataAction(id: step.fields.string("action"), inputs: try turn.object("inputs", of: step))))
    }

    static func check(_ step: Step, _ checker: inout FlowChecker) { checker.checkInputs(of: step) }
}
