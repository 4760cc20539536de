import Foundation

/// Reduces CSS to rules that only change how their own elements look.
enum StyleSheet {
    struct Rule: Sendable {
        let selectors: [String]
        let declarations: String
    }

    private static let ruleLimit = 1_000
    /// Each also allows the longer names that start with it and a hyphen. None positions an element.
    private static let properties: Set<Substring> = [
        "background", "border", "clear", "color", "direction", "display", "float", "font", "height", "letter", "line",
        "list", "margin", "max", "min", "opacity", "overflow", "padding", "table", "text", "vertical", "visibility",
        "white", "width", "word",
    ]
    private static let functions: Set = ["rgb", "rgba", "hsl", "hsla", "calc"]

    /// Returns the allowed declarations of a `style` attribute or a rule.
    static func declarations(in text: String) -> String {
        text.split(separator: ";").compactMap { declaration in
            let parts = declaration.split(separator: ":", maxSplits: 1).map(trimmed)
            guard parts.count == 2, consists(parts[0], of: "-"), isPassive(parts[1]),
                properties.contains(parts[0].lowercased().prefix { $0 != "-" })
            else { return nil }
            return "\(parts[0]):\(parts[1])"
        }.joined(separator: ";")
    }

    /// Returns the rules with simple selectors. Rules such as `@import` and `@media` are left out with their content.
    static func rules(in sheet: String) -> [Rule] {
        let bytes = Array(sheet.utf8)
        var rules: [Rule] = []
        var head: [UInt8] = []
        var block: [UInt8] = []
        var depth = 0
        var index = 0
        while index < bytes.count, rules.count < ruleLimit {
            defer { index += 1 }
            if bytes.has("/*", at: index) {
                index = ((index + 2)..<bytes.count).first { bytes.has("*/", at: $0) }.map { $0 + 1 } ?? bytes.count
                continue
            }
            switch (Unicode.Scalar(bytes[index]), depth) {
            case ("{", _): depth += 1
            case ("}", 1):
                if let rule = rule(head, block) { rules.append(rule) }
                head = []
                block = []
                depth = 0
            case ("}", _): depth = max(depth - 1, 0)
            case (";", 0): head = []
            case (_, 0): head.append(bytes[index])
            default: block.append(bytes[index])
            }
        }
        return rules
    }

    static func text(of rules: [Rule], within name: String) -> String {
        rules.prefix(ruleLimit).map { rule in
            let selectors = rule.selectors.map { ["html", "body"].contains($0) ? ".\(name)" : ".\(name) \($0)" }
            return "\(selectors.joined(separator: ",")){\(rule.declarations)}"
        }.joined(separator: "\n")
    }

    private static func rule(_ head: [UInt8], _ block: [UInt8]) -> Rule? {
        // Outlook wraps its rules in an HTML comment.
        let list = String(decoding: head, as: UTF8.self).replacingOccurrences(of: "<!--", with: "")
        let selectors = list.split(separator: ",").map(trimmed)
        let kept = declarations(in: String(decoding: block, as: UTF8.self))
        let isSimple = selectors.allSatisfy { consists($0, of: " .#:>*_-") }
        return isSimple && !selectors.isEmpty && !kept.isEmpty ? Rule(selectors: selectors, declarations: kept) : nil
    }

    /// Whether a value has no escapes, comments or open quotes, and calls no function that could load something.
    private static func isPassive(_ value: String) -> Bool {
        guard consists(value, of: " #%.,!()'\"+-") else { return false }
        let isBalanced =
            value.count { $0 == "'" } % 2 == 0 && value.count { $0 == "\"" } % 2 == 0
            && value.count { $0 == "(" } == value.count { $0 == ")" }
        let calls = value.split(separator: "(", omittingEmptySubsequences: false).dropLast()
        return isBalanced
            && calls.allSatisfy { call in
                functions.contains(String(call.reversed().prefix { !" ,".contains($0) }.reversed()).lowercased())
            }
    }

    /// Whether the text has only ASCII letters, digits and these other characters, and is not empty.
    private static func consists(_ text: String, of others: String) -> Bool {
        !text.isEmpty && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || others.contains($0)) }
    }

    private static func trimmed(_ text: Substring) -> String {
        text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
}
