import JSONDocuments

/// Evaluates syntax trees within one step budget.
struct Evaluator {
    private let scope: ExpressionScope
    /// The variables of the enclosing macros.
    private var locals: [String: Value] = [:]
    private var budget = StepBudget()

    init(_ scope: ExpressionScope) { self.scope = scope }

    mutating func json(_ node: SyntaxNode) throws(ExpressionError) -> JSONValue {
        let result = try value(node)
        do {
            try budget.spend(bytes: result.bytes)
            return try result.json()
        } catch {
            throw ExpressionError(error.message, at: node.position)
        }
    }

    mutating func condition(_ node: SyntaxNode) throws(ExpressionError) -> Bool {
        let result = try value(node)
        if case .bool(let flag) = result { return flag }
        throw ExpressionError("expected true or false, found a value of type \(result.typeName)", at: node.position)
    }

    /// Evaluates a node, and gives its position to a failure that has none.
    private mutating func value(_ node: SyntaxNode) throws(ExpressionError) -> Value {
        do {
            try budget.spend()
            return try evaluate(node.kind, node.operands)
        } catch let error as ExpressionError {
            throw error
        } catch {
            throw ExpressionError((error as? OperationError)?.message ?? "\(error)", at: node.position)
        }
    }

    private mutating func evaluate(_ kind: SyntaxNode.Kind, _ operands: [SyntaxNode]) throws -> Value {
        switch kind {
        case .literal(let value): return value
        case .variable(let name):
            try budget.spend(0, bytes: name.utf8.count)
            guard let value = locals[name] ?? scope.values[name] else { throw OperationError("'\(name)' has no value") }
            return value
        case .list: return try limited(.list(Value.Items(values(operands))))
        case .map: return try map(alternating: values(operands))
        case .field(let name, let isOptional):
            return try select(.string(name), in: value(operands[0]), isOptional: isOptional, "field '\(name)'")
        case .index(let isOptional):
            let pair = try values(operands)
            return try select(pair[1], in: pair[0], isOptional: isOptional, "item with this index")
        case .has(let name):
            let field = try select(.string(name), in: value(operands[0]), isOptional: true, "field '\(name)'")
            return .bool(!field.equals(.optional(nil)))
        case .not: return .bool(try !condition(operands[0]))
        case .negate:
            switch try value(operands[0]) {
            case .double(let number): return .double(-number)
            case .int(let number): return try BinaryOperator.subtract.apply(.int(0), .int(number))
            case let other: throw OperationError.unsupported("-", [other])
            }
        case .binary(let operation):
            let pair = try values(operands)
            try budget.spend(0, bytes: pair[0].bytes + pair[1].bytes)
            return try limited(operation.apply(pair[0], pair[1]))
        case .and: return try search(operands, for: false) { try $0.condition($1) }
        case .or: return try search(operands, for: true) { try $0.condition($1) }
        case .conditional: return try value(operands[condition(operands[0]) ? 1 : 2])
        case .orValue:
            guard case .optional(let content) = try value(operands[0]) else {
                throw OperationError("orValue() needs an optional value, such as customer.?name")
            }
            return try content ?? value(operands[1])
        case .call(let function):
            let result = try limited(function.apply(values(operands), budget: &budget))
            try budget.spend(0, bytes: result.bytes)
            return result
        case .macro(let macro, let variable): return try iterate(macro, variable, operands)
        }
    }

    private mutating func values(_ nodes: [SyntaxNode]) throws -> [Value] { try nodes.map { try value($0) } }

    private func limited(_ value: Value) throws -> Value {
        try ExpressionLimits.require(bytes: value.bytes)
        if value.depth <= ExpressionLimits.valueDepth { return value }
        throw OperationError("the result is nested more than \(ExpressionLimits.valueDepth) levels deep")
    }

    private mutating func map(alternating items: [Value]) throws -> Value {
        let starts = stride(from: 0, to: items.count, by: 2)
        for start in starts { try budget.spend(0, bytes: items[start].bytes) }
        let entries = Value.Entries(keys: starts.map { items[$0] }, values: starts.map { items[$0 + 1] })
        guard entries.isValid else { throw OperationError("map keys must be distinct strings, ints or bools") }
        return try limited(.map(entries))
    }

    private mutating func select(_ index: Value, in target: Value, isOptional: Bool, _ name: String) throws -> Value {
        try budget.spend(0, bytes: index.bytes)
        var found: Value?
        switch (target, index.key) {
        case (.optional(nil), _): return target
        case (.optional(let content?), _): return try select(index, in: content, isOptional: true, name)
        case (.null, _): break
        case (.map(let entries), _): found = entries[index]
        case (.list(let items), .int(let position)?):
            if items.values.indices.contains(Int(position)) { found = items.values[Int(position)] }
        default: throw OperationError("a value of type \(target.typeName) has no \(name)")
        }
        if isOptional { return .optional(found) }
        guard let found else { throw OperationError("there is no \(name)") }
        return found
    }

    /// CEL's commutative logic: an item that tests as `decisive` settles the result even if other items fail.
    private mutating func search<Item>(
        _ items: [Item], for decisive: Bool, test: (inout Evaluator, Item) throws -> Bool
    ) throws -> Value {
        var firstError: (any Error)?
        for item in items {
            do {
                if try test(&self, item) == decisive { return .bool(decisive) }
            } catch {
                try budget.spend()
                firstError = firstError ?? error
            }
        }
        if let firstError { throw firstError }
        return .bool(!decisive)
    }

    private mutating func iterate(_ macro: SyntaxNode.Macro, _ name: String, _ operands: [SyntaxNode]) throws -> Value {
        let items: [Value]
        switch try value(operands[0]) {
        case .list(let list): items = list.values
        case .map(let entries): items = entries.keys.values
        case let other: throw OperationError.unsupported(macro.rawValue, [other])
        }
        let hidden = locals[name]
        defer { locals[name] = hidden }
        if macro == .all || macro == .exists {
            return try search(items, for: macro == .exists) { evaluator, item in
                evaluator.locals[name] = item
                return try evaluator.condition(operands[1])
            }
        }
        let hasFilter = macro != .map || operands.count == 3
        var results: [Value] = []
        for item in items {
            locals[name] = item
            if hasFilter, try !condition(operands[1]) { continue }
            results.append(macro == .map ? try value(operands[operands.count - 1]) : item)
        }
        return macro == .existsOne ? .bool(results.count == 1) : try limited(.list(Value.Items(results)))
    }
}
