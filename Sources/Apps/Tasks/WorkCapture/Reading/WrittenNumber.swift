import AppCore

/// Reads numbers as spreadsheets show them: with either decimal mark, grouped digits and a currency sign.
enum WrittenNumber {
    enum Mark: String, Choice {
        case point, comma
    }

    private static let signs = "+-−–"

    /// Returns nil if the text is no number with this decimal mark.
    static func read(_ text: String, mark: Mark) -> Double? {
        let (decimal, group): (Character, Character) = mark == .point ? (".", ",") : (",", ".")
        var rest = text.filter { !$0.isCurrencySymbol }.trimmed[...]
        var isNegative = rest.first == "(" && rest.last == ")"
        if isNegative {
            rest = rest.dropFirst().dropLast()
        } else if let sign = rest.first, signs.contains(sign) {
            isNegative = rest.removeFirst() != "+"
        } else if let sign = rest.last, sign != "+", signs.contains(sign) {
            isNegative = true
            rest.removeLast()
        }
        rest = String(rest).trimmed[...]
        let whole = rest.prefix { $0 != decimal && $0 != "e" && $0 != "E" }
        let groups = whole.split(omittingEmptySubsequences: false) {
            $0 == group || $0.isWhitespace || "'’".contains($0)
        }
        if groups.count > 1 {
            // India groups the digits above the thousands in pairs.
            let size = mark == .point && whole.contains(group) && groups[1].count == 2 ? 2 : 3
            let isEven = groups.dropFirst().dropLast().allSatisfy { $0.count == size }
            let isGrouped = isEven && (1...size).contains(groups[0].count) && groups.last?.count == 3
            guard isGrouped, whole.first != "0" else { return nil }
        }
        let digits: String = groups.joined()
        let tail = rest.dropFirst(whole.count)
        guard digits.allSatisfy(\.isWholeNumber), !tail.contains(group),
            let number = Double(digits + String(tail.map { $0 == decimal ? "." : $0 })), number.isFinite
        else { return nil }
        return isNegative ? -number : number
    }
}
