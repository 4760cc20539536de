import Expressions
import Foundation
import JSONDocuments
import Testing

/// Runs files of cases, in the format that README.md describes.
struct ExpressionCaseTests {
    private static let folder = URL.currentDirectory().appending(path: "Tests/Apps/LibrariesTests/Expressions").path
    private static let files =
        ProcessInfo.processInfo.environment["EXPRESSION_CASES"].map { [$0] }
        ?? ["expressions", "templates"].map { "\(folder)/Cases/\($0).jsonl" }

    @Test(arguments: files) func everyCaseHasItsExpectedOutcome(file: String) throws {
        let lines = try Data(contentsOf: URL(filePath: file)).split(separator: 0x0A)
        #expect(!lines.isEmpty)
        for line in lines {
            if let outcome = unexpectedOutcome(of: try JSONParser.parse(Array(line))) {
                Issue.record("\(String(decoding: line, as: UTF8.self)) gave \(outcome)")
            }
        }
    }

    private func unexpectedOutcome(of test: JSONValue) -> String? {
        do {
            let result = try run(test)
            let isExpected = test["error"] == nil && result == test["value"] ?? .null
            return isExpected ? nil : "\(result)"
        } catch {
            return test["error"]?.text.map("\(error)".hasPrefix) == true ? nil : "\(error)"
        }
    }

    private func run(_ test: JSONValue) throws -> JSONValue {
        let scope = ExpressionScope(object: test["variables"] ?? [:], now: Date(timeIntervalSince1970: 1_750_000_000))
        if let source = test["expression"]?.text { return try CELExpression(source).evaluate(scope) }
        if let source = test["references"]?.text {
            let references = try TextTemplate(source).references
            return .list(references.map { .text("\($0.line):\($0.column) \($0.path.joined(separator: "."))") })
        }
        let template = try TextTemplate(test["template"]?.text ?? "")
        guard let destination = test["for"]?.text.flatMap(TextTemplate.Destination.init) else {
            return try template.value(scope)
        }
        return .text(try template.render(scope, for: destination))
    }
}
