import AppCore
import Channels
import Foundation
import MailFormat

/// A mail with its original bytes.
struct ArrivedMail: Sendable {
    static let fileName = "original.eml"
    static let fileType = "message/rfc822"
    /// The channel's limits on one message, less room for the note and the original.
    private static let textLimit = 300_000
    fileprivate static let fileLimit = 99
    private static let plausibleAge: TimeInterval = 365 * 86_400

    var original: [UInt8]
    var parsed: ParsedMail
    /// Recognizes a repeated delivery.
    let key: String
    /// Explains to the agent what was cut off or removed.
    var note: String?
    /// Set for a mail from the spool.
    var acceptedAt: Date?

    init(_ original: [UInt8], now: Date) async throws {
        self.original = original
        parsed = try await ParsedMail.read(original)
        // Without an id and a date, the same words on another occasion look like a repeated delivery.
        let isAnonymous = parsed.messageId == nil && parsed.header("date") == nil
        key = isAnonymous ? "\(parsed.fingerprint)-\(Int(now.timeIntervalSince1970) / 3_600)" : parsed.fingerprint
    }

    /// A mail that must not reach the parser again. Only its senders are read.
    init(unreadable original: [UInt8], key: String, acceptedAt: Date) {
        self.original = original
        self.acceptedAt = acceptedAt
        parsed = ParsedMail(sendersOf: original)
        self.key = key
    }

    static func cutOffNote(megabytes: Int) -> String {
        "[This email is cut off after \(megabytes) MB. The whole email is in the mailbox at the provider.]"
    }

    var isAbridged: Bool {
        parsed.isIncomplete || parsed.attachments.count > Self.fileLimit
            || parsed.newText.unicodeScalars.count > Self.textLimit
    }

    /// Each line explains to the agent why content is missing.
    private var notes: String? {
        let abridged =
            isAbridged ? "[This email is too large or complex to show in full. The original is attached.]" : nil
        let withheld = parsed.withheld.map { part in
            switch part {
            case .remainder: "[A part of this email is withheld, because it could not be checked for card numbers.]"
            case .file(let name): "[The file \(name) is withheld, because it could not be checked for card numbers.]"
            }
        }
        return ([abridged, note].compactMap(\.self) + withheld).joined(separator: "\n").nonBlank
    }

    var files: ArraySlice<MailAttachment> { parsed.listedFiles }

    /// Returns the message without its files, its thread and the marks of its sender.
    func message(to mailbox: Mailbox) -> IncomingMessage {
        let (sender, address) = parsed.customer(at: mailbox)
        var text = [parsed.newText.storable(Self.textLimit).nonBlank, notes].compactMap(\.self).joined(
            separator: "\n\n")
        if text.isEmpty, files.isEmpty { text = parsed.subject.nonBlank ?? "[This email has no text.]" }

        var message = IncomingMessage(externalId: key, from: address ?? "", text: text)
        message.receivedAt = acceptedAt
        message.reference = parsed.messageId
        message.writtenAt = parsed.date.flatMap { abs($0.timeIntervalSinceNow) < Self.plausibleAge ? $0 : nil }
        message.subject = parsed.subject.nonBlank
        message.senderName = sender == nil ? parsed.header("from").flatMap { $0 == "<>" ? nil : $0 } : sender?.name
        func list(_ parties: [MailParty]) -> String { parties.map(\.address).joined(separator: "\n") }
        let details: [String: String?] = [
            "subject": parsed.subject.storable(1_000), "from": address, "fromName": message.senderName?.storable(200),
            "replyTo": list(parsed.replyRecipients(at: mailbox.receiving)), "to": list(parsed.to),
            "cc": list(parsed.cc),
            "messageId": parsed.messageId, "references": parsed.references.joined(separator: "\n"),
        ]
        message.details = details.compactMapValues { $0?.nonBlank }
        if parsed.html != nil { message.details["hasHtml"] = "true" }
        if parsed.quotedText != nil { message.details["hasQuoted"] = "true" }
        if parsed.hasCharsetProblem { message.details["charsetProblem"] = "true" }
        return message
    }
}

extension ParsedMail {
    private static let scannedBytes = 96 << 10
    private static let addressLimit = 320
    /// A smaller inline image is taken for a logo, and is shown only within the HTML.
    private static let logoSize = 20 << 10

    /// The parts that become the attachments of the mail's message.
    var listedFiles: ArraySlice<MailAttachment> { attachments.filter(isListed).prefix(ArrivedMail.fileLimit) }

    func isListed(_ part: MailAttachment) -> Bool {
        let isLogo = part.isInline && part.contentType.hasPrefix("image/") && part.encodedSize < Self.logoSize
        return !isLogo || newText.isEmpty
    }

    /// Reads only the senders of a mail that may crash the parser, which gets nothing but their plain addresses.
    init(sendersOf bytes: [UInt8]) {
        var fields: [String] = []
        let head = String(decoding: bytes.prefix(Self.scannedBytes), as: UTF8.self)
        for line in head.split(omittingEmptySubsequences: false, whereSeparator: { $0 == "\r\n" || $0 == "\n" }) {
            guard let first = line.first else { break }
            if first.isWhitespace, !fields.isEmpty {
                fields[fields.count - 1] += line
            } else {
                fields.append("\(line)")
            }
        }
        let header = ["from:", "sender:", "reply-to:", "return-path:"].compactMap { name -> String? in
            let words = fields.first { $0.prefix(name.count).lowercased() == name }?
                .split { !$0.isLetter && !$0.isNumber && !"@.!#$%&'*+/=?^_`{|}~-".contains($0) }
            let address = words?.last { $0.contains("@") && $0.utf8.count <= Self.addressLimit }
            return address.map { "\(name) <\($0)>\r\n" }
        }
        self.init(Array((header.joined() + "\r\n").utf8))
    }

    /// Returns the writer, and an address also for a mail that names none.
    func customer(at mailbox: Mailbox?) -> (party: MailParty?, address: String?) {
        let sender = writer(at: mailbox?.receiving ?? .unknown)
        return (sender, sender?.address ?? header("return-path").flatMap(MailParty.normalized))
    }

    /// Parses on a thread that may block.
    static func read(_ bytes: [UInt8]) async throws -> ParsedMail {
        try await FileWork.forSize(bytes.count).run { try MailReading.mail(in: bytes) }
    }
}
