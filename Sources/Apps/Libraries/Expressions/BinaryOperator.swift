/// The operators that evaluate both of their operands.
enum BinaryOperator: String {
    case equal = "=="
    case notEqual = "!="
    case less = "<"
    case atMost = "<="
    case greater = ">"
    case atLeast = ">="
    case isIn = "in"
    case add = "+"
    case subtract = "-"
    case multiply = "*"
    case divide = "/"
    case remainder = "%"

    func apply(_ left: Value, _ right: Value) throws(OperationError) -> Value {
        if let result = compare(left, right) { return .bool(result) }
        guard let result = try calculate(left, right) else { throw .unsupported(rawValue, [left, right]) }
        return result
    }

    private func compare(_ left: Value, _ right: Value) -> Bool? {
        switch (self, right) {
        case (.equal, _): left.equals(right)
        case (.notEqual, _): !left.equals(right)
        case (.less, _): left.order(right).map { $0 < 0 }
        case (.atMost, _): left.order(right).map { $0 <= 0 }
        case (.greater, _): left.order(right).map { $0 > 0 }
        case (.atLeast, _): left.order(right).map { $0 >= 0 }
        case (.isIn, .list(let items)): items.values.contains { $0.equals(left) }
        case (.isIn, .map(let entries)): entries[left] != nil
        default: nil
        }
    }

    private func calculate(_ left: Value, _ right: Value) throws(OperationError) -> Value? {
        switch (left, self, right) {
        case (.int(let left), _, .int(let right)): try integer(Int128(left), Int128(right)).map(Value.int)
        case (.double(let left), .add, .double(let right)): .double(left + right)
        case (.double(let left), .subtract, .double(let right)): .double(left - right)
        case (.double(let left), .multiply, .double(let right)): .double(left * right)
        case (.double(let left), .divide, .double(let right)): .double(left / right)
        case (.string(let left), .add, .string(let right)): .string(left + right)
        case (.list(let left), .add, .list(let right)): .list(Value.Items(left.values + right.values))
        case (.timestamp(let instant), .add, .duration(let span)), (.duration(let span), .add, .timestamp(let instant)):
            .timestamp(try Instant(nanoseconds: instant.nanoseconds + Int128(span)))
        case (.timestamp(let instant), .subtract, .duration(let span)):
            .timestamp(try Instant(nanoseconds: instant.nanoseconds - Int128(span)))
        case (.timestamp(let left), .subtract, .timestamp(let right)):
            try integer(left.nanoseconds, right.nanoseconds).map(Value.duration)
        case (.duration(let left), _, .duration(let right)) where self == .add || self == .subtract:
            try integer(Int128(left), Int128(right)).map(Value.duration)
        default: nil
        }
    }

    private func integer(_ left: Int128, _ right: Int128) throws(OperationError) -> Int64? {
        let exact: Int128
        switch self {
        case .add: exact = left + right
        case .subtract: exact = left - right
        case .multiply: exact = left * right
        case .divide, .remainder:
            if right == 0 { throw OperationError("division by zero") }
            exact = self == .divide ? left / right : left % right
        default: return nil
        }
        guard let result = Int64(exactly: exact) else {
            throw OperationError("the result of '\(rawValue)' is out of range")
        }
        return result
    }
}
