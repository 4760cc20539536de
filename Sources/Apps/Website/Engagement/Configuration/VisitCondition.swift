import AppCore
import JSONDocuments

/// A test of one named value. Texts are compared in any case.
package struct VisitCondition: APIModel {
    package enum Comparison: String, Choice {
        case equals, differs, contains, startsWith, atLeast, atMost, exists
    }

    package static let rules = [
        "field": FieldRule(.text(1...80)), "comparison": FieldRule(standard: "equals"),
        "value": FieldRule(.text(0...200), standard: ""),
    ]

    let field: String
    let comparison: Comparison
    let value: String

    func holds(for values: [String: String]) -> Bool {
        guard let actual = values[field]?.lowercased() else { return comparison == .differs }
        let wanted = value.lowercased()
        switch comparison {
        case .equals: return actual == wanted
        case .differs: return actual != wanted
        case .contains: return actual.contains(wanted)
        case .startsWith: return actual.hasPrefix(wanted)
        case .exists: return !actual.isEmpty
        case .atLeast, .atMost:
            guard let actual = Double(actual), let wanted = Double(wanted) else { return false }
            return comparison == .atLeast ? actual >= wanted : actual <= wanted
        }
    }
}

extension [VisitCondition] {
    func hold(for values: [String: String]) -> Bool { allSatisfy { $0.holds(for: values) } }

    /// - Parameter known: the possible fields; one that ends in a dot stands for all that begin with it. Nil allows
    ///   any.
    func problems(at pointer: String, known: [String]? = nil) -> [FieldProblem] {
        enumerated().compactMap { index, condition in
            if let known,
                !known.contains(where: { $0.hasSuffix(".") ? condition.field.hasPrefix($0) : $0 == condition.field })
            {
                let names = known.map { $0.hasSuffix(".") ? $0 + "<name>" : $0 }.joined(separator: ", ")
                return FieldProblem("\(pointer)/\(index)/field", "must be one of \(names)")
            }
            let isNumeric = [.atLeast, .atMost].contains(condition.comparison)
            return isNumeric && Double(condition.value)?.isFinite != true
                ? FieldProblem("\(pointer)/\(index)/value", "must be a number, as 99.5") : nil
        }
    }
}

/// Selects events by their type and attributes.
package struct EventFilter: APIModel {
    package static let schemaName = "VisitEventFilter"
    package static let rules = [
        "event": FieldRule(
            .identifier, note: "pageView, search, formSubmit, click, idle, exitIntent, or a name of your own."),
        "conditions": FieldRule(note: "On the event's attributes, such as path or query.", standard: [], count: 0...10),
    ]

    let event: String
    let conditions: [VisitCondition]

    func matches(_ other: VisitEvent) -> Bool { other.type == event && conditions.hold(for: other.attributes) }
}

extension [EventFilter] {
    func problems(at pointer: String) -> [FieldProblem] {
        enumerated().flatMap { $1.conditions.problems(at: "\(pointer)/\($0)/conditions") }
    }
}
