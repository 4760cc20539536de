/// A mistake in an expression or template, or a failure to evaluate it.
///
/// The message can quote the source but never a variable's value, so it is safe to log.
package struct ExpressionError: Error, Equatable, CustomStringConvertible {
    package let message: String
    package let line: Int
    package let column: Int

    init(_ message: String, at position: SourcePosition) {
        self.message = message
        line = position.line
        column = position.column
    }

    package var description: String { "line \(line), column \(column): \(message)" }
}

/// The mistakes of one expression or template. A syntax error hides later mistakes in the same expression.
package struct ExpressionErrors: Error, Equatable, CustomStringConvertible {
    package let errors: [ExpressionError]

    package var description: String { errors.map(\.description).joined(separator: "; ") }
}

/// A position in code points, counted from 1.
struct SourcePosition {
    var line = 1
    var column = 1
}

/// The failure of an operation on values. Its caller adds the position.
struct OperationError: Error {
    let message: String

    init(_ message: String) { self.message = message }

    static func unsupported(_ operation: String, _ operands: [Value]) -> OperationError {
        let types = operands.map(\.typeName)
        let advice = Set(types) == ["int", "double"] ? "; convert one with int() or double()" : ""
        return OperationError("'\(operation)' cannot be applied to \(types.joined(separator: " and "))\(advice)")
    }
}
