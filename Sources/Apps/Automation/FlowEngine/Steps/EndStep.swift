enum EndStep: StepKind {
    static let info = StepInfo(
        type: "end", title: "End", group: .routing, summary: "Finishes the flow.",
        description: """
            In self-service, this ends the conversation. A customer in a queue continues to wait. A called flow returns \
            to its caller.
            """, example: "{}",
        fields: [.values("outputs", "Outputs", "The values to return to a calling flow.")], kinds: FlowKind.allCases)

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition {
        guard !turn.state.callers.isEmpty else {
            turn.actions.append(.end)
            return .finish(.ended)
        }
        var result = FlowResult(value: try turn.object("outputs", of: step))
        result.decision = turn.state.decision(readBy: step.reads)
        result.needs = turn.needs(of: step.reads)
        turn.state.returnToCaller()
        return .resume(.result(result))
    }
}
