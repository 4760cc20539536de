import Foundation

/// Limits outside text to what can be written into one header field or SMTP command.
package enum HeaderText {
    /// RFC 5321, section 4.5.3.1.3, without the angle brackets.
    private static let addressLimit = 254
    /// Leaves room for the field's name in a line of 998 bytes.
    private static let idLimit = 900
    private static let lineLimit = 500

    /// Returns the text as one line of at most 500 code points, without control characters.
    package static func line(_ text: String) -> String {
        let pieces = text.unicodeScalars.prefix(lineLimit).split {
            [.control, .lineSeparator, .paragraphSeparator].contains($0.properties.generalCategory)
        }
        // A reader would decode text that looks like an encoded word (RFC 2047), which can hold a line break.
        return pieces.map { String($0) }.joined(separator: " ").trimmingCharacters(in: .whitespaces)
            .replacingOccurrences(of: "=?", with: "= ?", options: .literal)
    }

    /// Returns the normalized address, or nil unless the text is one address that needs no quoting.
    package static func address(_ text: String) -> String? {
        guard let address = MailParty.normalized(text), address.utf8.count <= addressLimit, line(address) == address
        else { return nil }
        let parts = address.utf8.split(separator: UInt8(ascii: "@"), omittingEmptySubsequences: false)
        let isPlain = !address.utf8.contains(where: #" "(),:;<>[\]"#.utf8.contains)
        guard isPlain, parts.count == 2 else { return nil }
        let labels = parts[1].split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        return labels.contains(where: \.isEmpty) ? nil : address
    }

    /// Whether the text can stand between the angle brackets of a message id.
    static func isMessageId(_ text: String) -> Bool {
        (1...idLimit).contains(text.utf8.count)
            && text.utf8.allSatisfy { (0x21...0x7E).contains($0) && !"<>".utf8.contains($0) }
    }
}
