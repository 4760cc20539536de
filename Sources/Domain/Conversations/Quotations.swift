/// Finds the passages of later messages that quote a message which is about to be redacted.
///
/// Only letters and digits are compared, because mail programs wrap and mark what they quote.
public struct Quotations {
    /// A shorter text is too common to count as repeated.
    private static let shortestRepetition = 12
    /// More passages in one message are joined into one.
    private static let passageLimit = 5
    /// Bounds the comparisons for one message. Further marked lines count as quotations.
    private static let lineLimit = 500

    private let original: [UInt32]

    public init(of text: String) { original = text.unicodeScalars.compactMap(Self.comparable) }

    /// Returns the spans of the lines that start with `>` and are part of the text, and of repetitions of all of it.
    public func spans(in message: PostedMessage) -> [Redaction.Part] {
        guard !original.isEmpty else { return [] }
        let scalars = Array(message.content.text.unicodeScalars)
        let positions = scalars.indices.filter { Self.comparable(scalars[$0]) != nil }
        let letters = scalars.compactMap(Self.comparable)
        var found = original.count < Self.shortestRepetition ? [] : letters.ranges(of: original)
        var start = 0
        var markedLines = 0
        for line in scalars.split(separator: "\n") {
            let range = start..<start + line.count { Self.comparable($0) != nil }
            start = range.upperBound
            guard line.first(where: { $0 != " " }) == ">", !range.isEmpty else { continue }
            markedLines += 1
            if markedLines > Self.lineLimit || original.firstRange(of: letters[range]) != nil { found.append(range) }
        }
        return Self.joined(found).map { range in
            let first = positions[range.lowerBound]
            let length = positions[range.upperBound - 1] + 1 - first
            return .span(message.number, start: UInt32(first), length: UInt32(length))
        }
    }

    private static func joined(_ ranges: [Range<Int>]) -> [Range<Int>] {
        var passages: [Range<Int>] = []
        for range in ranges.sorted(by: { $0.lowerBound < $1.lowerBound }) {
            if let last = passages.last, range.lowerBound <= last.upperBound || passages.count == passageLimit {
                passages[passages.count - 1] = last.lowerBound..<max(last.upperBound, range.upperBound)
            } else {
                passages.append(range)
            }
        }
        return passages
    }

    private static func comparable(_ scalar: Unicode.Scalar) -> UInt32? {
        scalar.properties.isAlphabetic || scalar.properties.numericType != nil ? scalar.value : nil
    }
}
