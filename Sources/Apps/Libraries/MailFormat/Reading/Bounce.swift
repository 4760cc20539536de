import Foundation

/// A mail server's report on a delivery: a status notification (RFC 3464), or prose as qmail and Exim write it.
package struct Bounce: Sendable {
    /// The most bytes that are searched in each part.
    private static let searchLimit = 64 << 10
    private static let failureSubjects = [
        "undeliver", "returned mail", "failure notice", "delivery fail", "delivery status", "delivery notification",
        "delivery has failed", "not be delivered", "non-delivery", "unzustellbar", "non remis", "mail system error",
    ]
    private static let delaySubjects = [
        "warning:", "delayed mail", "delivery delayed", "delivery status notification (delay",
    ]

    /// False for a warning of a delay, and for a confirmation.
    package let isFailure: Bool
    /// The id of the mail that it reports on.
    package let messageId: String?
    package let recipient: String?
    package let reason: String
    /// Whether the recipient's address does not exist.
    package let isForBadAddress: Bool

    package init?(_ mail: ParsedMail) {
        guard mail.isBounce else { return nil }
        let prose = Self.unfolded(Array(mail.text.utf8.prefix(Self.searchLimit)))
        let statuses = mail.attachments.filter(Self.isStatus).prefix(3)
        let report = statuses.isEmpty ? prose : statuses.flatMap { Self.lines(of: $0) + [""] }
        let blocks = report.split(separator: "").filter { Self.value("action", in: $0) != nil }
        let failed = blocks.first { Self.value("action", in: $0)?.lowercased().hasPrefix("fail") == true }
        let isDelay = Self.delaySubjects.contains(where: mail.subject.lowercased().hasPrefix)
        isFailure = blocks.isEmpty ? !isDelay : failed != nil

        let copies = mail.attachments.filter {
            !Self.isStatus($0) && ($0.contentType.hasPrefix("message/") || $0.contentType.hasPrefix("text/"))
        }
        let returned = (copies.prefix(3).flatMap(Self.lines) + prose)[...]
        messageId =
            Self.value("message-id", in: returned).flatMap { MailHeader.ids(in: $0).first } ?? mail.references.last

        /// The values start with their type, as in `rfc822; ann@example.org`.
        func typed(_ name: String) -> String? {
            Self.value(name, in: failed ?? report[...])?.split(separator: ";", maxSplits: 1).last?.trimmed
        }
        let addresses = [
            typed("original-recipient"), typed("final-recipient"), mail.header("x-failed-recipients"),
            Self.value("to", in: returned),
        ]
        recipient = addresses.compactMap { $0.flatMap { MailParty.list(in: $0).first?.address } }.first
        let response = prose.first { line in
            line.split { $0 == " " || $0 == "-" }.contains { (550...554).contains(Int($0) ?? 0) }
        }
        reason = typed("diagnostic-code") ?? response ?? typed("status").map { "Status \($0)" } ?? mail.subject
        isForBadAddress = isFailure && Self.namesBadAddress("\(reason) \(typed("status") ?? "")")
    }

    /// Reads a server's reply by its enhanced status code (RFC 3463, RFC 7505).
    /// A full mailbox or a spam filter does not count.
    package static func namesBadAddress(_ reply: String) -> Bool {
        let codes = reply.matches(of: #/(?:^|[^0-9.])([45]\.[0-9]{1,3}\.[0-9]{1,3})(?![0-9]|\.[0-9])/#).map {
            String($0.1)
        }
        if let code = codes.first(where: { $0 != "5.0.0" }) {
            return ["5.1.1", "5.1.2", "5.1.3", "5.1.6", "5.1.10", "5.2.1", "5.4.4"].contains(code)
        }
        let phrases = ["user unknown", "unknown user", "no such user", "no such mailbox", "does not exist"]
        return phrases.contains(where: reply.lowercased().contains)
    }

    /// A bounce that a person forwards is no report.
    static func isReport(_ mail: ParsedMail) -> Bool {
        let type = mail.header("content-type")?.lowercased() ?? ""
        let hasStatus = type.contains("delivery-status") || mail.attachments.contains(where: isStatus)
        if hasStatus && type.hasPrefix("multipart/report") || mail.header("x-failed-recipients") != nil { return true }
        let sender = (mail.from?.address ?? mail.header("from") ?? "").prefix { $0 != "@" }.lowercased().filter(
            \.isLetter)
        let subject = mail.subject.lowercased()
        let isPostmaster = sender == "postmaster"
        let isAnswer = mail.header("auto-submitted") != nil && (subject.hasPrefix("auto") || subject.hasPrefix("re:"))
        guard !isAnswer else { return false }
        if sender.contains("mailerdaemon") || sender.hasPrefix("maildelivery")
            || (isPostmaster && mail.hasEmptyReturnPath)
        {
            return true
        }
        guard isPostmaster || mail.hasEmptyReturnPath else { return false }
        // After the colon stands the subject of the centre's own mail, which may well be about a failed delivery.
        let opening = subject.prefix { $0 != ":" }
        return hasStatus || failureSubjects.contains { opening.contains($0) }
    }

    private static func isStatus(_ part: MailAttachment) -> Bool { part.contentType.hasSuffix("delivery-status") }

    private static func lines(of part: MailAttachment) -> [String] { unfolded(part.content(limit: searchLimit)) }

    private static func unfolded(_ bytes: [UInt8]) -> [String] {
        var lines: [String] = []
        for line in String(decoding: bytes, as: UTF8.self).lines {
            if line.first?.isWhitespace == true, lines.last?.isEmpty == false {
                lines[lines.count - 1] += " " + line.trimmed
            } else {
                lines.append(line.trimmed)
            }
        }
        return lines
    }

    private static func value(_ name: String, in lines: ArraySlice<String>) -> String? {
        lines.first { $0.prefix(name.count + 1).lowercased() == name + ":" }?.dropFirst(name.count + 1).trimmed
    }
}
