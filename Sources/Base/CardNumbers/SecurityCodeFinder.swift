/// Finds the security codes in a text that has a card number, or is adjacent to one.
struct SecurityCodeFinder {
    let text: ScannedText
    private var groups: [ScannedText.Group] { text.groups }

    /// The codes that a word names, as in "CVV 123", "cvc: 1 2 3" and "123 on the back".
    var named: [Range<Int>] {
        groups.indices.compactMap { index in
            var last = index
            while groups[index].count == 1, last - index < 4, isSpaced(after: last), groups[last + 1].count == 1 {
                last += 1
            }
            let range = groups[index].range.lowerBound..<groups[last].range.upperBound
            guard (3...4).contains(groups[index].count + last - index), !isAmount(range) else { return nil }
            if namesCode(text.words(before: range.lowerBound)) { return range }
            let after = text.words(after: range.upperBound)
            let name = after.words.first { !Vocabulary.fillers.contains($0) }
            return !after.endsAtNumber && !isYear(index) && name.map(Vocabulary.codeNames.contains) == true
                ? range : nil
        }
    }

    /// Returns the bare codes that follow a card directly, or follow its expiry date.
    /// - Parameters:
    ///   - first: the first group after the card.
    ///   - position: the card's end.
    func bare(from first: Int, after position: Int, lengths: ClosedRange<Int>) -> [Range<Int>] {
        var found: [Range<Int>] = []
        var end = position
        var isAdjacent = true
        for index in groups.indices[first...] {
            let group = groups[index]
            guard group.range.lowerBound - position <= ScannedText.reach, group.count <= 4 else { break }
            let words = text.words(in: end..<group.range.lowerBound)
            if !words.allSatisfy(Self.isIncidental) { isAdjacent = false }
            end = group.range.upperBound
            if isYear(index) {
                isAdjacent = true
            } else if isAdjacent, lengths.contains(group.count), !isAmount(group.range), !startsPhoneNumber(index) {
                found.append(group.range)
            } else if group.count == 3 {
                break
            }
        }
        return found
    }

    /// Whether the text has only short numbers and incidental words, or an expiry date.
    var isCardDetails: Bool {
        guard text.scalars.count <= ScannedText.reach, groups.allSatisfy({ $0.count <= 4 }) else { return false }
        return groups.indices.contains(where: isYear)
            || (!groups.isEmpty || text.scalars.contains(ScannedText.bullet))
                && text.words(in: text.scalars.indices).allSatisfy(Self.isIncidental)
    }

    private static func isIncidental(_ word: String) -> Bool {
        Vocabulary.fillers.contains(word) || Vocabulary.expiry.contains(word) || Vocabulary.courtesy.contains(word)
    }

    /// - Parameter words: nearest first.
    private func namesCode(_ words: [String]) -> Bool {
        let words = words.drop { Vocabulary.fillers.contains($0) }
        guard let name = words.first else { return false }
        // "The code on my card is"
        if name == "card" {
            return words.dropFirst().first.map(Vocabulary.fillers.contains) == true
                && namesCode(Array(words.dropFirst()))
        }
        if Vocabulary.codes.contains(name) {
            return words.dropFirst().first.map(Vocabulary.otherCodes.contains) != true
        }
        return Vocabulary.codeNames.contains(name)
    }

    private func isSpaced(after index: Int) -> Bool {
        text.separator(after: index).map(" -,".unicodeScalars.contains) ?? false
    }

    /// Whether the group ends a date such as 12/28 or 3-2029.
    private func isYear(_ index: Int) -> Bool {
        guard text.separator(after: index - 1).map("/-.|".unicodeScalars.contains) == true, groups[index - 1].count <= 2
        else { return false }
        let month = text.digits(of: groups[index - 1]).reduce(0) { $0 * 10 + Int($1) }
        let isLong = groups[index].count == 4 && text.digits(of: groups[index]).starts(with: [2, 0])
        return (1...12).contains(month) && (groups[index].count == 2 || isLong)
    }

    func isAmount(_ range: Range<Int>) -> Bool {
        let around = [range.lowerBound - 1, range.upperBound, range.upperBound + 1].compactMap { text[$0] }
        let hasCents =
            text[range.upperBound] == "." && text[range.upperBound + 2]?.digit != nil
            && text[range.upperBound + 1]?.digit != nil && text[range.upperBound + 3]?.digit == nil
        let unit = text.words(after: range.upperBound).words.first
        return hasCents || unit.map(Vocabulary.amounts.contains) == true
            || around.contains { $0.properties.generalCategory == .currencySymbol }
    }

    private func startsPhoneNumber(_ index: Int) -> Bool {
        groups[index].count == 3 && isSpaced(after: index) && groups[index + 1].count == 3
            && isSpaced(after: index + 1) && groups[index + 2].count == 4
    }
}
