/// Recognizes the tracks that a card reader types like a keyboard: `%Bnumber^name^data?` and `;number=data?`.
///
/// The data begins with the expiry date and the service code, and holds the stripe's own security code.
struct MagneticStripe {
    /// A whole track has at most 79 characters.
    private static let trackLimit = 79
    /// The digits of the expiry date and the service code.
    private static let shortestData = 7

    let text: ScannedText

    /// Returns the data of the track whose number is at this position, or nil if the number is in no track.
    func data(after number: Range<Int>) -> Range<Int>? {
        let rest = text.scalars[number.upperBound...].prefix(Self.trackLimit).prefix { $0 != "\n" }
        let separator: Int? =
            switch rest.first {
            case "=": rest.startIndex
            case "^": rest.dropFirst().firstIndex(of: "^")
            default: nil
            }
        guard let separator else { return nil }
        let data = rest[(separator + 1)...]
        let digits = data.prefix { $0.digit != nil }
        guard digits.count >= Self.shortestData else { return nil }
        return data.startIndex..<(data.firstIndex(of: "?") ?? digits.endIndex)
    }
}
