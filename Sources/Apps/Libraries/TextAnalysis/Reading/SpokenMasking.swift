/// Masks one speaker's utterances. A card number is often spoken in groups, none of which ``Masking`` would recognize.
package struct SpokenMasking: Sendable {
    /// The most digits of a number that stays readable, such as an order's.
    private static let longestNumber = 6

    private var endedWithDigit = false

    package init() {}

    /// Besides long numbers, this masks a number that continues one of the previous utterance.
    package mutating func masked(_ text: String) -> String {
        let continues = endedWithDigit
        let masked = Masking.masked(text)
        if let last = text.last(where: { $0.isLetter || $0.isNumber }) { endedWithDigit = last.isNumber }
        return masked.replacing(/[0-9](?:[ ,.-]{0,2}[0-9])*/) { match in
            let isFirst = !masked[..<match.range.lowerBound].contains(where: \.isLetter)
            let isHidden = match.output.count(where: \.isNumber) > Self.longestNumber || (continues && isFirst)
            return isHidden ? Masking.placeholder : String(match.output)
        }
    }
}
