import Expressions
import JSONDocuments

/// Finds all mistakes of a flow that can be found without running it.
package struct FlowChecker {
    /// In the order of the steps.
    package private(set) var findings: [FlowFinding] = []
    let program: FlowProgram
    let targets: [FlowReference: FlowTarget]

    /// - Parameter targets: the documents that the flow refers to, without those that do not exist.
    package init(_ program: FlowProgram, targets: [FlowReference: FlowTarget]) {
        self.program = program
        self.targets = targets
        for finding in flow.findings { report(finding) }
        checkPaths()
        checkVariables()
        SharedStepBudget(FlowLimits.typeCheckWork, "to check types").charging { checkTypes() }
        checkTests()
        for step in flow.steps {
            checkReferences(of: step)
            step.kind.check(step, &self)
            // An agent can take over at any moment, and would then hear or read the answer.
            if step.fields["sensitive"] == true, [.waiting, .afterAgent].contains(flow.kind) {
                report(.sensitive, step, "sensitive", "cannot be used in a flow for \(flow.kind.label)")
            }
        }
        checkTranslations()
        let flow = flow
        func rank(_ finding: FlowFinding) -> Int { finding.step.flatMap { flow[$0]?.index } ?? -1 }
        findings.sort { rank($0) < rank($1) }
    }

    var flow: Flow { program.flow }

    /// Warnings and mistakes of type get only half of the limit, so that they cannot hide an error.
    mutating func report(_ finding: FlowFinding) {
        let share = finding.isError && finding.code != .type ? 1 : 2
        if findings.count < FlowLimits.findings / share { findings.append(finding) }
    }

    mutating func report(_ code: FlowFinding.Code, _ step: Step, _ path: String, _ detail: String) {
        report(step.finding(code, path, detail))
    }

    /// Compares the step's `inputs` with the contract of its table, action or flow.
    mutating func checkInputs(of step: Step) {
        guard let subject = step.subject, let contract = targets[subject]?.inputs else { return }
        for input in step.fields.entries(at: "inputs") {
            let path = "inputs/\(input.name.pointerEscaped)"
            guard let field = contract.first(where: { $0.name == input.name }) else {
                let hint = Spelling.hint(for: input.name, among: contract.map(\.name))
                report(.contract, step, path, "the \(subject.label) has no input \"\(input.name)\"\(hint)")
                continue
            }
            if input.value != .null, let problem = step.constant(input.value).flatMap(field.problem) {
                report(.contract, step, path, problem)
            }
        }
        for field in contract where field.isRequired && step.fields["inputs"]?[field.name] == nil {
            report(.contract, step, "inputs", "the \(subject.label) needs the input \"\(field.name)\"")
        }
    }

    private mutating func checkReferences(of step: Step) {
        for (path, reference) in step.references where !reference.id.isEmpty {
            guard let target = targets[reference] else {
                let code: FlowFinding.Code = reference.kind == .agents ? .unknownAgent : .unknownReference
                report(code, step, path, "there is no \(reference.label) that this flow can use")
                continue
            }
            if !reference.kind.isUsable(owner: target.division, from: flow.division) {
                report(.division, step, path, "the \(reference.label) belongs to another division than this flow")
            } else if !target.isPublished, let version = reference.version {
                report(.unpublished, step, "version", "the \(reference.label) has no published version \(version)")
            } else if !target.isPublished {
                report(.unpublished, step, path, "the \(reference.label) is only a draft; publish it first")
            }
        }
    }

    private mutating func checkTests() {
        for (index, test) in flow.tests.enumerated() {
            for problem in test.script.problems(in: program) {
                report(FlowFinding(.testFailed, "/tests/\(index)\(problem.pointer)", problem.detail))
            }
        }
    }
}
