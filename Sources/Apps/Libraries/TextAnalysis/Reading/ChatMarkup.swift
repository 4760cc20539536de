/// How a channel gets the Markdown subset of chat messages. `chatMarkup.ts` has the same rules for the screens.
///
/// Lists, `*stars*` and `_underscores_` read well as plain text, so they stay on every channel.
package enum ChatMarkup: Sendable {
    case unchanged
    case plain
    case whatsApp
    /// Also without stars and underscores, for summaries.
    case bare

    private typealias Text = ArraySlice<Unicode.Scalar>

    /// The longest styled span or link. It keeps the time linear in the message's length.
    private static let spanLimit = 1_000
    private static let markers = ["**", "~~", "`", "*", "_"]
    private static let openers = Set("([{\"'“‘„«¿¡、。，：（「".unicodeScalars)
    private static let closers = Set(")]}\"'”’“».,;:!?…、。，：！？）」".unicodeScalars)
    private static let addressEnds = Set("、。，：；！？（）「」『』【】《》".unicodeScalars)

    /// Returns the text in this channel's notation. It is never longer than the original.
    package func rewrite(_ text: String) -> String {
        guard self != .unchanged else { return text }
        return Array(text.unicodeScalars).split(separator: "\n", omittingEmptySubsequences: false)
            .map { rewrite($0, inside: []) }.joined(separator: "\n")
    }

    private func replacement(of marker: String) -> String {
        switch (marker, self) {
        case ("**", .whatsApp): "*"
        case ("**", _), ("`", .plain), ("`", .bare), ("*", .bare), ("_", .bare): ""
        // Without any marker, a crossed-out price would read as valid.
        case ("~~", _): "~"
        default: marker
        }
    }

    private func rewrite(_ line: Text, inside open: [String]) -> String {
        var result = ""
        var index = line.startIndex
        while index < line.endIndex {
            let rest = line[index...].prefix(Self.spanLimit)
            let isAtWord =
                index == line.startIndex || Self.isEdge(line[index - 1], among: Self.openers, of: Self.marker(at: rest))
            let piece = isAtWord ? Self.link(at: rest) ?? span(at: rest, inside: open) ?? Self.address(at: rest) : nil
            result += piece?.text ?? String(line[index])
            index = piece?.end ?? index + 1
        }
        return result
    }

    private func span(at text: Text, inside open: [String]) -> (text: String, end: Int)? {
        guard let marker = Self.marker(at: text), !open.contains(marker) else { return nil }
        let width = marker.unicodeScalars.count
        let start = text.startIndex + width
        func isContent(_ index: Int) -> Bool { !text[index].properties.isWhitespace && text[index] != text.first }
        guard start < text.endIndex, isContent(start) else { return nil }
        let end = (start + 1..<text.endIndex).first { end in
            text[end...].starts(with: marker.unicodeScalars) && isContent(end - 1)
                && (end + width == text.endIndex || Self.isEdge(text[end + width], among: Self.closers, of: marker))
        }
        guard let end else { return nil }
        let content =
            marker == "`" ? Self.string(text[start..<end]) : rewrite(text[start..<end], inside: open + [marker])
        return (replacement(of: marker) + content + replacement(of: marker), end + width)
    }

    private static func link(at text: Text) -> (text: String, end: Int)? {
        guard text.first == "[",
            let match = string(text).prefixMatch(of: #/\[([^\[\]]+)\]\((https?://(?:[^\s()]|\([^\s()]*\))+)\)/#)
        else { return nil }
        let shown = match.1 == match.2 ? String(match.2) : "\(match.1) (\(match.2))"
        return (shown, text.startIndex + match.0.unicodeScalars.count)
    }

    /// Markers inside a web address belong to it.
    private static func address(at text: Text) -> (text: String, end: Int)? {
        guard ["http://", "https://", "www."].contains(where: { text.starts(with: $0.unicodeScalars) }) else {
            return nil
        }
        let address = text.prefix { !$0.properties.isWhitespace && !addressEnds.contains($0) }
        return (string(address), address.endIndex)
    }

    private static func marker(at text: Text) -> String? { markers.first { text.starts(with: $0.unicodeScalars) } }

    /// In Thai, Chinese, Japanese and Korean, a word can end anywhere. A single star there is a multiplication sign.
    private static func isEdge(
        _ scalar: Unicode.Scalar, among punctuation: Set<Unicode.Scalar>, of marker: String?
    ) -> Bool {
        switch scalar.value {
        case _ where scalar.properties.isWhitespace || punctuation.contains(scalar): true
        case 0x0E00...0x0EFF, 0x3000...0x9FFF, 0xAC00...0xD7AF, 0xFF00...0xFFEF: marker != "*" && marker != "_"
        default: false
        }
    }

    private static func string(_ text: Text) -> String { String(String.UnicodeScalarView(text)) }
}
