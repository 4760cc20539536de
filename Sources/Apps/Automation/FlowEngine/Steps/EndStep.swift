enum EndStep: StepKind {
    static let info = StepInfo(
        type: "end", title: "End", group: .routing, summary: "Ends the conversation.",
        description: "In a called flow, it returns to the caller instead.", example: "{}",
        fields: [.values("outputs", "Outputs", "The values to return to a calling flow.")], kinds: FlowKind.allCases)

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition {
        guard !turn.state.callers.isEmpty else {
            turn.actions.append(.end)
            return .finish(.ended)
        }
        var result = FlowResult(value: try turn.object("outputs", of: step))
        result.decision = turn.state.decision(readBy: step.reads)
        turn.state.returnToCaller()
        return .resume(.result(result))
    }
}
