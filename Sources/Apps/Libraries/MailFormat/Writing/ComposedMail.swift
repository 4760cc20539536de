import CGMime
import Foundation
import HTMLText

/// A mail to send, as plain text in UTF-8, optionally with HTML, its pictures, and attachments.
package struct ComposedMail: Codable, Sendable {
    package struct File: Sendable {
        let name: String
        let contentType: String
        package let content: [UInt8]

        package init(name: String, contentType: String, content: [UInt8]) {
            self.name = name
            self.contentType = contentType
            self.content = content
        }
    }

    /// `References` has the thread's first id and this many of its newest.
    private static let referenceLimit = 20

    /// Without angle brackets, like all ids here.
    package let messageId: String
    package let from: MailParty
    package let date: Date
    package var replyTo: MailParty?
    package var to: [String] = []
    package var cc: [String] = []
    package var subject = ""
    package var inReplyTo: String?
    /// Oldest first.
    package var references: [String] = []
    package var isAutomatic = false
    /// Marks a mail that a program has written, and that answers nothing.
    package var isGenerated = false
    /// Takes a POST, as RFC 8058 describes.
    package var unsubscribeURL: String?
    package var text = ""
    package var html: String?
    package var files: [File] = []
    /// The rules for a forwarded mail within ``html``.
    var styleSheet = ""
    /// The targets of the `cid:` addresses in ``html``, in the order of ``contentId(ofPicture:)``.
    var pictures: [File] = []

    package init(messageId: String, from: MailParty, date: Date) {
        self.messageId = messageId
        self.from = from
        self.date = date
    }

    /// Returns the mail with CRLF line ends. Addresses and ids that ``HeaderText`` refuses are left out.
    package func encoded() -> [UInt8] {
        GMimeLibrary.start()
        let message = g_mime_message_new(1)
        defer { g_object_unref(message) }
        addParties(to: message)
        g_mime_message_set_subject(message, HeaderText.line(subject), "utf-8")
        g_mime_message_set_message_id(message, messageId)
        let time = g_date_time_new_from_unix_utc(gint64(date.timeIntervalSince1970))
        g_mime_message_set_date(message, time)
        g_date_time_unref(time)
        for case (let name, let value?) in otherHeaders {
            g_mime_object_set_header(as_object(message), name, value, "utf-8")
        }
        let body = body()
        g_mime_message_set_mime_part(message, body)
        g_object_unref(body)
        guard let bytes = message_bytes(message) else { return [] }
        defer { g_byte_array_unref(bytes) }
        // GMime would fold or encode a long URL.
        let unsubscribe = unsubscribeURL.map { "List-Unsubscribe: <\($0.filter { !$0.isWhitespace })>\r\n" } ?? ""
        return Array(unsubscribe.utf8)
            + Array(UnsafeBufferPointer(start: bytes.pointee.data, count: Int(bytes.pointee.len)))
    }

    private var otherHeaders: KeyValuePairs<String, String?> {
        let known = references.filter(HeaderText.isMessageId).map { "<\($0)>" }
        let thread = Array(known.prefix(1)) + known.dropFirst().suffix(Self.referenceLimit)
        return [
            "In-Reply-To": inReplyTo.flatMap { HeaderText.isMessageId($0) ? "<\($0)>" : nil },
            "References": thread.isEmpty ? nil : thread.joined(separator: " "),
            "Auto-Submitted": isGenerated ? "auto-generated" : isAutomatic ? "auto-replied" : nil,
            "List-Unsubscribe-Post": unsubscribeURL.map { _ in "List-Unsubscribe=One-Click" },
            "X-Auto-Response-Suppress": isAutomatic || isGenerated ? "OOF, AutoReply" : nil,
            "X-Loop": HeaderText.address((replyTo ?? from).address),
        ]
    }

    private func addParties(to message: UnsafeMutablePointer<GMimeMessage>?) {
        func add(_ party: MailParty, as type: GMimeAddressType) {
            guard let address = HeaderText.address(party.address) else { return }
            let mailbox = internet_address_mailbox_new(party.name.map(HeaderText.line), address)
            internet_address_set_charset(mailbox, "utf-8")
            internet_address_list_add(g_mime_message_get_addresses(message, type), mailbox)
            g_object_unref(mailbox)
        }
        add(from, as: GMIME_ADDRESS_TYPE_FROM)
        if let replyTo { add(replyTo, as: GMIME_ADDRESS_TYPE_REPLY_TO) }
        for address in to { add(MailParty(address: address), as: GMIME_ADDRESS_TYPE_TO) }
        for address in cc { add(MailParty(address: address), as: GMIME_ADDRESS_TYPE_CC) }
    }

    private func body() -> UnsafeMutablePointer<GMimeObject>? {
        let plain = Self.part(text, subtype: "plain")
        let formatted = html ?? SafeHTML(rightToLeft: text)?.markup
        let content = formatted.map { Self.multipart("alternative", [plain, formattedPart($0)]) } ?? plain
        return files.isEmpty ? content : Self.multipart("mixed", [content] + files.map(Self.part))
    }

    func contentId(ofPicture index: Int) -> String { "picture\(index + 1).\(messageId)" }

    /// The HTML with its pictures, as RFC 2387 describes.
    private func formattedPart(_ html: String) -> UnsafeMutablePointer<GMimeObject>? {
        let page =
            styleSheet.isEmpty ? html : "<html><head><style>\(styleSheet)</style></head><body>\(html)</body></html>"
        let root = Self.part(page, subtype: "html")
        guard !pictures.isEmpty else { return root }
        let parts = pictures.enumerated().map { index, picture in
            let part = Self.part(picture)
            g_mime_object_set_disposition(part, "inline")
            g_mime_object_set_content_id(part, contentId(ofPicture: index))
            return part
        }
        let related = Self.multipart("related", [root] + parts)
        g_mime_object_set_content_type_parameter(related, "type", "text/html")
        return related
    }

    private static func multipart(
        _ subtype: String, _ parts: [UnsafeMutablePointer<GMimeObject>?]
    ) -> UnsafeMutablePointer<GMimeObject>? {
        let container = g_mime_multipart_new_with_subtype(subtype)
        for part in parts {
            g_mime_multipart_add(container, part)
            g_object_unref(part)
        }
        return as_object(container)
    }

    private static func part(_ text: String, subtype: String) -> UnsafeMutablePointer<GMimeObject>? {
        let bytes = Array((text.mailLines.joined(separator: "\n") + "\n").utf8)
        let part = as_object(
            part_with_content("text", subtype, bytes, bytes.count, GMIME_CONTENT_ENCODING_QUOTEDPRINTABLE))
        g_mime_object_set_content_type_parameter(part, "charset", "utf-8")
        return part
    }

    private static func part(_ file: File) -> UnsafeMutablePointer<GMimeObject>? {
        // RFC 2046 forbids Base64 for the types `message` and `multipart`, so those become plain downloads.
        let type = file.contentType.wholeMatch(of: #/(text|image|audio|video|application)/([a-z0-9.+-]{1,127})/#)
        let part = part_with_content(
            String(type?.1 ?? "application"), String(type?.2 ?? "octet-stream"), file.content, file.content.count,
            GMIME_CONTENT_ENCODING_BASE64)
        part_set_attachment_name(part, HeaderText.line(file.name))
        return as_object(part)
    }
}

/// The content is Base64, because a list of numbers takes many times its size.
extension ComposedMail.File: Codable {
    package init(from decoder: any Decoder) throws {
        var values = try decoder.unkeyedContainer()
        name = try values.decode(String.self)
        contentType = try values.decode(String.self)
        content = Array(try values.decode(Data.self))
    }

    package func encode(to encoder: any Encoder) throws {
        var values = encoder.unkeyedContainer()
        try values.encode(name)
        try values.encode(contentType)
        try values.encode(Data(content))
    }
}

extension String {
    var mailLines: [Substring] { split(omittingEmptySubsequences: false, whereSeparator: \.isNewline) }
}
