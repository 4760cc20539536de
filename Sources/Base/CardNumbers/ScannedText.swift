/// A text with its groups of digits. Positions count Unicode scalars.
struct ScannedText {
    /// Consecutive digits, in any script.
    struct Group {
        var range: Range<Int>
        var count: Int
    }

    static let bullet: Unicode.Scalar = "•"
    /// The characters that can separate the groups of one number, besides spaces.
    static let marks = "-.,/_|*:;>·、，．".unicodeScalars
    /// How far the search for related words reaches.
    static let reach = 80

    let scalars: [Unicode.Scalar]
    /// Without the last four digits of cards that are masked already.
    private(set) var groups: [Group] = []

    init(_ scalars: [Unicode.Scalar]) {
        self.scalars = scalars
        var isOpen = false
        for (index, scalar) in scalars.enumerated() where !scalar.isInvisible {
            if scalar.digit == nil {
                isOpen = false
            } else if isOpen, let last = groups.popLast() {
                groups.append(Group(range: last.range.lowerBound..<index + 1, count: last.count + 1))
            } else {
                groups.append(Group(range: index..<index + 1, count: 1))
                isOpen = true
            }
        }
        groups.removeAll { $0.count == 4 && scalars[..<$0.range.lowerBound].suffix(5).elementsEqual(Self.marker) }
    }

    private static let marker = Array(CardMask.numberPrefix.unicodeScalars)

    subscript(index: Int) -> Unicode.Scalar? { scalars.indices.contains(index) ? scalars[index] : nil }

    func digits(of group: Group) -> [UInt8] { scalars[group.range].compactMap(\.digit) }

    func digits(of window: ClosedRange<Int>) -> [UInt8] { scalars[range(of: window)].compactMap(\.digit) }

    /// Returns the number of digits in these groups.
    func length(of window: ClosedRange<Int>) -> Int { groups[window].reduce(0) { $0 + $1.count } }

    func range(of window: ClosedRange<Int>) -> Range<Int> {
        groups[window.lowerBound].range.lowerBound..<groups[window.upperBound].range.upperBound
    }

    /// Returns the places where adjacent groups have exactly these digits.
    func ranges(of number: [UInt8]) -> [Range<Int>] {
        groups.indices.compactMap { first in
            var last = first
            while length(of: first...last) < number.count, separator(after: last) != nil { last += 1 }
            let isMatch = length(of: first...last) == number.count && digits(of: first...last) == number
            return isMatch ? range(of: first...last) : nil
        }
    }

    /// The lengths of the rows of bullets.
    var bulletRuns: [Int] { scalars.split { $0 != Self.bullet }.map(\.count) }

    /// Returns the mark between a group and the next one, a space or a line feed. Nil if they are further apart.
    func separator(after index: Int) -> Unicode.Scalar? {
        guard index >= 0, index + 1 < groups.count else { return nil }
        // The usual cases need none of Unicode's tables.
        let start = groups[index].range.upperBound
        if scalars[start].isASCIILetter { return nil }
        if scalars[start] == " ", groups[index + 1].range.lowerBound == start + 1 { return " " }
        let gap = scalars[start..<groups[index + 1].range.lowerBound]
        guard gap.count <= 8 else { return nil }
        let marks = gap.filter { !$0.isInvisible && !$0.properties.isWhitespace }.map { $0.isDash ? "-" : $0 }
        guard marks.count <= 2, marks.allSatisfy(Self.marks.contains) else { return nil }
        return gap.contains("\n") ? "\n" : marks.first ?? " "
    }

    /// Returns the words before a position, nearest first, back to the previous number. `CVV2` counts as a word.
    func words(before position: Int) -> [String] {
        var start = position
        while start > max(0, position - Self.reach), !isNumber(at: start - 1) { start -= 1 }
        return words(in: start..<position).reversed()
    }

    /// Returns the words after a position, and whether a number follows them.
    func words(after position: Int) -> (words: [String], endsAtNumber: Bool) {
        var end = position
        while end < min(scalars.count, position + Self.reach), !isNumber(at: end) { end += 1 }
        return (words(in: position..<end), isNumber(at: end))
    }

    /// A change between Latin and another script also ends a word, because some scripts have no spaces.
    func words(in range: Range<Int>) -> [String] {
        var words: [String] = []
        var previous: Unicode.Scalar?
        for scalar in scalars[range.clamped(to: scalars.indices)] {
            guard scalar.properties.isAlphabetic else {
                previous = nil
                continue
            }
            if previous?.isLatinLetter != scalar.isLatinLetter { words.append("") }
            words[words.count - 1].unicodeScalars.append(scalar)
            previous = scalar
        }
        return words.map { $0.lowercased() }
    }

    /// Returns the word that names the number at this position.
    func label(before position: Int) -> String? { words(before: position).first { !Vocabulary.fillers.contains($0) } }

    func mentionsPayment(near range: Range<Int>) -> Bool {
        words(in: range.lowerBound - Self.reach..<range.upperBound + Self.reach)
            .contains(where: Vocabulary.payment.contains)
    }

    private func isNumber(at index: Int) -> Bool {
        guard let scalar = self[index] else { return false }
        let isVersion = scalar == "2" && self[index - 1]?.isLatinLetter == true && self[index + 1]?.digit == nil
        return scalar == Self.bullet || (scalar.digit != nil && !isVersion)
    }
}

extension Unicode.Scalar {
    var digit: UInt8? {
        // The first digits after ASCII are the Arabic-Indic ones.
        guard value >= 0x660 else { return (48...57).contains(value) ? UInt8(value - 48) : nil }
        return properties.numericType == .decimal ? properties.numericValue.map { UInt8($0) } : nil
    }

    var isASCIILetter: Bool { value | 32 >= 97 && value | 32 <= 122 }
    var isLatinLetter: Bool { value < 0x250 && properties.isAlphabetic }
    var isDash: Bool { properties.isDash || self == "ー" }
    /// Such as a zero-width space, a direction mark, or the parts of a keycap emoji.
    var isInvisible: Bool { !isASCII && (properties.isDefaultIgnorableCodePoint || self == "\u{20E3}") }
}
