import AppCore
import Expressions
import JSONDocuments

/// Rules that run before an attempt, after it, and after its wrap-up code.
struct CampaignRuleSet: ConfigurationKind {
    struct Rule: APIModel {
        enum Moment: String, Choice {
            case beforeAttempt, afterAttempt, afterWrapUp
        }

        enum Action: String, Choice {
            case skip, preview, retry, finish, doNotContact, uncallable, addToList
        }

        static let schemaName = "CampaignRule"
        static let rules = [
            "name": FieldRule(.text(1...100)),
            "condition": FieldRule(
                .text(1...2_000),
                note: "An expression over the list's columns and attempt.count, "
                    + "attempt.result and attempt.wrapUpCode."),
            "action": FieldRule(note: "Before an attempt: skip or preview. Afterwards: any other."),
            "minutes": FieldRule(.integer(0...525_600), note: "Until the retry.", standard: 60),
            "list": FieldRule(
                .identifier, note: "For addToList. It gets the columns of the same names.",
                references: "contact-lists"),
        ]

        let name: String
        let when: Moment
        let condition: String
        let action: Action
        let minutes: Int
        let list: String?
    }

    typealias Compiled = (rule: Rule, condition: CELExpression)

    static let info = KindInfo.outbound(
        "campaign-rule-sets", "Campaign rules", "campaign rule set",
        "Skip, retry or opt out contacts by their data, a result or a wrap-up code.")
    static let refusesDeletionInUse = true
    static let rules = [
        "name": FieldRule(.text(1...200)), "rules": FieldRule(count: 1...100), "division": FieldRule(.identifier),
    ]

    let name: String
    let rules: [Rule]
    let division: String?

    func compiled() throws -> [Compiled] { try rules.map { ($0, try CELExpression($0.condition)) } }

    func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = KindChecks(services, division: division)
        for (index, rule) in rules.enumerated() {
            let pointer = "/rules/\(index)"
            do throws(ExpressionErrors) {
                let fields = try CELExpression(rule.condition).references.filter { $0.path[0] == "attempt" }.compactMap
                { $0.path.dropFirst().first }
                checks.expect(
                    fields.allSatisfy(["count", "result", "wrapUpCode"].contains), "\(pointer)/condition",
                    "can use only count, result and wrapUpCode of attempt")
            } catch {
                checks.expect(false, "\(pointer)/condition", "is not a valid expression: \(error)")
            }
            let isBefore = rule.when == .beforeAttempt
            checks.expect(
                isBefore == [.skip, .preview].contains(rule.action), "\(pointer)/action",
                isBefore ? "must be skip or preview before an attempt" : "cannot be skip or preview after an attempt")
            checks.expect(rule.action != .addToList || rule.list != nil, "\(pointer)/list", "is required for addToList")
            try await checks.expectDocument("contact-lists", rule.list, at: "\(pointer)/list")
        }
        return checks.problems
    }
}
