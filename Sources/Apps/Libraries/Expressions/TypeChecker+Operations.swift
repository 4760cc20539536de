/// The operand types of operators and functions.
extension TypeChecker {
    /// The kinds within which values have an order.
    private static let ordered: [Kinds] = [.bool, .number, .string, .timestamp, .duration]

    static func advice(for operands: [ExpressionType]) -> String {
        func has(_ kinds: Kinds) -> Bool { operands.contains { kinds.contains($0.present) } }
        if has(.optional) { return "; add .orValue(…) or .hasValue() to the optional value" }
        if has(.string), has(.timestamp) { return "; convert the string with timestamp()" }
        if has(.string), has(.number) { return "; convert one with int(), double() or string()" }
        return has(.int) && has(.double) ? "; convert one with int() or double()" : ""
    }

    mutating func refuse(_ operation: String, _ operands: [ExpressionType], at node: SyntaxNode) {
        let names = operands.map(\.name).joined(separator: " and ")
        report("'\(operation)' cannot be applied to \(names)\(Self.advice(for: operands))", at: node)
    }

    mutating func apply(
        _ operation: BinaryOperator, _ left: ExpressionType, _ right: ExpressionType, _ node: SyntaxNode
    ) -> ExpressionType {
        var result = ExpressionType.never
        switch operation {
        case .equal: return canEqual(left, right, node) ? .bool : ExpressionType(.no)
        case .notEqual: return canEqual(left, right, node) ? .bool : ExpressionType(.yes)
        case .isIn where right.can(.map): return .bool
        case .isIn where right.can(.list):
            return right.item == .never || canEqual(left, right.item, node) ? .bool : ExpressionType(.no)
        case .isIn: break
        case .less, .atMost, .greater, .atLeast:
            if Self.ordered.contains(where: { left.can($0) && right.can($0) }) { return .bool }
        case .add, .subtract, .multiply, .divide, .remainder:
            if left == .dynamic, right == .dynamic { return .dynamic }
            for (first, second, kind) in operation.signatures where left.can(first) && right.can(second) {
                result = result.or(kind == .list ? .list(of: left.item.or(right.item)) : ExpressionType(kind))
            }
        }
        let kinds = [left.present, right.present]
        if result == .never {
            refuse(operation.rawValue, [left, right], at: node)
        } else if kinds.contains(.number), kinds.allSatisfy(Kinds.number.contains) {
            let advice = "convert with double() or int()"
            report(
                "'\(operation.rawValue)' fails unless both numbers are whole or both have decimals; \(advice)",
                at: node, isCertain: false)
        }
        return result
    }

    mutating func call(_ function: Function, _ operands: [ExpressionType], _ node: SyntaxNode) -> ExpressionType {
        let (parameters, result) = function.signature(operands: operands.count)
        guard let wrong = zip(operands, parameters).first(where: { !$0.can($1) }) else {
            if function == .join, operands[0].item.excludes(.string) {
                report("join() needs a list of strings; convert the items with map()", at: node)
            }
            return result
        }
        let advice = Self.advice(for: [wrong.0, ExpressionType(wrong.1)])
        report("\(function)() needs \(ExpressionType(wrong.1).name), not \(wrong.0.name)\(advice)", at: node)
        return .never
    }

    /// An operation that fits only the fallback's type fails whenever the value exists, and the reverse.
    mutating func compare(fallback: ExpressionType, with value: ExpressionType, at node: SyntaxNode) {
        let groups = [value, fallback].map { type in
            type.present.isEmpty ? nil : Self.ordered.first { $0.contains(type.present) }
        }
        guard let own = groups[0], let other = groups[1], own != other else { return }
        report(
            "the value is of type \(value.name), but its fallback of type \(fallback.name); give both the same type",
            at: node, isCertain: false)
    }

    private mutating func canEqual(_ left: ExpressionType, _ right: ExpressionType, _ node: SyntaxNode) -> Bool {
        if (Self.ordered + [.list, .map, .optional]).contains(where: { left.can($0) && right.can($0) }) { return true }
        let kinds = [left.present, right.present]
        if kinds.contains(.null), !kinds.contains(.optional) { return true }
        let advice = Self.advice(for: [left, right])
        report("a value of type \(left.name) never equals one of type \(right.name)\(advice)", at: node)
        return left.can(.null) && right.can(.null)
    }
}

extension BinaryOperator {
    /// The kinds of both operands and of the result, for arithmetic.
    fileprivate var signatures: [(TypeChecker.Kinds, TypeChecker.Kinds, TypeChecker.Kinds)] {
        let numbers: [(TypeChecker.Kinds, TypeChecker.Kinds, TypeChecker.Kinds)] = [
            (.int, .int, .int), (.double, .double, .double),
        ]
        let sums = numbers + [(.timestamp, .duration, .timestamp), (.duration, .duration, .duration)]
        switch self {
        case .add:
            return sums + [(.duration, .timestamp, .timestamp), (.string, .string, .string), (.list, .list, .list)]
        case .subtract: return sums + [(.timestamp, .timestamp, .duration)]
        case .remainder: return [numbers[0]]
        default: return numbers
        }
    }
}

extension Function {
    fileprivate func signature(operands: Int) -> (parameters: [TypeChecker.Kinds], result: ExpressionType) {
        switch self {
        case .size: ([[.string, .list, .map]], .int)
        case .hasValue: ([.optional], .bool)
        case .join: ([.list, .string], .string)
        case .int: ([[.number, .string, .timestamp]], .int)
        case .double: ([[.number, .string]], ExpressionType(.double))
        case .string: ([ExpressionType.scalar.kinds], .string)
        case .bool: ([[.bool, .string]], .bool)
        case .timestamp: ([[.timestamp, .string, .int]], .timestamp)
        case .duration: ([[.duration, .string]], ExpressionType(.duration))
        case .contains, .startsWith, .endsWith, .matches, .isSamePhone: ([.string, .string], .bool)
        case .lowerAscii, .upperAscii, .trim: ([.string], .string)
        case .replace: ([.string, .string, .string, .int], .string)
        case .split: ([.string, .string, .int], .list(of: .string))
        case .substring: ([.string, .int, .int], .string)
        case .indexOf: ([.string, .string, .int], .int)
        case .phoneSpellings, .phonePatterns: ([.string], .list(of: .string))
        case .getHours, .getMinutes, .getSeconds, .getMilliseconds:
            ([operands == 1 ? [.timestamp, .duration] : .timestamp, .string], .int)
        case .getFullYear, .getMonth, .getDate, .getDayOfMonth, .getDayOfWeek, .getDayOfYear:
            ([.timestamp, .string], .int)
        }
    }
}
