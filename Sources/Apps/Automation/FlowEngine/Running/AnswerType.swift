import Foundation
import JSONDocuments
import MailAddresses
import PhoneNumbers

/// The type of a question's answer. An answer that can be read in two ways is invalid.
package enum AnswerType: String, CaseIterable {
    case text, digits, integer, number, yesNo, date, email, phone

    private static let yes = ["yes", "y", "yeah", "yep", "yes please", "ok", "okay", "sure", "ja", "oui", "si", "1"]
    private static let no = ["no", "n", "nope", "no thanks", "no thank you", "nein", "non", "2"]

    /// - Parameter country: the country of phone numbers that have no calling code.
    package func value(of answer: String, country: String? = nil) -> JSONValue? {
        let folded = Self.withASCIIDigits(Question.folded(answer))
        switch self {
        case .text: return answer.isEmpty ? nil : .text(answer)
        case .digits:
            let digits = folded.filter { !" -#".contains($0) }
            return Self.isDigits(digits[...]) ? .text(digits) : nil
        case .integer: return Self.number(answer).flatMap { Int64(exactly: $0) }.map(JSONValue.integer)
        case .number: return Self.number(answer).map(JSONValue.number)
        case .yesNo:
            let words = folded.filter { $0 != "," }
            return (Self.yes + Self.no).contains(words) ? .flag(Self.yes.contains(words)) : nil
        case .date: return Self.date(folded).map(JSONValue.text)
        case .email:
            let found = answer.split(whereSeparator: \.isWhitespace).filter { $0.contains("@") }
            guard found.count == 1 else { return nil }
            let address = found[0].trimmingCharacters(in: CharacterSet(charactersIn: ".,;!?<>()"))
            return MailAddress(address).map { .text($0.canonical) }
        case .phone: return (try? PhoneNumber(answer, country: country)).map { .text($0.e164) }
        }
    }

    private static func isDigits(_ text: Substring) -> Bool {
        !text.isEmpty && text.allSatisfy { $0.isASCII && $0.isNumber }
    }

    private static func withASCIIDigits(_ text: String) -> String {
        text.unicodeScalars.map { scalar -> String in
            guard scalar.properties.numericType == .decimal, let value = scalar.properties.numericValue else {
                return String(scalar)
            }
            return String(Int(value))
        }.joined()
    }

    /// Reads `12.5`, `12,5`, `1,234.50` and `1.234,50`, but not `1,234`.
    private static func number(_ answer: String) -> Double? {
        var text = withASCIIDigits(answer)[...]
        let sign: Double = text.first == "-" ? -1 : 1
        if text.first == "-" || text.first == "+" { text.removeFirst() }
        if text.last == "." || text.last == "!" { text.removeLast() }
        var marks = Array(text.filter { !$0.isNumber })
        var groups = text.split(omittingEmptySubsequences: false) { ".,' \u{A0}\u{202F}".contains($0) }
        guard groups.allSatisfy(isDigits), groups.joined().count <= 15 else { return nil }
        let mayBeGrouped = groups[0].count <= 3 && groups[0].first != "0"
        var fraction: Substring = "0"
        if let mark = marks.last, ".,".contains(mark), !marks.dropLast().contains(mark) {
            fraction = groups.removeLast()
            marks.removeLast()
            if marks.isEmpty, mayBeGrouped, fraction.count == 3 { return nil }
        }
        let isGrouped = mayBeGrouped && Set(marks).count == 1 && groups.dropFirst().allSatisfy { $0.count == 3 }
        return marks.isEmpty || isGrouped ? Double("\(String(groups.joined())).\(fraction)").map { sign * $0 } : nil
    }

    /// Reads `2026-12-31`, `31.12.2026`, and `31/12/2026` or `12/31/2026` if only one order gives a date.
    private static func date(_ text: String) -> String? {
        let parts = text.split { "-./ ".contains($0) }
        let numbers = parts.compactMap { Int($0) }
        guard parts.count == 3, numbers.count == 3 else { return nil }
        if parts[0].count == 4 { return date(numbers[0], numbers[1], numbers[2]) }
        let dayFirst = date(numbers[2], numbers[1], numbers[0])
        guard !text.contains("."), let monthFirst = date(numbers[2], numbers[0], numbers[1]) else { return dayFirst }
        return dayFirst == nil || dayFirst == monthFirst ? monthFirst : nil
    }

    private static func date(_ year: Int, _ month: Int, _ day: Int) -> String? {
        guard (1_000...9_999).contains(year), (1...12).contains(month), (1...31).contains(day),
            DateComponents(timeZone: .gmt, year: year, month: month, day: day).isValidDate(
                in: Calendar(identifier: .gregorian))
        else { return nil }
        return String(format: "%d-%02d-%02d", year, month, day)
    }
}
