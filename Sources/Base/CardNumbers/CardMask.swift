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
    }

    static let numberPrefix = "•••• "
    private static let hiddenCode = "•••"
    private static let knownLimit = 8

    /// A mask that is not enabled returns everything unchanged.
    package let isEnabled: Bool
    /// Further numbers to hide, wherever they are.
    private var known: [(digits: [UInt8], replacement: String)] = []

    package init(isEnabled: Bool = true) { self.isEnabled = isEnabled }

    package func text(_ text: String, beside neighbour: Neighbour = .nothing) -> String {
        masking(text) { findings(in: $0, beside: neighbour) }
    }

    /// Masks a sender's next message. A piece that completes a number is hidden whole, with its last four digits.
    package func text(_ text: String, after trail: CardTrail) -> String {
        masking(text, leastDigits: 1) { findings(in: $0, after: trail) }
    }

    package func fileName(_ name: String) -> String {
        masking(name) { findings(in: $0, cards: NumberFinder(text: $0, isFileName: true).cards, beside: .nothing) }
    }

    /// Returns a mask that also hides what the earlier messages make secret in this one, in any text that repeats it.
    package func knowing(_ message: String, after trail: CardTrail) -> CardMask {
        let scalars = Array(message.unicodeScalars)
        let own = findings(in: message)
        var mask = self
        mask.known = findings(in: message, after: trail).prefix(Self.knownLimit).filter { !own.contains($0) }.map {
            (scalars[$0.range].compactMap(\.digit), $0.replacement)
        }
        return mask
    }

    /// Whether the text has a card number, masked or not.
    package func hasCard(_ text: String) -> Bool {
        isEnabled && text.unicodeScalars.contains { $0.digit != nil || $0 == ScannedText.bullet }
            && CardTrail(after: [text]).neighbour == .card
    }

    /// Whether earlier messages could change the result. Few texts need those messages to be read.
    package func dependsOnEarlier(_ text: String) -> Bool {
        guard let text = scanned(text, leastDigits: 1) else { return false }
        return !PieceFinder(text: text).ends.isEmpty
            || findings(in: text, beside: .card) != findings(in: text, beside: .nothing)
    }

    /// Returns the parts to hide, in order and without overlaps.
    package func findings(in text: String, beside neighbour: Neighbour = .nothing) -> [Finding] {
        scanned(text).map { findings(in: $0, beside: neighbour) } ?? []
    }

    package func findings(in text: String, after trail: CardTrail) -> [Finding] {
        scanned(text, leastDigits: 1).map { findings(in: $0, after: trail) } ?? []
    }

    /// Returns the text without anything that masking or the redaction of a number could change.
    package static func wording(of text: String) -> String {
        let kept = text.unicodeScalars.filter {
            $0.digit == nil && $0 != ScannedText.bullet && !$0.isInvisible && !$0.properties.isWhitespace
                && !$0.isDash && !ScannedText.marks.contains($0)
        }
        return String(kept)
    }

    /// Returns nil if there can be nothing to hide.
    /// - Parameter leastDigits: by default those of a code.
    private func scanned(_ text: String, leastDigits: Int = 3) -> ScannedText? {
        guard isEnabled, text.unicodeScalars.count(where: { $0.digit != nil }) >= leastDigits else { return nil }
        return ScannedText(Array(text.unicodeScalars))
    }

    private func masking(_ text: String, leastDigits: Int = 3, by find: (ScannedText) -> [Finding]) -> String {
        guard let scanned = scanned(text, leastDigits: leastDigits) else { return text }
        let findings = find(scanned)
        return findings.isEmpty ? text : Self.replacing(findings, in: scanned.scalars)
    }

    private func findings(in text: ScannedText, after trail: CardTrail) -> [Finding] {
        let cards = NumberFinder(text: text).cards
        guard let rest = trail.completion(in: text), cards.allSatisfy({ !$0.groups.overlaps(rest.groups) }) else {
            return findings(in: text, cards: cards, beside: trail.neighbour)
        }
        let range = text.range(of: rest.groups)
        let hidden = [Self.numberPrefix + "••••", "••••", "•••", "••"].first { $0.count <= range.count } ?? "•"
        let codes = SecurityCodeFinder(text: text)
            .bare(from: rest.groups.upperBound + 1, after: range.upperBound, lengths: 3...4)
        let others = findings(in: text, cards: cards, beside: .nearby).filter { !$0.range.overlaps(range) }
        return Self.merged([Finding(range: range, replacement: hidden)] + others, Self.hiding(codes))
    }

    func findings(in text: ScannedText, beside neighbour: Neighbour) -> [Finding] {
        let found = findings(in: text, cards: NumberFinder(text: text).cards, beside: neighbour)
        let repeated = known.flatMap { secret in
            text.ranges(of: secret.digits).filter { $0.count >= secret.replacement.count }.map {
                Finding(range: $0, replacement: secret.replacement)
            }
        }
        return Self.merged(found, repeated)
    }

    private func findings(in text: ScannedText, cards: [NumberFinder.Card], beside neighbour: Neighbour) -> [Finding] {
        guard !cards.isEmpty || neighbour > .nothing || Self.hasHiddenNumber(text) else { return [] }
        let finder = SecurityCodeFinder(text: text)
        var codes = finder.named
        if neighbour == .card, finder.isCardDetails { codes += finder.bare(from: 0, after: 0, lengths: 3...4) }
        var numbers: [Finding] = []
        for card in cards {
            if let data = MagneticStripe(text: text).data(after: card.range) { codes.append(data) }
            codes += finder.bare(
                from: card.groups.upperBound + 1, after: card.range.upperBound, lengths: 3...card.codeLength)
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
        return Self.merged(numbers, Self.hiding(codes))
    }

    private static func hiding(_ codes: [Range<Int>]) -> [Finding] {
        codes.map { Finding(range: $0, replacement: hiddenCode) }
    }

    /// Adds the further findings that overlap no others.
    private static func merged(_ findings: [Finding], _ further: [Finding]) -> [Finding] {
        var result: [Finding] = []
        var findings = findings[...]
        for next in further.sorted(by: { $0.range.lowerBound < $1.range.lowerBound }) {
            while let finding = findings.first, finding.range.lowerBound < next.range.upperBound {
                result.append(findings.removeFirst())
            }
            if result.last?.range.overlaps(next.range) != true { result.append(next) }
        }
        return result + findings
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
    static func hasHiddenNumber(_ text: ScannedText) -> Bool { text.bulletRuns.contains { $0 >= 4 } }

    /// Also true for a hidden or redacted piece of a number. Six bullets are a flow's placeholder.
    static func hasMaskedCard(_ text: ScannedText) -> Bool { text.bulletRuns.contains { $0 == 4 || $0 > 6 } }
}
