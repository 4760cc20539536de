import CGMime
import ChildProcesses
import Foundation
import HTMLText

/// A received mail. Reading never fails: whatever the bytes are, it returns what can be understood.
package struct ParsedMail: Codable, Sendable {
    /// Without the attachments, which ``MailReading`` hands over in its own way.
    private enum CodingKeys: CodingKey {
        case from, replyTo, to, cc, subject, messageId, references, text, newText, quotedText, html
        case hasCharsetProblem, isIncomplete, fingerprint, fields, tnefCount
    }

    /// The most `winmail.dat` files of one mail that are unpacked.
    static let tnefLimit = 3
    private static let partyLimit = 200
    private static let referenceLimit = 100

    package let from: MailParty?
    package let replyTo: [MailParty]
    package let to: [MailParty]
    package let cc: [MailParty]
    package let subject: String
    /// Without angle brackets, like the references.
    package let messageId: String?
    /// The ancestors, oldest first. The last is the parent.
    package let references: [String]
    /// The whole body, with LF line ends. It is derived from the HTML if there is no plain text.
    package let text: String
    /// The text without ``quotedText``.
    package let newText: String
    package let quotedText: String?
    /// As the sender wrote it, and so not safe to show.
    package let html: String?
    package internal(set) var attachments: [MailAttachment] = []
    package let hasCharsetProblem: Bool
    /// Whether a limit has left a part of the mail unread.
    package let isIncomplete: Bool
    /// The same for each delivery of one mail, whatever fields the servers on its way have added.
    package let fingerprint: String
    let fields: MailHeader
    /// The number of `winmail.dat` files that it has tried to unpack.
    let tnefCount: Int

    /// Parses in the calling process, and blocks the thread while a child process unpacks `winmail.dat`.
    package init(_ bytes: [UInt8]) { self.init(bytes, tnefLimit: Self.tnefLimit) }

    /// - Parameter length: the most bytes that reach the parser.
    init(_ bytes: [UInt8], tnefLimit: Int, limitsBody: Bool = true, length: Int = .max) {
        GMimeLibrary.start()
        let source = MailSource(bytes)
        var reader = BodyReader(limitsBody: limitsBody)
        let isCut = source.bytes.count > length
        var sections = reader.read(isCut ? Array(source.bytes[..<length]) : source.bytes)
        tnefCount = reader.unpackTNEF(into: &sections, limit: tnefLimit)
        let fields = reader.header
        func parties(_ name: String) -> [MailParty] {
            Array(fields.values(name).prefix(10).flatMap(MailParty.list).prefix(Self.partyLimit))
        }
        func ids(_ name: String) -> [String] { fields.text(name).map(MailHeader.ids) ?? [] }
        self.fields = fields
        from = parties("from").first ?? parties("sender").first
        replyTo = parties("reply-to")
        to = parties("to")
        cc = parties("cc")
        subject = fields.text("subject") ?? ""
        messageId = ids("message-id").first
        let parents = ids("in-reply-to").prefix(Self.referenceLimit)
        let ancestors = ids("references").filter { !parents.contains($0) } + parents.reversed()
        references = Array(ancestors.suffix(Self.referenceLimit))

        let partIds = Set(reader.attachments.compactMap(\.contentId))
        let pictures = BodyReader.html(of: sections).map { PictureAddresses(in: $0, ids: partIds) }
        let html = pictures?.html
        let needsHTML = sections.contains { $0.plain == nil && $0.html != nil }
        let body =
            needsHTML ? html.flatMap { HTMLText.text(of: $0) } : sections.compactMap(\.plain).joined(separator: "\n\n")
        self.html = html
        text = (body ?? "").lines.joined(separator: "\n").trimmed
        let split = QuotedHistory.split(text, subject: subject, hasParent: !references.isEmpty)
        newText = split?.new ?? text
        quotedText = split?.quoted
        attachments = reader.attachments.map { part in
            var part = part
            if let pictures, let id = part.contentId { part.isInline = pictures.used.contains(id) }
            return part
        }
        hasCharsetProblem = reader.hasCharsetProblem
        isIncomplete = reader.isIncomplete || isCut || body == nil
        fingerprint = Self.fingerprint(of: source, fields)
    }

    /// Whether work on the body needs a child process.
    package var hasLongBody: Bool { text.utf8.count + (html?.utf8.count ?? 0) > ChildLimits.bytesInProcess }

    package var date: Date? { header("date").flatMap(MailDate.parse) }

    /// Returns the decoded value of the first field with this name.
    package func header(_ name: String) -> String? { fields.text(name.lowercased()) }

    private static func fingerprint(of source: MailSource, _ fields: MailHeader) -> String {
        let names = ["message-id", "date", "from", "reply-to", "to", "subject", "in-reply-to"]
        let identity = Array(names.map { fields.values($0).joined() }.joined(separator: "\n").utf8)
        let checksum = g_checksum_new(G_CHECKSUM_SHA256)
        defer { g_checksum_free(checksum) }
        for piece in [identity[...], source.bytes[source.headerEnd...]] {
            piece.withUnsafeBufferPointer { g_checksum_update(checksum, $0.baseAddress, $0.count) }
        }
        return String(cString: g_checksum_get_string(checksum))
    }
}
