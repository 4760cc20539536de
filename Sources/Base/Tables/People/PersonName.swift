/// A person's name as people and their programs write it: in either order, with titles and any kind of space.
public struct PersonName: Sendable {
    /// Longer texts are left as they are, apart from their spaces.
    private static let wordLimit = 16

    /// The name with the surname last.
    public let full: String
    /// Nil if the text has none, as “Dr. Berg”, “A. Berg”, a company and an address do not.
    public let first: String?

    public init(_ text: String) {
        let written = Self.words(of: text[...])
        guard written.count <= Self.wordLimit, !text.contains("@") else {
            full = written.joined(separator: " ")
            first = nil
            return
        }
        // A remark follows the name, as in “Berg, Anna (Sales)”.
        let name = text.prefix { !"([|".contains($0) }.filter { $0 != "\"" }
        var parts = name.split { $0 == "," || $0 == "，" }.map(Self.words).filter { !$0.isEmpty }
        let suffixes = parts.dropFirst().filter { $0.allSatisfy { Self.suffixes.contains(Self.key($0)) } }
        parts.removeAll(where: suffixes.contains)
        if parts.count == 2, Self.isSurname(parts[0], before: parts[1]) {
            let usual = (parts[1] + parts[0]).joined(separator: " ")
            full = ([usual] + suffixes.map { $0.joined(separator: " ") }).joined(separator: ", ")
            first = Self.firstName(in: parts[1] + parts[0])
        } else {
            full = written.joined(separator: " ")
            first = Self.firstName(in: Self.surnameLast(parts.first ?? []))
        }
    }

    private static func words(of text: Substring) -> [String] {
        text.split(whereSeparator: \.isWhitespace).map(String.init)
    }

    private static func key(_ word: String) -> String { word.lowercased().filter { $0 != "." } }
    private static func isBusiness(_ words: [String]) -> Bool { words.contains { businessWords.contains(key($0)) } }

    private static func isSurname(_ words: [String], before others: [String]) -> Bool {
        let own = words.count { !particles.contains(key($0)) && !titles.contains(key($0)) }
        return own <= 2 && !isBusiness(words + others) && !(words + others).joined().contains(where: \.isNumber)
    }

    /// Without a comma, the surname comes first in East Asian scripts, and if it alone is in capitals.
    private static func surnameLast(_ words: [String]) -> [String] {
        guard words.count == 2 else { return words }
        let isEastAsian = words.joined().unicodeScalars.allSatisfy { (0x3005...0xD7AF).contains($0.value) }
        let isMarked = words[0].count(where: \.isUppercase) > 2 && !words[0].contains(where: \.isLowercase)
        return isEastAsian || (isMarked && words[1].contains(where: \.isLowercase)) ? words.reversed() : words
    }

    private static func firstName(in words: [String]) -> String? {
        let rest = words.drop { word in
            let isInitial = word.hasSuffix(".") && word.split(separator: ".").allSatisfy { $0.count <= 2 }
            return isInitial || titles.contains(key(word)) || (word.count == 1 && word.contains(where: \.isCased))
        }
        guard let first = rest.first, !isBusiness(words) else { return nil }
        let isShortened = rest.count < words.count
        return isShortened && (rest.count == 1 || particles.contains(key(first))) ? nil : first
    }

    /// A column “Name” is the whole name if it contains the other part. Beside a first name alone it is otherwise the
    /// last name, and beside a last name alone the first.
    public static func full(name: String?, first: String?, last: String?) -> String? {
        let (name, first, last) = (PersonName(part(name)).full, part(first), part(last))
        let (words, others) = (Heading.words(name), Heading.words(first + " " + last))
        let hasBoth = !first.isEmpty && !last.isEmpty
        let parts: [String]
        if name.isEmpty || (hasBoth && (name == first || name == last)) {
            parts = [first, last]
        } else if hasBoth || others.allSatisfy(words.contains) {
            parts = [name]
        } else {
            parts = [first, name, last]
        }
        let full = parts.flatMap { $0.split(whereSeparator: \.isWhitespace) }.joined(separator: " ")
        return full.isEmpty ? nil : full
    }

    /// Drops `-`, `n/a` and a database's `NULL`. Na, Nan and Null are names.
    private static func part(_ text: String?) -> String {
        guard let text, text != "NULL" else { return "" }
        return TableCell(text).isPlaceholder && !text.allSatisfy(\.isLetter) ? "" : text
    }
}
