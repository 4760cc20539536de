import CardNumbers
import CGMime
import Foundation

/// A mail that is decoded roughly and without a parser, so that no content can crash it and no limit hides a part.
package struct RawMail {
    /// The most lines with a file name that are read.
    private static let nameLimit = 200
    /// A line of this many bytes without a space or a mark is Base64.
    private static let encodedLength = 60

    private let lines: [ArraySlice<UInt8>]
    /// The mail itself, and each run of lines that may be Base64.
    private let bodies: [String]
    /// Whether only the parser can read a part of the text.
    private let isPacked: Bool

    package init(_ bytes: [UInt8]) {
        lines = bytes.split(separator: 10, omittingEmptySubsequences: false)
        let pieces = lines.split { $0.count < 4 || $0.contains(32) || $0.contains(45) }.map {
            MailAttachment.decode([Array($0.joined())[...]], GMIME_CONTENT_ENCODING_BASE64)
        }
        let written = lines.filter { line in
            line.count < Self.encodedLength
                || line.contains { ($0 < 47 && $0 != 43 && $0 != 13) || (58...62).contains($0) }
        }
        let own = MailAttachment.decode(
            [Array(written.joined(separator: [10]))[...]], GMIME_CONTENT_ENCODING_QUOTEDPRINTABLE)
        bodies = [String(decoding: own, as: UTF8.self)] + pieces.compactMap { TextFile($0)?.text }
        // `winmail.dat`, `smime.p7m`, and an attached mail that is encoded.
        isPacked =
            lines.contains { $0.starts(with: "eJ8+I".utf8) } || pieces.contains { SignedData.part(in: $0) != nil }
            || bodies.dropFirst().contains { $0.contains("Content-Transfer-Encoding:") }
    }

    /// Whether it may have a card number.
    package var mayHaveCard: Bool {
        if isPacked { return true }
        // Few lines have an equals sign, and a search for one byte is far cheaper than that for a word.
        let fields = lines.filter { $0.contains(61) }
        let words = fields.filter { $0.firstRange(of: "=?".utf8) != nil }.flatMap { $0.split(separator: 63) }.map {
            String(decoding: MailAttachment.decode([$0], GMIME_CONTENT_ENCODING_BASE64), as: UTF8.self)
        }
        let mask = CardMask()
        return (words + Self.roughFileNames(in: fields)).contains { mask.fileName($0) != $0 }
            || (bodies + words).contains(where: mask.changes)
    }

    /// Whether it answers another mail with what may be a code or the rest of a number.
    package var mayContinueCard: Bool {
        let isReply = lines.prefix { $0.count > 1 }.contains { line in
            let start = String(decoding: line.prefix(12), as: UTF8.self).lowercased()
            return ["in-reply-to:", "references:", "subject: re:"].contains(where: start.hasPrefix)
        }
        let mask = CardMask()
        return isReply
            && bodies.contains { body in
                body.split { $0.isNewline || $0 == ">" || $0 == "<" }.contains { mask.dependsOnEarlier(String($0)) }
            }
    }

    /// Returns the values of the `name` and `filename` parameters, with the continuations of RFC 2231 joined.
    private static func roughFileNames(in lines: [ArraySlice<UInt8>]) -> [String] {
        let fields = lines.filter { line in
            ["name=", "name*", "NAME=", "NAME*"].contains { line.firstRange(of: $0.utf8) != nil }
        }
        guard !fields.isEmpty else { return [] }
        let mail = String(decoding: fields.prefix(nameLimit).flatMap { $0.prefix(1_000) + [10] }, as: UTF8.self)
        var names: [String] = []
        for match in mail.matches(of: /(?i)name(\*\d{1,3})?\*?=\s?"?([^";\r\n]{1,1000})/) {
            let value = String(match.2).removingPercentEncoding ?? String(match.2)
            let start = match.1 != nil && match.1 != "*0" ? names.popLast() : nil
            names.append((start ?? "") + value)
        }
        return names
    }
}
