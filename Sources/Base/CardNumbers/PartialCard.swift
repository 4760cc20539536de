/// The start of a card number that may continue in another message, reduced to what the check of the whole needs.
struct PartialCard: Sendable, Equatable, Codable {
    /// A piece of this many digits is hardly anything but a card, wherever it breaks off.
    private static let evidentLength = 14

    private let issuer: CardIssuer
    private(set) var length = 0
    /// The Luhn sums modulo 10, for a whole number of even and of odd length.
    private var sums = [0, 0]
    /// The numbers of digits after which a separator, or the end of a message, has come.
    private var separators: [Int] = []
    private var messageEnds: [Int] = []
    /// Whether a word beside a piece is about payment.
    private var isNamed = false
    /// Oldest first, and never empty.
    var pieces: [CardTrail.Piece] = []

    /// Returns nil unless the groups start like a card.
    init?(_ window: ClosedRange<Int>, in text: ScannedText) {
        let digits = text.digits(of: window)
        guard (4..<CardIssuer.lengths.upperBound).contains(digits.count), let issuer = CardIssuer(start: digits)
        else { return nil }
        self.issuer = issuer
        append(window, in: text)
    }

    /// Returns nil if it becomes too long for a card.
    func continued(by window: ClosedRange<Int>, in text: ScannedText) -> PartialCard? {
        guard length + text.length(of: window) <= CardIssuer.lengths.upperBound else { return nil }
        var number = self
        number.messageEnds.append(length)
        number.append(window, in: text)
        return number
    }

    /// One in ten pairs of unrelated numbers has a check digit, so the layout or a word must also suggest a card.
    /// If both do, a digit may be mistyped.
    var isComplete: Bool {
        guard issuer.issues(length: length) else { return false }
        func areAsPrinted(_ breaks: [Int]) -> Bool {
            breaks.allSatisfy { $0 % 4 == 0 } || ((14...15).contains(length) && Set(breaks).isSubset(of: [4, 10]))
        }
        // A phone number with its country's code, and then a choice from a menu.
        if length < Self.evidentLength, length - (messageEnds.last ?? 0) < 3, !isNamed { return false }
        let ends = messageEnds.filter { $0 < Self.evidentLength }
        let isPrinted = areAsPrinted(separators + ends) || (separators.count > 1 && areAsPrinted(separators))
        return sums[length % 2] == 0 ? isNamed || isPrinted : isNamed && isPrinted && (15...16).contains(length)
    }

    /// Whether this many further digits would give it the length of a card.
    func lacks(digits count: Int) -> Bool { issuer.issues(length: length + count) }

    private mutating func append(_ window: ClosedRange<Int>, in text: ScannedText) {
        for index in window {
            if index > window.lowerBound { separators.append(length) }
            for digit in text.digits(of: text.groups[index]) {
                for parity in sums.indices {
                    sums[parity] = (sums[parity] + CardIssuer.luhnTerm(digit, isDoubled: length % 2 == parity)) % 10
                }
                length += 1
            }
        }
        isNamed = isNamed || text.mentionsPayment(near: text.range(of: window))
        pieces.append(CardTrail.Piece(range: text.range(of: window)))
    }
}
