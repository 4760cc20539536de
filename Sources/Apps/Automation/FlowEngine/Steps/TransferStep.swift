import Expressions
import JSONDocuments

enum TransferStep: StepKind {
    static let info = StepInfo(
        type: "transfer", title: "Transfer", group: .routing,
        summary: "Puts the conversation in a queue and finishes the flow.",
        description: """
            The first five different skills are requested. Any further ones are counted in a warning and listed in \
            the attribute skillsDropped. The offer's receipt names the decision table whose outputs this step reads, \
            or else the last one that matched.
            """,
        example: #"{"queue": "support", "priority": 5, "skills": ["english"]}"#,
        fields: [
            .template("queue", "Queue", "The queue's id.", references: .queues).required,
            priorityField,
            StepField(
                "skills", "Skills", .list(StepField.templateText, 0...20, unique: nil),
                "Skill ids. A template can give a list, or a text with commas or semicolons. Default: unchanged.",
                role: .value, references: .skills),
            .exit("failure", "Failure", "The step if the transfer is refused. Default: the fallback queue."),
        ], awaits: .result)

    static let priorityField = StepField(
        "priority", "Priority", .either([.integer(priorities), StepField.templateText]),
        "A whole number. Default: unchanged.", role: .value)
    private static let priorities: ClosedRange<Int64> = -25_000_000...25_000_000
    private static let priorityRule = "must be a whole number from \(priorities.lowerBound) to \(priorities.upperBound)"

    static func enter(_ step: Step, _ turn: inout Turn) throws -> Transition {
        let queue = try turn.queue(of: step)
        let priority = try priority(of: step, turn)
        let skills = step.fields["skills"] == nil ? nil : try skills(of: step, &turn)
        let decision = turn.state.decision(readBy: step.reads) ?? turn.state.decisions.members?.last?.value
        return turn.request(
            .transfer(FlowTransfer(queue: queue, priority: priority, skills: skills, decision: decision)))
    }

    static func resume(_ step: Step, with input: FlowInput, _ turn: inout Turn) throws -> Transition {
        _ = try turn.accept(input.result, at: step)
        return .finish(.transferred)
    }

    static func check(_ step: Step, _ checker: inout FlowChecker) {
        checkPriority(of: step, &checker)
        let skills = step.references.filter { $0.reference.kind == .skills }
        let ids = Set(skills.map(\.reference.id))
        if ids.count > FlowLimits.skills {
            checker.report(.schema, step, "skills", "must have at most \(FlowLimits.skills) skills")
        }
        guard !ids.isEmpty, let queue = step.subject, let members = checker.targets[queue]?.memberSkills else { return }
        let lacking = skills.filter { skill in !members.contains { $0.contains(skill.reference.id) } }
        for (path, skill) in lacking where checker.targets[skill] != nil {
            checker.report(.unstaffedSkill, step, path, "no member of the \(queue.label) has the \(skill.label)")
        }
        if lacking.isEmpty, !members.contains(where: ids.isSubset) {
            checker.report(.unstaffedSkill, step, "skills", "no member of the \(queue.label) has all of these skills")
        }
    }

    static func priority(of step: Step, _ turn: Turn) throws -> Int? {
        guard let text = try turn.text("priority", of: step) else { return nil }
        guard let priority = priority(in: text) else { throw StepFailure("priority: the value \(priorityRule)") }
        return priority
    }

    static func checkPriority(of step: Step, _ checker: inout FlowChecker) {
        if let text = step.constant(step.fields["priority"])?.text, priority(in: text) == nil {
            checker.report(.schema, step, "priority", "\(priorityRule), or a template in {{ and }}")
        }
    }

    private static func priority(in text: String) -> Int? {
        guard let number = Double(text), let whole = Int64(exactly: number), priorities.contains(whole) else {
            return nil
        }
        return Int(whole)
    }

    private static func skills(of step: Step, _ turn: inout Turn) throws -> [String] {
        let values: [JSONValue] = try turn.value("skills", of: step).list?.flatMap { $0.list ?? [$0] } ?? []
        let parts: [Substring] = values.flatMap { TextTemplate.text(of: $0).split { $0 == "," || $0 == ";" } }
        var seen: Set<String> = [""]
        let skills = parts.map { $0.split(separator: " ").joined(separator: " ") }.filter { seen.insert($0).inserted }
        if skills.count > FlowLimits.skills {
            turn.warn("Only the first \(FlowLimits.skills) of \(skills.count) skills were requested.")
            turn.setAttributes(["skillsDropped": .text(skills.dropFirst(FlowLimits.skills).joined(separator: ", "))])
        }
        return Array(skills.prefix(FlowLimits.skills))
    }
}

extension Turn {
    func queue(of step: Step) throws -> String {
        let queue = try requiredText("queue", of: step)
        guard queue.isIdentifier else { throw StepFailure("queue: the value is not the id of a queue") }
        return queue
    }
}
