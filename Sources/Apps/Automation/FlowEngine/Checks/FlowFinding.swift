import JSONDocuments

/// A mistake in a flow, or a warning, with its place.
package struct FlowFinding: Sendable {
    package enum Code: String, Sendable, CaseIterable {
        case yaml, schema, expression, unknownVariable, unsetVariable, unknownStep, missingPath, unreachable, loop
        case slowLoop, recursion, unknownReference, unpublished, division, contract, unstaffedSkill, sensitive
        case testFailed, testSkipped, unknownAgent, ineffective
        /// An expression that always fails or has only one result, or a value that its field cannot take.
        case type
        /// A mistake of type that affects only some evaluations.
        case doubtfulType
    }

    private static let position = Schema.integer(0...1_000_000_000)
    private static let fields: [Schema.Field] = [
        .required("severity", .choice(["error", "warning"]), "An error prevents publishing."),
        .required("code", .choice(Code.allCases.map(\.rawValue))), .required("pointer", .text(0...1_000_000)),
        .required("detail", .text(1...1_000_000)), .optional("step", .text(0...1_000_000)),
        .optional("line", position, "Within the expression or template."), .optional("column", position),
        .optional("yamlLine", position, "Within the YAML text."),
    ]
    package static let schema = Schema.named("FlowFinding", .object(fields))

    package let code: Code
    /// A JSON pointer into the document.
    package let pointer: String
    package var yamlLine: Int?
    package let detail: String
    package internal(set) var step: String?
    /// Makes a warning of an error, because it is forced or live already.
    package var isTolerated = false
    private var position: (line: Int, column: Int)?

    package init(_ code: Code, _ pointer: String, _ detail: String) {
        self.code = code
        self.pointer = pointer
        self.detail = detail
    }

    package var isError: Bool {
        !isTolerated
            && ![.unsetVariable, .slowLoop, .unstaffedSkill, .testSkipped, .doubtfulType, .ineffective]
                .contains(code)
    }

    package var problem: FieldProblem {
        FieldProblem(pointer, position.map { "line \($0.line), column \($0.column): \(detail)" } ?? detail)
    }

    package var json: JSONValue {
        let texts = JSONValue.textFields([
            "severity": isError ? "error" : "warning", "code": code.rawValue, "pointer": pointer, "detail": detail,
            "step": step,
        ])
        return texts.setting("line", to: position.map { .whole($0.line) })
            .setting("column", to: position.map { .whole($0.column) })
            .setting("yamlLine", to: yamlLine.map(JSONValue.whole))
    }

    func at(_ line: Int, _ column: Int) -> FlowFinding {
        var finding = self
        finding.position = (line, column)
        return finding
    }
}
