import Foundation

extension Money {
    private static let textLimit = 60
    private static let groupSeparators: Set<Character> = [" ", "'", "’", "٬"]

    /// Rewrites an amount as people type it, such as `€ 1.234,50`, to `1234.50`. Returns nil for one that names
    /// another currency, or that can be read in two ways, such as `1,000` euros.
    static func plain(_ typed: String, currency: String, decimals: Int) -> String? {
        guard typed.count <= textLimit else { return nil }
        var text = typed.precomposedStringWithCompatibilityMapping.uppercased()
        for name in [currency] + symbols(of: currency) {
            text = text.trimmingCharacters(in: .whitespacesAndNewlines)
            if text.hasPrefix(name) { text.removeFirst(name.count) }
            if text.hasSuffix(name) { text.removeLast(name.count) }
        }
        if let number = text.wholeMatch(of: /\s*([0-9]{1,12}\.[0-9]{4,20})\s*/) {
            return exact(String(number.1), decimals: decimals)
        }
        let hasArabicPoint = text.contains("٫")
        text = text.trimmingCharacters(in: .whitespaces).replacing(/[.,][-–]$/, with: ".").map { character in
            let isDigit = character.unicodeScalars.first?.properties.numericType == .decimal
            if isDigit, let digit = character.wholeNumberValue { return "\(digit)" }
            return groupSeparators.contains(character) ? " " : character == "٫" ? "." : "\(character)"
        }.joined()
        let marks = text.filter { ".,".contains($0) }
        var whole = text[...]
        var fraction: Substring = ""
        if let mark = marks.last, marks.count(where: { $0 == mark }) == 1, let point = text.lastIndex(of: mark) {
            let rest = text[point...].dropFirst()
            let couldGroup = rest.count == 3 && !hasArabicPoint && text.wholeMatch(of: /[1-9][0-9]{0,2}[.,].*/) != nil
            // A comma groups where there are no decimals, and a point is decimal where there are three.
            if couldGroup, decimals != (mark == "," ? 0 : 3) { return nil }
            if !couldGroup || mark == "." {
                whole = text[..<point]
                fraction = rest
            }
        }
        // India groups by two above the thousands.
        let groups = /[0-9]*|[1-9][0-9]{0,2}([ .,][0-9]{3})+|[1-9][0-9]?(,[0-9]{2})+,[0-9]{3}/
        guard whole.wholeMatch(of: groups) != nil, Set(whole.filter { !$0.isNumber }).count <= 1 else { return nil }
        return "\(whole.isEmpty ? "0" : whole.filter(\.isNumber)).\(fraction)"
    }

    /// Drops the padding of a database's `49.9000`, and the error of a computed `59.699999999999996`.
    private static func exact(_ text: String, decimals: Int) -> String? {
        guard var value = Decimal(string: text) else { return nil }
        var rounded = Decimal()
        NSDecimalRound(&rounded, &value, decimals, .plain)
        return abs(rounded - value) * 1_000_000 < 1 ? "\(rounded)" : nil
    }

    /// The longest comes first, as in `CA$` and `$`.
    private static func symbols(of currency: String) -> [String] {
        let style = Decimal.FormatStyle.Currency(code: currency, locale: Locale(identifier: "en_GB"))
        let symbols = [style, style.presentation(.narrow)].map {
            Decimal(1).formatted($0.precision(.fractionLength(0))).filter { $0 != "1" && !$0.isWhitespace }.uppercased()
        }
        return symbols + (currency == "JPY" ? ["円"] : [])
    }
}
