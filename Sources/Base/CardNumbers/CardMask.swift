/// Masks payment card numbers, except for their last four digits, and the security codes beside them.
///
/// A masked text is never longer than the original, and masking it again changes nothing.
package struct CardMask: Sendable {
    /// A part of a text that must be hidden. Positions count Unicode scalars.
    package struct Finding: Sendable, Equatable {
        package let range: Range<Int>
        package let replacement: String
    }

    /// What is known about a card outside the text.
    package enum Neighbour: Sendable, Comparable {
        case nothing
        /// A card or another secret is near, so codes that a word names are masked.
        case nearby
        /// A card directly precedes the text, so bare codes are masked too.
        case card

        /// The number of earlier messages that matter.
        package static let messageLimit = 3

        /// - Parameter earlier: the sender's previous messages, newest first, masked or not.
        package init(after earlier: some Sequence<String>) {
            self = .nothing
            var isAdjacent = true
            for message in earlier.prefix(Self.messageLimit) {
                let text = ScannedText(Array(message.unicodeScalars))
                if CardMask.hasMaskedCard(text) || !NumberFinder(text: text).cards.isEmpty {
                    self = isAdjacent ? .card : .nearby
                    return
                }
                if CardMask.hasHiddenNumber(text) { self = .nearby }
                isAdjacent = isAdjacent && SecurityCodeFinder(text: text).isCardDetails
            }
        }
    }

    static let numberPrefix = "•••• "
    private static let hiddenCode = "•••"

    /// A mask that is not enabled returns everything unchanged.
    package let isEnabled: Bool

    package init(isEnabled: Bool = true) { self.isEnabled = isEnabled }

    package func text(_ text: String, beside neighbour: Neighbour = .nothing) -> String {
        let findings = findings(in: text, beside: neighbour)
        return findings.isEmpty ? text : Self.replacing(findings, in: Array(text.unicodeScalars))
    }

    /// Whether the text has a card number, masked or not.
    package func hasCard(_ text: String) -> Bool {
        isEnabled && text.unicodeScalars.contains { $0.digit != nil || $0 == ScannedText.bullet }
            && Neighbour(after: [text]) == .card
    }

    /// Whether a card in an earlier message would change the result. Few texts need those messages to be read.
    package func dependsOnEarlier(_ text: String) -> Bool { findings(in: text, beside: .card) != findings(in: text) }

    /// Returns the parts to hide, in order and without overlaps.
    package func findings(in text: String, beside neighbour: Neighbour = .nothing) -> [Finding] {
        guard isEnabled, text.unicodeScalars.count(where: { $0.digit != nil }) >= 3 else { return [] }
        return findings(in: ScannedText(Array(text.unicodeScalars)), beside: neighbour)
    }

    func findings(in text: ScannedText, beside neighbour: Neighbour) -> [Finding] {
        let cards = NumberFinder(text: text).cards
        guard !cards.isEmpty || neighbour > .nothing || Self.hasHiddenNumber(text) else { return [] }
        let finder = SecurityCodeFinder(text: text)
        var codes = finder.named
        if neighbour == .card, finder.isCardDetails { codes += finder.bare(from: 0, after: 0, lengths: 3...4) }
        var numbers: [Finding] = []
        for card in cards {
            codes += finder.bare(
                from: card.groups.upperBound + 1, after: card.range.upperBound, lengths: 3...card.issuer.codeLength)
            guard let last = numbers.last, last.range.overlaps(card.range) else {
                numbers.append(Finding(range: card.range, replacement: Self.numberPrefix + card.lastFour))
                continue
            }
            // Either reading can be the card, so both are hidden. The end of a later one could be a code.
            let isLonger = last.range.lowerBound == card.range.lowerBound
            numbers[numbers.count - 1] = Finding(
                range: last.range.lowerBound..<max(last.range.upperBound, card.range.upperBound),
                replacement: isLonger ? last.replacement : Self.numberPrefix + "••••")
        }
        return Self.merged(numbers, codes)
    }

    private static func merged(_ numbers: [Finding], _ codes: [Range<Int>]) -> [Finding] {
        var result: [Finding] = []
        var numbers = numbers[...]
        for code in codes.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            while let number = numbers.first, number.range.lowerBound < code.upperBound {
                result.append(numbers.removeFirst())
            }
            if result.last?.range.overlaps(code) != true {
                result.append(Finding(range: code, replacement: hiddenCode))
            }
        }
        return result + numbers
    }

    static func replacing(_ findings: [Finding], in scalars: [Unicode.Scalar]) -> String {
        var result = String.UnicodeScalarView()
        var position = 0
        for finding in findings {
            result += scalars[position..<finding.range.lowerBound]
            result += finding.replacement.unicodeScalars
            position = finding.range.upperBound
        }
        result += scalars[position...]
        return String(result)
    }

    /// Also true for the placeholder of a flow's concealed answer.
    private static func hasHiddenNumber(_ text: ScannedText) -> Bool {
        text.scalars.indices.contains { text.scalars[$0...].starts(with: numberPrefix.unicodeScalars.prefix(4)) }
    }

    static func hasMaskedCard(_ text: ScannedText) -> Bool {
        text.scalars.indices.contains {
            text.scalars[$0...].starts(with: numberPrefix.unicodeScalars) && text[$0 - 1] != ScannedText.bullet
        }
    }
}
