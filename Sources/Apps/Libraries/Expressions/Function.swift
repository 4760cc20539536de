import Foundation

/// The built-in functions. A method's receiver is its first operand.
enum Function: String, CaseIterable {
    case size, hasValue, join
    case int, double, string, bool, timestamp, duration
    case contains, startsWith, endsWith, matches, lowerAscii, upperAscii, trim, replace, split, substring, indexOf
    case phoneSpellings, phonePatterns, isSamePhone
    case getFullYear, getMonth, getDate, getDayOfMonth, getDayOfWeek, getDayOfYear
    case getHours, getMinutes, getSeconds, getMilliseconds

    /// The error for an unknown name, with the function that it probably means.
    static func unknown(_ name: String) -> OperationError {
        let synonyms: [String: Function] = [
            "length": .size, "len": .size, "count": .size, "includes": .contains, "tostring": .string,
            "tolowercase": .lowerAscii, "touppercase": .upperAscii, "number": .double,
        ]
        let lowercase = name.lowercased()
        let similar = synonyms[lowercase] ?? allCases.first { $0.rawValue.lowercased().hasPrefix(lowercase.prefix(6)) }
        return OperationError("unknown function '\(name)'" + (similar.map { "; did you mean '\($0)'?" } ?? ""))
    }

    private var isConversion: Bool { [.int, .double, .string, .bool, .timestamp, .duration].contains(self) }
    private var isTimeField: Bool { rawValue.hasPrefix("get") }

    private var operandCounts: ClosedRange<Int> {
        switch self {
        case .contains, .startsWith, .endsWith, .matches, .isSamePhone: 2...2
        case .split, .substring, .indexOf: 2...3
        case .replace: 3...4
        default: self == .join || isTimeField ? 1...2 : 1...1
        }
    }

    func checkCall(isMethod: Bool, operands: Int) throws(OperationError) {
        if self != .size && self != .matches && isMethod == isConversion {
            throw OperationError("write this call as " + (isConversion ? "\(self)(value)" : "value.\(self)(…)"))
        }
        if operandCounts.contains(operands) { return }
        let counts = operandCounts.map { String(isMethod ? $0 - 1 : $0) }.joined(separator: " or ")
        throw OperationError("\(self)() takes \(counts) \(counts == "1" ? "argument" : "arguments")")
    }

    /// Checks a literal pattern, timestamp, duration or time zone, so that a typo is found before evaluation.
    func checkConstant(_ text: String, budget: inout StepBudget) throws(OperationError) {
        if self == .matches { _ = try RegularExpression(text, budget: &budget) }
        if self == .timestamp || self == .duration { _ = try convert(.string(text)) }
        if isTimeField { _ = try Instant(nanoseconds: 0).offset(in: text) }
    }

    func apply(_ operands: [Value], budget: inout StepBudget) throws(OperationError) -> Value {
        switch (self, operands[0]) {
        case (.size, .list(let items)): return .int(Int64(items.values.count))
        case (.size, .map(let entries)): return .int(Int64(entries.keys.values.count))
        case (.hasValue, .optional(let content)): return .bool(content != nil)
        default: try budget.spend(bytes: operands.reduce(0) { $0 + $1.bytes })
        }
        let arguments = Arguments(function: self, operands: operands)
        if isTimeField { return .int(Int64(try timeField(arguments))) }
        guard isConversion else { return try applyToText(arguments, budget: &budget) }
        guard let result = try convert(operands[0]) else {
            throw OperationError("this \(operands[0].typeName) value cannot be converted to \(self)")
        }
        return result
    }

    private func convert(_ value: Value) throws(OperationError) -> Value? {
        switch (self, value) {
        case (.int, .int), (.double, .double), (.bool, .bool), (.timestamp, .timestamp), (.duration, .duration): value
        case (.string, _): value.text.map(Value.string)
        case (.int, .double(let number)): abs(number) < 0x1p63 ? .int(Int64(number)) : nil
        case (.int, .string(let text)): Int64(text).map(Value.int)
        case (.int, .timestamp(let instant)): .int(Int64(instant.seconds))
        case (.double, .int(let number)): .double(Double(number))
        case (.double, .string(let text)): text.utf8.contains(0) ? nil : Double(text).map(Value.double)
        case (.bool, .string(let text)) where ["1", "t", "T", "true", "True", "TRUE"].contains(text): .bool(true)
        case (.bool, .string(let text)) where ["0", "f", "F", "false", "False", "FALSE"].contains(text): .bool(false)
        case (.timestamp, .string(let text)): .timestamp(try Instant(text))
        case (.timestamp, .int(let seconds)): .timestamp(try Instant(nanoseconds: Int128(seconds) * 1_000_000_000))
        case (.duration, .string(let text)): .duration(nanoseconds: try DurationText.parse(text))
        default: nil
        }
    }

    private func timeField(_ arguments: Arguments) throws(OperationError) -> Int {
        if case .duration(let nanoseconds) = arguments.operands[0], arguments.operands.count == 1 {
            let milliseconds = Int(nanoseconds / 1_000_000)
            switch self {
            case .getHours: return milliseconds / 3_600_000
            case .getMinutes: return milliseconds / 60_000
            case .getSeconds: return milliseconds / 1_000
            case .getMilliseconds: return milliseconds % 1_000
            default: throw arguments.mismatch
            }
        }
        guard case .timestamp(let instant) = arguments.operands[0] else { throw arguments.mismatch }
        let time = instant.calendarTime(offset: try instant.offset(in: arguments.text(1, default: "+00:00")))
        switch self {
        case .getFullYear: return Int(time.tm_year) + 1900
        case .getMonth: return Int(time.tm_mon)
        case .getDate: return Int(time.tm_mday)
        case .getDayOfMonth: return Int(time.tm_mday) - 1
        case .getDayOfWeek: return Int(time.tm_wday)
        case .getDayOfYear: return Int(time.tm_yday)
        case .getHours: return Int(time.tm_hour)
        case .getMinutes: return Int(time.tm_min)
        case .getSeconds: return Int(time.tm_sec)
        default: return instant.fraction / 1_000_000
        }
    }

    /// Typed access to the operands of a call. A default stands in for an omitted operand.
    struct Arguments {
        let function: Function
        let operands: [Value]

        var mismatch: OperationError { .unsupported(function.rawValue, operands) }

        func text(_ index: Int, default fallback: String = "") throws(OperationError) -> String {
            guard index < operands.count else { return fallback }
            guard case .string(let text) = operands[index] else { throw mismatch }
            return text
        }

        func integer(_ index: Int, default fallback: Int = 0) throws(OperationError) -> Int {
            guard index < operands.count else { return fallback }
            guard case .int(let number) = operands[index] else { throw mismatch }
            return Int(number)
        }
    }
}
