/// Finds the groups of digits in a message that could be a piece of a card number, whose rest is in other messages.
struct PieceFinder {
    /// The most numbers of one message that are inspected.
    private static let runLimit = 8
    /// An expiry date and a code can follow the last piece.
    private static let detailLimit = 3

    let text: ScannedText
    private var groups: [ScannedText.Group] { text.groups }

    /// The numbers that could be a first piece.
    var starts: [ClosedRange<Int>] {
        var runs: [ClosedRange<Int>] = []
        var first = 0
        while first < groups.count, runs.count < Self.runLimit {
            let run = run(from: first)
            runs.append(run)
            first = run.upperBound + 1
        }
        return runs.filter { standsAlone($0) && !isNamedOtherwise($0) }
    }

    /// The number with which the message begins, apart from words such as "and the rest is".
    var continuation: ClosedRange<Int>? {
        guard let first = groups.first, isLeadIn(upTo: first.range.lowerBound) else { return nil }
        let run = run(from: 0)
        return standsAlone(run) ? run : nil
    }

    /// The readings of ``continuation`` as a last piece, longest first.
    var ends: [ClosedRange<Int>] {
        guard let run = continuation else { return [] }
        return run.suffix(Self.detailLimit + 1).reversed().map { 0...$0 }.filter { window in
            (1...CardIssuer.lengths.upperBound - 4).contains(text.length(of: window))
                && groups[window.upperBound + 1..<run.upperBound + 1].allSatisfy { $0.count <= 4 }
        }
    }

    /// The number of bullets with which the message begins, unless the last four digits of a card follow them.
    var leadingBullets: Int? {
        guard let start = text.scalars.firstIndex(of: ScannedText.bullet), isLeadIn(upTo: start) else { return nil }
        let count = text.scalars[start...].prefix { $0 == ScannedText.bullet }.count
        return (1...4).allSatisfy { text[start + count + $0]?.digit != nil } ? nil : count
    }

    /// Whether the message ends like "My order numbers are" or "Phone:".
    var announcesOtherNumbers: Bool {
        let words = text.words(before: text.scalars.count)
        let isOpen =
            text.scalars.last { !$0.properties.isWhitespace } == ":"
            || words.first.map(Vocabulary.fillers.contains) == true
        return isOpen && text.label(before: text.scalars.count).map(Self.namesOtherNumber) == true
    }

    var hasOnlyNumbers: Bool {
        text.scalars.count <= ScannedText.reach && !groups.isEmpty
            && text.words(in: text.scalars.indices).allSatisfy(Vocabulary.fillers.contains)
    }

    private func run(from first: Int) -> ClosedRange<Int> {
        var last = first
        while let separator = text.separator(after: last),
            separator != "\n" || (groups[last].count == 4 && groups[last + 1].count == 4)
        {
            last += 1
        }
        return first...last
    }

    private func isLeadIn(upTo position: Int) -> Bool {
        position <= ScannedText.reach
            && !text.scalars[..<position].contains { $0.digit != nil || $0 == ScannedText.bullet }
            && text.words(in: 0..<position).allSatisfy { word in
                [Vocabulary.fillers, Vocabulary.courtesy, Vocabulary.continuing].contains { $0.contains(word) }
            }
    }

    /// False for an amount, an international phone number, and a part of a code or an address.
    private func standsAlone(_ run: ClosedRange<Int>) -> Bool {
        let range = text.range(of: run)
        let finder = NumberFinder(text: text)
        return !"+＋#".unicodeScalars.contains { $0 == text[range.lowerBound - 1] } && !finder.isInCode(range)
            && !finder.isInAddress(range) && !SecurityCodeFinder(text: text).isAmount(range)
    }

    /// The nearest word that names a kind of number decides.
    private func isNamedOtherwise(_ run: ClosedRange<Int>) -> Bool {
        let words = text.words(before: groups[run.lowerBound].range.lowerBound)
        let name = words.filter { !Vocabulary.fillers.contains($0) }.prefix(3).first {
            Vocabulary.payment.contains($0) || Self.namesOtherNumber($0)
        }
        return name.map(Self.namesOtherNumber) ?? false
    }

    private static func namesOtherNumber(_ word: String) -> Bool {
        [word, word.hasSuffix("s") ? String(word.dropLast()) : word].contains {
            Vocabulary.otherNumbers.contains($0) || Vocabulary.shortNumbers.contains($0)
        }
    }
}
