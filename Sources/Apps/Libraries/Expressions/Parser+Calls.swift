extension Parser {
    /// Resolves a call to a macro or function. After a mistake, parsing continues to find the others.
    mutating func call(
        _ name: String, on receiver: SyntaxNode?, _ arguments: [SyntaxNode], at position: SourcePosition
    ) throws(ExpressionError) -> SyntaxNode {
        var resolved: (kind: SyntaxNode.Kind, operands: [SyntaxNode]) = (.list, [])
        do { resolved = try resolve(name, on: receiver, arguments) } catch {
            errors.append(ExpressionError(error.message, at: position))
        }
        return try SyntaxNode(resolved.kind, resolved.operands, at: position)
    }

    private mutating func resolve(
        _ name: String, on receiver: SyntaxNode?, _ arguments: [SyntaxNode]
    ) throws(OperationError) -> (SyntaxNode.Kind, [SyntaxNode]) {
        if name == "has" {
            guard receiver == nil, arguments.count == 1, case .field(let field, _) = arguments[0].kind else {
                throw OperationError("has() takes one field, as in has(customer.name)")
            }
            return (.has(field), arguments[0].operands)
        }
        if name == "orValue" {
            guard let receiver, arguments.count == 1 else {
                throw OperationError("orValue() takes one value, as in customer.?name.orValue('')")
            }
            return (.orValue, [receiver, arguments[0]])
        }
        if let macro = SyntaxNode.Macro(rawValue: name) {
            guard let receiver, arguments.count == 2 || (macro == .map && arguments.count == 3),
                case .variable(let variable) = arguments[0].kind
            else { throw OperationError("\(name)() takes a name and an expression, as in list.\(name)(x, x > 0)") }
            return (.macro(macro, variable: variable), [receiver] + arguments.dropFirst())
        }
        guard let function = Function(rawValue: name) else { throw Function.unknown(name) }
        let operands = receiver.map { [$0] + arguments } ?? arguments
        try function.checkCall(isMethod: receiver != nil, operands: operands.count)
        if case .literal(.string(let text))? = arguments.last?.kind {
            try function.checkConstant(text, budget: &budget)
        }
        return (.call(function), operands)
    }
}
