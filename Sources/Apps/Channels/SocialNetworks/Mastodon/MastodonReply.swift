/// The text of a status for one customer.
package struct MastodonReply: Sendable {
    package let text: String
    /// As Mastodon counts it: without the domain of the customer's handle.
    package let length: Int

    package init(_ body: String, to address: String, isPrivate: Bool) {
        text = "@\(address) \(isPrivate ? Self.withoutMentions(body) : body)"
        length = text.postLength { _ in 1 } - address.drop { $0 != "@" }.count
    }

    /// Puts an invisible word joiner after each @ that could start a mention, because every mention is a recipient.
    /// Mastodon sees none directly after a word or a slash, so email addresses and profile links stay as they are.
    private static func withoutMentions(_ body: String) -> String {
        var result = String.UnicodeScalarView()
        var isAfterWord = false
        for scalar in body.unicodeScalars {
            result.append(scalar)
            if scalar == "@", !isAfterWord { result.append("\u{2060}") }
            let character = Character(scalar)
            isAfterWord = scalar.isASCII && (character.isLetter || character.isNumber || "_/".contains(character))
        }
        return String(result)
    }
}
