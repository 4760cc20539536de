import Foundation

/// The text that a conversation still shows after a redaction. Its mails may quote nothing else.
///
/// Comparing with what remains needs no copy of what was redacted. Only letters and digits count, because mail programs
/// wrap and mark what they quote.
package struct RemainingText: Codable, Sendable {
    /// Bounds the searches in one body. Further lines count as missing.
    private static let lineLimit = 5_000

    private let letters: String

    package init(_ texts: [String]) { letters = texts.map(Self.letters).joined(separator: " ") }

    /// Returns a subject without the prefixes of replies and forwards.
    package static func topic(of subject: String) -> String {
        var topic = subject.lowercased().trimmed
        let prefixes = QuotedHistory.replyPrefixes + QuotedHistory.forwardPrefixes
        while let prefix = prefixes.first(where: topic.hasPrefix) { topic = topic.dropFirst(prefix.count).trimmed }
        return topic
    }

    /// Whether a subject repeats that of another mail.
    package static func isRepeated(subject: String) -> Bool { topic(of: subject) != subject.lowercased().trimmed }

    /// Returns the positions of the lines of a mail's body that must go.
    /// - Parameter onlyQuoted: leaves the sender's own lines unchecked.
    func missing(among lines: [String], of mail: ParsedMail, onlyQuoted: Bool) -> Set<Int> {
        let history = QuotedHistory.range(in: lines, subject: mail.subject, hasParent: !mail.references.isEmpty)
        let checked = lines.indices.filter { !onlyQuoted || lines[$0].hasPrefix(">") || history?.contains($0) == true }
        var searches = 0
        return Set(
            checked.filter { index in
                let wanted = Self.letters(of: lines[index])
                guard !wanted.isEmpty, !QuotedHistory.isAttribution(at: index, in: lines) else { return false }
                searches += 1
                return searches > Self.lineLimit || strstr(letters, wanted) == nil
            })
    }

    func has(_ line: String) -> Bool { strstr(letters, Self.letters(of: line)) != nil }

    private static func letters(of text: String) -> String {
        let kept = text.unicodeScalars.filter { $0.properties.isAlphabetic || $0.properties.numericType != nil }
        return String(String.UnicodeScalarView(kept))
    }
}
