import AppCore
import Expressions

/// The mistakes of type in an unsaved trigger's expressions.
struct TriggerCheck: APIModel {
    private struct TriggerCheckInput: APIModel {
        static let rules = Trigger.rules.filter { ["condition", "inputs"].contains($0.key) }
        let condition: String?
        let inputs: [String: String]?
    }

    static let rules = [
        "warnings": FieldRule(note: "By the pointer of the field. One that makes its field useless prevents saving.")
    ]

    let warnings: [String: String]

    static var route: Route {
        Route(
            .post, "/trigger-checks", "Check the types in a trigger's condition and inputs",
            access: .permission(.readTriggers), handler: check)
    }

    @Sendable private static func check(_: Call, _: Principal, _ input: TriggerCheckInput) -> TriggerCheck {
        let reports = Trigger(name: "", events: [], condition: input.condition, inputs: input.inputs).typeReports
        return TriggerCheck(warnings: reports.compactMapValues { $0.mistakes.first?.error.description })
    }
}
