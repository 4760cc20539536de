import Foundation
import HTMLText

extension ComposedMail {
    /// A reply quotes at most this many code points, so that a long thread does not grow without limit.
    private static let quoteLimit = 50_000
    /// Longer HTML is quoted as its text.
    private static let formattedQuoteBytes = 200_000
    private static let forwardClass = "forwarded-mail"

    /// Appends the mail that this one answers, without its pictures.
    package mutating func quote(_ original: ParsedMail, zone: TimeZone = .gmt) {
        let whole = original.text.trimmingCharacters(in: .whitespacesAndNewlines)
        guard !whole.isEmpty else { return }
        var quoted = String(whole.unicodeScalars.prefix(Self.quoteLimit))
        if quoted.utf8.count < whole.utf8.count { quoted += "\n[…]" }
        let author = original.from.map(Self.label) ?? "The sender"
        let intro = original.date.map { "On \(Self.label($0, zone)), \(author) wrote:" } ?? "\(author) wrote:"
        text += "\n\n\(intro)"
        for line in quoted.mailLines { text += line.isEmpty || line.hasPrefix(">") ? "\n>\(line)" : "\n> \(line)" }
        guard html != nil else { return }
        let source = original.html.flatMap { $0.utf8.count <= Self.formattedQuoteBytes ? $0 : nil }
        let content = source.flatMap { SafeHTML($0, keepsLayout: true) } ?? SafeHTML(text: quoted)
        // Mail programs fold the history by this markup.
        html? += #"<br><div class="moz-cite-prefix">\#(SafeHTML(text: intro).markup)</div>"#
        html? += #"<blockquote type="cite" style="\#(SafeHTML.quoteStyle)">"#
        html? += content.replacingPictures { _ in nil }.markup + "</blockquote>"
    }

    /// Appends the main headers, the text and the HTML of a mail, and takes over its pictures and attachments.
    package mutating func forward(_ original: ParsedMail, zone: TimeZone = .gmt) {
        let fields: KeyValuePairs<String, String?> = [
            "From": original.from.map(Self.label), "Date": original.date.map { Self.label($0, zone) },
            "Subject": original.subject,
            "To": original.to.map(Self.label).joined(separator: ", "),
            "Cc": original.cc.map(Self.label).joined(separator: ", "),
        ]
        var heading = "\n---------- Forwarded message ----------\n"
        for case (let name, let value?) in fields where !value.isEmpty { heading += "\(name): \(value)\n" }
        let formatted = original.html.flatMap { SafeHTML($0, keepsLayout: true) }
        if html == nil, formatted != nil { append(SafeHTML(text: text)) }
        text += "\n\(heading)\n\(original.text)"
        var embedded: Set<Int> = []
        if html != nil {
            append(SafeHTML(text: heading))
            styleSheet = formatted?.styleSheet(within: Self.forwardClass) ?? ""
            html? += #"<div class="\#(Self.forwardClass)">"#
            append(formatted ?? SafeHTML(text: original.text)) { id in
                guard let index = original.attachments.firstIndex(where: { $0.contentId == id }),
                    embedded.insert(index).inserted
                else { return nil }
                return File(original.attachments[index])
            }
            html? += "</div>"
        }
        files += original.attachments.enumerated().filter { !embedded.contains($0.offset) }.map { File($0.element) }
    }

    private static func label(_ party: MailParty) -> String {
        HeaderText.line(party.name.map { "\($0) <\(party.address)>" } ?? party.address)
    }

    private static func label(_ date: Date, _ zone: TimeZone) -> String {
        let text = Date.ISO8601FormatStyle(timeZoneSeparator: .colon, timeZone: zone).format(date)
        return "\(text.prefix(16).replacing("T", with: " at ")) UTC\(text.hasSuffix("Z") ? "" : text.suffix(6))"
    }
}

extension ComposedMail.File {
    fileprivate init(_ part: MailAttachment) {
        self.init(name: part.name, contentType: part.contentType, content: part.content())
    }
}
