internal import JSONDocuments
import Primitives
import Routing

// The rules of worktypes and workbins that involve several fields.

extension Worktype {
    var problems: [FieldProblem] {
        var problems = statusProblems + conditionProblems
        if let due = defaults.due, let expiration = defaults.expiration, due > expiration {
            problems.append(FieldProblem("/defaults/dueSeconds", "must not be later than the expiration"))
        }
        if distribution == .pull, defaults.workbin == nil {
            problems.append(FieldProblem("/defaults/workbin", "is required for pull distribution"))
        }
        guard let completion else { return problems }
        if !completion.webhook.isIdentifier, completion.webhook.webAuthority?.contains("@") ?? true {
            let detail = "must be the id of a webhook, or an http:// or https:// URL without a user and password"
            problems.append(FieldProblem("/completion/webhook", detail))
        }
        for (index, name) in completion.attributes.enumerated() {
            problems += undeclared(name, at: "/completion/attributes/\(index)")
        }
        return problems
    }

    private var statusProblems: [FieldProblem] {
        var problems: [FieldProblem] = []
        for category in [StatusCategory.open, .closed] where !statuses.contains(where: { $0.category == category }) {
            problems.append(FieldProblem("/statuses", "must include a status of the category \(category.rawValue)"))
        }
        for (index, from) in statuses.enumerated() {
            for (position, name) in (from.next ?? []).enumerated() where status(named: name) == nil {
                problems.append(FieldProblem("/statuses/\(index)/next/\(position)", "there is no status \"\(name)\""))
            }
        }
        return problems
    }

    private var conditionProblems: [FieldProblem] {
        var problems: [FieldProblem] = []
        for (index, rule) in (reprioritise?.rules ?? []).enumerated() {
            for (position, condition) in rule.conditions.enumerated() {
                let pointer = "/reprioritise/rules/\(index)/when/\(position)"
                problems += undeclared(condition.attribute, at: "\(pointer)/attribute")
                guard let definition = attribute(named: condition.attribute) else { continue }
                for (number, text) in condition.values.enumerated() {
                    let stored = definition.stored(definition.value(text))
                    guard stored != text else { continue }
                    let detail = stored.map { "must be written as \($0)" } ?? definition.expectation
                    problems.append(FieldProblem("\(pointer)/values/\(number)", detail))
                }
            }
        }
        return problems
    }

    private func undeclared(_ name: String, at pointer: String) -> [FieldProblem] {
        if attributes.isEmpty || attribute(named: name) != nil { return [] }
        return [FieldProblem(pointer, "there is no attribute \"\(name)\"")]
    }
}

extension AttributeDefinition {
    var problems: [FieldProblem] {
        guard (kind == .choice) == choices.isEmpty else { return [] }
        return [FieldProblem("/choices", choices.isEmpty ? "must list at least one value" : "needs the type choice")]
    }
}

extension Reprioritisation.Rule {
    /// Bounds the log entries that one rule causes for one item.
    private static let stepLimit: Int64 = 1_000

    var problems: [FieldProblem] {
        var problems: [FieldProblem] = []
        if (dueWithin == nil) == (waiting == nil) {
            problems.append(FieldProblem("", "needs either dueWithinSeconds or waitingSeconds"))
        }
        if (period == nil) != (maximum == nil) {
            problems.append(
                FieldProblem(period == nil ? "/everySeconds" : "/maximum", "is required to repeat the rule"))
        }
        if let maximum, maximum < points || Int64(maximum) > Int64(points) * Self.stepLimit {
            problems.append(FieldProblem("/maximum", "must be 1 to \(Self.stepLimit) times the priority to add"))
        }
        return problems
    }
}

extension Workbin.Owner {
    var problems: [FieldProblem] {
        switch (kind, id) {
        case (.agent, nil), (.group, nil): [FieldProblem("/id", "is required for the kind \(kind.rawValue)")]
        case (.general, .some): [FieldProblem("/id", "does not belong to the kind general")]
        default: []
        }
    }
}
