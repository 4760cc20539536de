import CGMime
import Foundation

/// Encoded words in header fields (RFC 2047).
enum EncodedWords {
    /// Decodes unstructured text, such as a subject.
    static func decode(_ value: String) -> String {
        guard value.contains("=?") else { return value }
        return (GMimeLibrary.take(g_mime_utils_header_decode_text(nil, repaired(value))) ?? value).singleLine
    }

    /// Rewrites Base64 words in the Q encoding, and gives each word its actual charset.
    ///
    /// GMime 3.2.13 decodes adjacent words as one stream, and so drops everything after a word that ends with padding.
    static func repaired(_ value: String) -> String {
        var pieces = value.split(separator: "?", omittingEmptySubsequences: false).map(String.init)
        // Some programs split a group of four digits between words.
        var carry = ""
        for index in pieces.indices.dropLast(4) where pieces[index].hasSuffix("=") && pieces[index + 4].hasPrefix("=") {
            let label = pieces[index + 1].lowercased()
            let encoding = pieces[index + 2].lowercased()
            guard encoding == "b" || encoding == "q" else { continue }
            pieces[index + 1] = Charset.actualCharsets[label] ?? label
            guard encoding == "b" else { continue }
            let digits = carry + pieces[index + 3].filter { $0 != " " }
            let continues = pieces[index + 4].filter { $0 != " " } == "==" && !digits.hasSuffix("=")
            carry = continues ? String(digits.suffix(digits.count % 4)) : ""
            let bytes = MailAttachment.decode(
                [ArraySlice(digits.dropLast(carry.count).utf8)], GMIME_CONTENT_ENCODING_BASE64)
            pieces[index + 2] = "q"
            pieces[index + 3] = bytes.map { "=\($0 < 16 ? "0" : "")\(String($0, radix: 16, uppercase: true))" }.joined()
        }
        return pieces.joined(separator: "?")
    }
}
