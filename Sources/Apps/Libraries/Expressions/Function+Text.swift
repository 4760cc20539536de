private typealias Scalars = ArraySlice<Unicode.Scalar>

extension Function {
    /// Applies a string function. Lengths and positions count code points.
    func applyToText(_ arguments: Arguments, budget: inout StepBudget) throws(OperationError) -> Value {
        if self == .join {
            guard case .list(let items) = arguments.operands[0] else { throw arguments.mismatch }
            let texts: [String] = items.values.compactMap { if case .string(let text) = $0 { text } else { nil } }
            guard texts.count == items.values.count else { throw OperationError("join() needs a list of strings") }
            return try Self.joined(texts, separator: arguments.text(1))
        }
        let text = Scalars(try arguments.text(0).unicodeScalars)
        switch self {
        case .size: return .int(Int64(text.count))
        case .contains: return .bool(try !text.occurrences(of: arguments.text(1), limit: 1).isEmpty)
        case .startsWith: return .bool(text.starts(with: try arguments.text(1).unicodeScalars))
        case .endsWith: return .bool(text.reversed().starts(with: try arguments.text(1).unicodeScalars.reversed()))
        case .matches:
            return .bool(try RegularExpression(arguments.text(1), budget: &budget).matches(Array(text), &budget))
        case .lowerAscii, .upperAscii:
            let letters: ClosedRange<UInt8> = self == .lowerAscii ? 0x41...0x5A : 0x61...0x7A
            let bytes = try arguments.text(0).utf8.map { letters.contains($0) ? $0 ^ 0x20 : $0 }
            return .string(String(decoding: bytes, as: UTF8.self))
        case .phoneSpellings, .phonePatterns:
            try budget.spend(WrittenPhone.steps)
            guard let phone = WrittenPhone(try arguments.text(0)) else {
                throw OperationError("\(rawValue)() needs a phone number")
            }
            return .list(Value.Items((self == .phonePatterns ? phone.patterns : phone.spellings).map(Value.string)))
        case .isSamePhone:
            try budget.spend(WrittenPhone.steps)
            let other = WrittenPhone(try arguments.text(1))
            guard let other, let phone = WrittenPhone(try arguments.text(0)) else { return .bool(false) }
            return .bool(phone.isSame(as: other))
        case .trim:
            var rest = text.drop(while: \.properties.isWhitespace)
            while rest.last?.properties.isWhitespace == true { rest.removeLast() }
            return .string(rest.string)
        case .substring:
            return .string(try text.slice(arguments.integer(1), arguments.integer(2, default: text.count)).string)
        case .indexOf:
            let found = try text.slice(arguments.integer(2), text.count).occurrences(of: arguments.text(1), limit: 1)
            return .int(Int64(found.first?.lowerBound ?? -1))
        case .replace:
            let found = try text.occurrences(of: arguments.text(1), limit: arguments.integer(3, default: -1))
            try budget.spend(found.count)
            return try Self.joined(text.pieces(around: found), separator: arguments.text(2))
        case .split:
            let separator = try arguments.text(1)
            let limit = try arguments.integer(2, default: -1)
            if limit == 0 || (text.isEmpty && separator.isEmpty) { return .list(Value.Items([])) }
            var found = text.occurrences(of: separator, limit: -1)[...]
            try budget.spend(found.count)
            if separator.isEmpty { found = found.dropFirst().dropLast() }
            if limit > 0 { found = found.prefix(limit - 1) }
            return .list(Value.Items(text.pieces(around: Array(found)).map(Value.string)))
        default: throw arguments.mismatch
        }
    }

    private static func joined(_ pieces: [String], separator: String) throws(OperationError) -> Value {
        try ExpressionLimits.require(bytes: separator.utf8.count * (pieces.count - 1))
        return .string(pieces.joined(separator: separator))
    }
}

extension ArraySlice<Unicode.Scalar> {
    fileprivate var string: String { String(String.UnicodeScalarView(self)) }

    fileprivate func slice(_ start: Int, _ end: Int) throws(OperationError) -> Scalars {
        guard start >= 0, start <= end, end <= count else { throw OperationError("the position is out of range") }
        return self[start..<end]
    }

    fileprivate func pieces(around ranges: [Range<Int>]) -> [String] {
        let starts = [startIndex] + ranges.map(\.upperBound)
        let ends = ranges.map(\.lowerBound) + [endIndex]
        return zip(starts, ends).map { self[$0..<$1].string }
    }

    /// Finds non-overlapping occurrences in linear time (Knuth-Morris-Pratt). A negative limit means all.
    fileprivate func occurrences(of text: String, limit: Int) -> [Range<Int>] {
        let needle = Array(text.unicodeScalars)
        if needle.isEmpty { return (startIndex..<endIndex + 1).prefix(limit < 0 ? count + 1 : limit).map { $0..<$0 } }
        var borders = [0]
        var matched = 0
        func advance(_ scalar: Unicode.Scalar) {
            while matched > 0, needle[matched] != scalar { matched = borders[matched - 1] }
            if needle[matched] == scalar { matched += 1 }
        }
        for scalar in needle.dropFirst() {
            advance(scalar)
            borders.append(matched)
        }
        matched = 0
        var found: [Range<Int>] = []
        for index in indices {
            if found.count == limit { break }
            advance(self[index])
            guard matched == needle.count else { continue }
            let end = index + 1
            found.append(end - matched..<end)
            matched = 0
        }
        return found
    }
}
