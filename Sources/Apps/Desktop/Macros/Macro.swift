import AppCore
import JSONDocuments

/// Actions that an agent runs on a conversation, in order.
struct Macro: ConfigurationKind {
    static let info = KindInfo(
        path: "macros", title: "Macros", singular: "macro",
        description: "Sequences of actions that agents run on a conversation.", read: .readMacros, write: .manageMacros)
    static let rules = [
        "name": FieldRule(.text(1...100)),
        "description": FieldRule(.text(1...300), note: "Tells agents when to use it."),
        "division": FieldRule(.identifier, note: "Only this division's agents see it. Without one, all do."),
        "actions": FieldRule(note: "They run in order, and stop at the first that fails.", count: 1...20),
    ]

    let name: String
    let description: String?
    let division: String?
    let actions: [MacroAction]

    func problems() -> [FieldProblem] {
        let leaves = actions.contains(where: \.type.leavesConversation)
        return actions.enumerated().flatMap { index, action in
            let pointer = "/actions/\(index)"
            var problems = action.problems(at: pointer)
            if action.type.leavesConversation, index < actions.count - 1 {
                problems.append(FieldProblem("\(pointer)/type", "must be last, because the agent leaves with it"))
            } else if action.type == .insert, leaves {
                let detail = "cannot be used with transfer, snooze or end, which would leave the draft unsent"
                problems.append(FieldProblem("\(pointer)/type", detail))
            }
            return problems
        }
    }

    func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = KindChecks(services, division: division)
        for (index, action) in actions.enumerated() {
            let pointer = "/actions/\(index)"
            try await checks.expectDocument("standard-responses", action.response, at: "\(pointer)/response")
            for (position, label) in (action.labels ?? []).enumerated() {
                try await checks.expectDocument("labels", label, at: "\(pointer)/labels/\(position)")
            }
            try await checks.expectInCluster("queues", action.queue, at: "\(pointer)/queue")
            try await checks.expectInCluster("agents", action.agent, at: "\(pointer)/agent")
            try await checks.expectInCluster("wrap-up-codes", action.wrapUpCode, at: "\(pointer)/wrapUpCode")
        }
        return checks.problems
    }
}
