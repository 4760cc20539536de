import AppCore
import Database
import Expressions
import JSONDocuments

/// A class of outside numbers.
package struct NumberPlan: ConfigurationKind {
    package static let info = KindInfo.telephony(
        "number-plans", "Number plans", "number plan", "Classes of outside numbers, such as national or premium rate.")
    package static let refusesDeletionInUse = true
    package static let rules = [
        "name": FieldRule(.text(1...200)),
        "pattern": FieldRule(
            .text(1...500), note: #"A regular expression for the whole number in international form, such as \+44\d+."#),
        "order": FieldRule(
            .integer(0...100_000), note: "The lowest plan that matches classifies a number.", standard: 100),
    ]
    /// The expression language has a matcher whose time is linear.
    private static let test = try? CELExpression("number.matches(pattern)")

    let name: String
    let pattern: String
    let order: Int

    func matches(_ number: String) throws -> Bool {
        try Self.test?.isTrue(ExpressionScope(["number": .text(number), "pattern": .text("^(?:\(pattern))$")])) ?? false
    }

    package func problems() -> [FieldProblem] {
        do {
            // Alone, so that a stray bracket cannot close the group that anchors it.
            _ = try Self.test?.isTrue(ExpressionScope(["number": "1", "pattern": .text(pattern)]))
            _ = try matches("+442079460123")
            return []
        } catch {
            return [FieldProblem("/pattern", #"is not a regular expression; write a plus as \+ (\#(error))"#)]
        }
    }

    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        try await requireUnique(id, at: "/pattern", limit: 500, services, in: transaction, by: \.pattern)
    }
}

/// Allows calls to some classes of numbers, and names their trunks.
package struct OutboundRoute: ConfigurationKind {
    package enum Distribution: String, Choice {
        case sequential, random
    }

    package static let info = KindInfo.telephony(
        "outbound-routes", "Outbound routes", "outbound route", "Outside numbers can only be called over a route.")
    package static let rules = [
        "name": FieldRule(.text(1...200)),
        "plans": FieldRule(.identifier, title: "Number plans", count: 1...100, unique: "", references: "number-plans"),
        "trunks": FieldRule(
            .identifier, note: "If one is down or full, the next is tried.", count: 1...10, unique: "",
            references: "trunks"),
        "distribution": FieldRule(standard: "sequential"),
        "divisions": FieldRule(
            .identifier, note: "Only these may use the route. Without any, all may.", standard: [], count: 0...100,
            unique: ""),
    ]

    let name: String
    let plans: [String]
    let trunks: [String]
    let distribution: Distribution
    let divisions: [String]

    package func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        var checks = KindChecks(services, division: nil)
        for (index, id) in plans.enumerated() {
            try await checks.expectDocument("number-plans", id, at: "/plans/\(index)")
        }
        for (index, id) in trunks.enumerated() { try await checks.expectDocument("trunks", id, at: "/trunks/\(index)") }
        return checks.problems
    }

    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        try await requireUnique(id, at: "", limit: 500, services, in: transaction) { _ in nil }
    }
}
