import AppCore
import Foundation
import JSONDocuments

/// The change that a ``BulkRequest`` asks for.
enum BulkChange: Sendable {
    case assign(agent: String, force: Bool)
    case move(queue: String)
    case prioritize(Int)
    case label(add: [String], remove: [String])
    case snooze(until: Date)
    case end
}

struct BulkRequest: APIModel {
    enum Action: String, Choice {
        case assign, move, prioritize, addLabels, removeLabels, snooze, end
    }

    static let rules = [
        "conversations": FieldRule(.identifier, count: 1...100, unique: ""),
        "action": FieldRule(note: "assign and move also take a connected conversation from its agent."),
        "agent": FieldRule(.identifier, note: "For assign."),
        "force": FieldRule(note: "For assign: connects waiting conversations at once, without an offer."),
        "queue": FieldRule(.identifier, note: "For move."),
        "priority": FieldRule(.integer(-25_000_000...25_000_000), note: "For prioritize."),
        "labels": FieldRule(.identifier, note: "For addLabels and removeLabels.", count: 1...20, unique: ""),
        "until": FieldRule(note: "For snooze."),
        "reason": FieldRule(.text(1...200), note: "For the audit log."),
    ]

    let conversations: [String]
    let action: Action
    let agent: String?
    let force: Bool?
    let queue: String?
    let priority: Int?
    let labels: [String]?
    let until: Date?
    let reason: String?

    /// - Throws: a 422 ``Problem`` if the action's field is missing, or another action's field is set.
    func change() throws -> BulkChange {
        var unused =
            try json().members?.map(\.name).filter { !["conversations", "action", "reason"].contains($0) } ?? []
        func take<Value>(_ name: String, _ value: Value?) throws -> Value {
            unused.removeAll { $0 == name }
            guard let value else { throw Problem.invalid("/\(name)", "is required for the action \(action.rawValue)") }
            return value
        }
        let change: BulkChange =
            switch action {
            case .assign: try .assign(agent: take("agent", agent), force: take("force", force ?? false))
            case .move: try .move(queue: take("queue", queue))
            case .prioritize: try .prioritize(take("priority", priority))
            case .addLabels: try .label(add: take("labels", labels), remove: [])
            case .removeLabels: try .label(add: [], remove: take("labels", labels))
            case .snooze: try .snooze(until: take("until", until))
            case .end: .end
            }
        let problems = unused.map { FieldProblem("/\($0)", "does not apply to the action \(action.rawValue)") }
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        return change
    }
}
