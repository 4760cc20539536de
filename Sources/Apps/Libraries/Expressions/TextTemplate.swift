import JSONDocuments

/// Text with `{{ expression }}` placeholders. All placeholders of one rendering share a step budget.
///
/// In `{{name|customer}}`, the text after the bar replaces a value that is missing, null or blank.
package struct TextTemplate: Sendable {
    /// The place where the text is used, which decides how values are escaped.
    package enum Destination: String, Sendable {
        case text
        /// A URL, or a path with a query. Values cannot change the host or the structure of the path.
        case url
        /// The value of an HTTP header.
        case header
        /// A JSON text. A placeholder inside a string is text, and elsewhere a JSON value.
        case json
    }

    package let source: String
    private(set) var placeholders: [(node: SyntaxNode, fallback: String?)] = []
    /// The text before, between and after the placeholders.
    package private(set) var literals = [""]

    package init(_ source: String) throws(ExpressionErrors) {
        self.source = source
        var parser = try Parser(source, byteLimit: ExpressionLimits.templateBytes)
        while !parser.lexer.reader.isAtEnd {
            if parser.lexer.reader.take("{{") {
                guard let placeholder = parser.parse(inTemplate: true) else { continue }
                placeholders.append((placeholder, parser.fallback))
                literals.append("")
            } else if let scalar = parser.lexer.reader.next() {
                literals[placeholders.count].unicodeScalars.append(scalar)
            }
        }
        guard parser.errors.isEmpty else { throw parser.failure }
    }

    /// Every use of a variable, in source order.
    package var references: [VariableReference] { placeholders.flatMap { $0.node.references() } }

    /// The uses of variables in placeholders without a fallback.
    package var requiredReferences: [VariableReference] {
        placeholders.filter { $0.fallback == nil }.flatMap { $0.node.references() }
    }

    /// The text, if it has no placeholder.
    package var constant: String? { placeholders.isEmpty ? source : nil }

    /// Whether the whole text is one placeholder.
    package var isOnePlaceholder: Bool { literals == ["", ""] }

    /// The text before the first placeholder.
    package var prefix: String { literals[0] }

    /// Formats a value for display: a string as it is, null as nothing, and anything else as JSON.
    package static func text(of value: JSONValue) -> String {
        value.text ?? (value == .null ? "" : String(decoding: value.encoded, as: UTF8.self))
    }

    package func render(
        _ scope: ExpressionScope, for destination: Destination = .text
    ) throws(ExpressionError) -> String {
        try render(scope, into: TemplateOutput(destination)) { value, _ in value }
    }

    /// Renders for another language, such as a CRM's queries. `escape` returns the text that stands for a value.
    package func render(_ scope: ExpressionScope, escape: (JSONValue) -> String) throws(ExpressionError) -> String {
        try render(scope, into: TemplateOutput(.text)) { value, _ in .text(escape(value)) }
    }

    /// Renders a text that a person reads or hears.
    package func render(_ scope: ExpressionScope, numbers: ReadableNumber) throws(ExpressionError) -> String {
        try render(scope, into: TemplateOutput(.text)) { value, index in
            guard value.number != nil else { return value }
            return .text(
                numbers.text(of: value, after: literals[...index].joined(separator: "0"), before: literals[index + 1]))
        }
    }

    /// Renders as text, except that a template that is exactly one placeholder keeps the type of its value.
    package func value(_ scope: ExpressionScope) throws(ExpressionError) -> JSONValue {
        var evaluator = Evaluator(scope)
        return try isOnePlaceholder ? Self.value(of: placeholders[0], &evaluator) : .text(render(scope))
    }

    private func render(
        _ scope: ExpressionScope, into empty: TemplateOutput, transform: (JSONValue, _ index: Int) -> JSONValue
    ) throws(ExpressionError) -> String {
        var output = empty
        var evaluator = Evaluator(scope)
        try output.append(literal: prefix)
        for (index, placeholder) in placeholders.enumerated() {
            let value = try Self.value(of: placeholder, &evaluator)
            try output.append(transform(value, index), at: placeholder.node.position)
            try output.append(literal: literals[index + 1])
        }
        return try output.finish()
    }

    private static func value(
        of placeholder: (node: SyntaxNode, fallback: String?), _ evaluator: inout Evaluator
    ) throws(ExpressionError) -> JSONValue {
        guard let fallback = placeholder.fallback else { return try evaluator.json(placeholder.node) }
        guard let value = try? evaluator.json(placeholder.node), !text(of: value).allSatisfy(\.isWhitespace) else {
            return .text(fallback)
        }
        return value
    }
}
