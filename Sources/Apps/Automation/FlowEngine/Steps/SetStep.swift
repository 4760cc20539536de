import JSONDocuments

enum SetStep: StepKind {
    static let info = StepInfo(
        type: "set", title: "Set", group: .data, summary: "Sets variables and conversation attributes.",
        description: """
            Variables last as long as the flow. Attributes are texts that stay with the conversation, where agents \
            see them. All variables are computed from the earlier values, and the attributes then from the new ones. \
            Null empties an attribute that exists, and creates none.
            """,
        example: #"{"variables": {"tries": 0}, "attributes": {"level": "{{customer.segment}}"}}"#,
        fields: [
            .values("variables", "Variables", "The new values by name.").acceptingSensitive,
            .values("attributes", "Attributes", "The new texts by name.", of: .text(0...FlowLimits.textLength)), .next,
        ], kinds: FlowKind.allCases)

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition {
        let sensitive = turn.state.frame.sensitive
        let needs = turn.needs(byNameIn: "variables", of: step)
        for member in try turn.value("variables", of: step).members ?? [] {
            let reads = step.reads(below: "variables/\(member.name.pointerEscaped)")
            turn.assign(member.value, to: member.name, isSensitive: sensitive.cover(reads))
            turn.state.frame.needs[member.name] = needs[member.name]
        }
        let attributes = try turn.value("attributes", of: step)
        let attributeNeeds = turn.needs(byNameIn: "attributes", of: step)
        for name in (attributes.members ?? []).map(\.name) { turn.state.attributeNeeds[name] = attributeNeeds[name] }
        turn.setAttributes(attributes)
        return .next
    }

    static func check(_ step: Step, _ checker: inout FlowChecker) {
        if checker.flow.kind == .workItem, step.fields["attributes"] != nil {
            checker.report(.schema, step, "attributes", "are for conversations; use the step updateItem")
        }
        if checker.flow.kind == .visit, step.fields["attributes"] != nil {
            checker.report(.schema, step, "attributes", "are for conversations")
        }
        if checker.flow.kind == .afterAgent, step.fields["attributes"] != nil {
            checker.report(.schema, step, "attributes", "cannot change after the agent has ended the conversation")
        }
    }
}
