/// A node of an expression's syntax tree.
struct SyntaxNode: Sendable {
    /// The comments name the operands.
    enum Kind {
        case literal(Value)
        case variable(String)
        case list  // the items
        case map  // keys and values, alternating
        case field(String, isOptional: Bool)  // the map
        case index(isOptional: Bool)  // the collection and the index
        case has(String)  // the map
        case not, negate
        case binary(BinaryOperator)
        case and, or
        case conditional  // the condition and both branches
        case orValue  // the optional value and the fallback
        case call(Function)  // the receiver, if any, and the arguments
        case macro(Macro, variable: String)  // the collection and one or two expressions
    }

    enum Macro: String {
        case all, exists, map, filter
        case existsOne = "exists_one"
    }

    let kind: Kind
    let operands: [SyntaxNode]
    let position: SourcePosition
    private let height: Int

    init(_ kind: Kind, _ operands: [SyntaxNode] = [], at position: SourcePosition) throws(ExpressionError) {
        self.kind = kind
        self.operands = operands
        self.position = position
        height = 1 + (operands.map(\.height).max() ?? 0)
        if height > ExpressionLimits.syntaxDepth { throw Self.tooDeep(at: position) }
    }

    static func tooDeep(at position: SourcePosition) -> ExpressionError {
        ExpressionError("the expression is nested more than \(ExpressionLimits.syntaxDepth) levels deep", at: position)
    }

    /// - Parameter bound: the variables of the enclosing macros, which hide those of the scope.
    func references(bound: [String] = []) -> [VariableReference] {
        if let reference { return bound.contains(reference.name) ? [] : [reference] }
        guard case .macro(_, let variable) = kind else { return operands.flatMap { $0.references(bound: bound) } }
        let inner = operands.dropFirst().flatMap { $0.references(bound: bound + [variable]) }
        return operands[0].references(bound: bound) + inner
    }

    private var reference: VariableReference? {
        switch kind {
        case .variable(let name): VariableReference(path: [name], line: position.line, column: position.column)
        case .field(let name, _), .has(let name):
            operands[0].reference.map { VariableReference(path: $0.path + [name], line: $0.line, column: $0.column) }
        default: nil
        }
    }
}

/// A use of a variable in an expression.
package struct VariableReference: Sendable, Equatable {
    /// The variable, followed by the fields that are selected by name.
    package let path: [String]
    package let line: Int
    package let column: Int

    package var name: String { path[0] }
}
