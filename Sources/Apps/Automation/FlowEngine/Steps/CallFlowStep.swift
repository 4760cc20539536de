enum CallFlowStep: StepKind {
    static let info = StepInfo(
        type: "callFlow", title: "Call a flow", group: .logic,
        summary: "Runs another flow, and continues when it ends.",
        description: """
            The called flow has its own variables, and shares the built-in ones. Its version is fixed when \
            the run starts. A transfer in it finishes the whole run.
            """,
        example: #"{"flow": "verify", "inputs": {"reason": "refund"}, "saveAs": "check"}"#,
        fields: [
            StepField("flow", "Flow", .identifier, "The flow to run.", references: .flows).required, .version,
            .values("inputs", "Inputs", "The values of the called flow's inputs."),
            .saveAs("The variable for the outputs of its end step."), .next,
        ], kinds: FlowKind.allCases)

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition {
        guard let called = step.subject.flatMap(turn.program.called), called.flow.kind == turn.program.flow.kind else {
            throw StepFailure("The flow \"\(step.fields.string("flow"))\" is not available.")
        }
        guard turn.state.callers.count + 1 < FlowLimits.depth else {
            throw StepFailure("More than \(FlowLimits.depth) flows run within each other.")
        }
        let inputs = try turn.object("inputs", of: step)
        var frame = called.flow.firstFrame(as: called.version, inputs: inputs)
        frame.needs = turn.needs(byNameIn: "inputs", of: step)
        turn.state.call(frame, from: step)
        return .enter
    }

    static func check(_ step: Step, _ checker: inout FlowChecker) {
        checker.checkInputs(of: step)
        if let kind = step.subject.flatMap(checker.program.called)?.flow.kind, kind != checker.flow.kind {
            checker.report(.contract, step, "flow", "is a flow for \(kind.label)")
        }
        let levels = checker.program.callLevels(from: step)
        if levels.joined().contains(where: { $0.id == checker.program.root.id }) {
            checker.report(.recursion, step, "flow", "leads back to this flow")
        } else if levels.count >= FlowLimits.depth {
            checker.report(.recursion, step, "flow", "makes more than \(FlowLimits.depth) flows run within each other")
        }
    }
}

extension Step {
    fileprivate var calledFlow: FlowReference? { kind is CallFlowStep.Type ? subject : nil }
}

extension FlowProgram {
    /// Returns the flow that a step calls, then the flows which that one calls, and so on up to the depth limit.
    func callLevels(from step: Step) -> [Set<FlowReference>] {
        var levels: [Set<FlowReference>] = []
        var level = Set(step.calledFlow.map { [$0] } ?? [])
        while !level.isEmpty, levels.count < FlowLimits.depth {
            levels.append(level)
            level = Set(level.compactMap(called).flatMap(\.flow.steps).compactMap(\.calledFlow))
        }
        return levels
    }
}
