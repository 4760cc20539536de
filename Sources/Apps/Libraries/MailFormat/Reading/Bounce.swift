import Foundation

/// A mail server's report of a failure: a status notification (RFC 3464), or prose as qmail and Exim write it.
package struct Bounce: Sendable {
    /// Gmail's notice of its daily limit has no status code.
    package static let gmailLimit = "You have reached a limit for sending"
    /// The most bytes that are searched in each part.
    private static let searchLimit = 64 << 10
    private static let failureSubjects = [
        "undeliver", "returned mail", "failure notice", "delivery fail", "delivery status", "delivery notification",
        "delivery has failed", "not be delivered", "non-delivery", "unzustellbar", "non remis", "mail system error",
    ]
    /// The starts of the subjects of reports on a delay, a success or a reading, without ``reportLabels``.
    private static let harmlessSubjects = [
        "warning", "delay", "delivery delayed", "mail delivery delayed", "delivery has been delayed", "success",
        "delivered", "relay)", "relayed", "expanded", "return receipt", "delivery receipt", "delivery confirmation",
        "read:", "not read:", "zugestellt", "übermittelt", "gelesen", "nicht gelesen", "remis", "entregado",
    ]
    private static let reportLabels = [
        "mail delivery status notification", "delivery status notification", "delivery notification",
    ]
    /// The actions of RFC 3464 that are no failure, and that of Postfix's address verification.
    private static let harmlessActions = ["delayed", "delivered", "relayed", "expanded", "deliverable"]
    private static let otherReportTypes = ["message/disposition-notification", "message/feedback-report"]

    /// The ids that may name the mail that it reports on, the likeliest first.
    package let messageIds: [String]
    /// The subject of that mail, if the report repeats it.
    package let subject: String?
    package let recipient: String?
    /// The address at which the delivery has failed. An alias or a forwarding rule can have led there.
    package let finalRecipient: String?
    package let reason: String
    /// Whether the recipient's address does not exist.
    package let isForBadAddress: Bool
    /// Whether the reporting server names another one as the source of the reason.
    package let isFromRemoteServer: Bool

    package init?(_ mail: ParsedMail) {
        guard Self.isReport(mail), !mail.attachments.contains(where: { Self.otherReportTypes.contains($0.contentType) })
        else { return nil }
        let prose = Self.unfolded(Array(mail.text.utf8.prefix(Self.searchLimit)))
        let statuses = mail.attachments.filter(Self.isStatus).prefix(3)
        let report = statuses.isEmpty ? prose : statuses.flatMap { Self.lines(of: $0) + [""] }
        let blocks = report.split(separator: "").filter { Self.value("action", in: $0) != nil }
        let failed = blocks.first { block in
            let action = Self.value("action", in: block)?.lowercased() ?? ""
            return !Self.harmlessActions.contains(where: action.hasPrefix)
        }
        guard blocks.isEmpty ? !Self.isHarmless(subject: mail.subject) : failed != nil else { return nil }

        let returned = (Self.attachedLines(of: mail) + prose)[...]
        messageIds = Self.reportedIds(in: returned, of: mail)
        subject = Self.value("subject", in: returned).map(EncodedWords.decode)

        /// The values start with their type, as in `rfc822; ann@example.org`.
        func typed(_ name: String) -> String? {
            Self.value(name, in: failed ?? report[...])?.split(separator: ";", maxSplits: 1).last?.trimmed
        }
        let addresses = [
            typed("original-recipient"), typed("final-recipient"), mail.header("x-failed-recipients"),
            Self.value("to", in: returned),
            // qmail and its imitators start a paragraph with each failed address.
            prose.first { $0.hasPrefix("<") && $0.contains(">:") }.map { String($0.prefix { $0 != ":" }) },
        ]
        recipient = addresses.compactMap { $0.flatMap { MailParty.list(in: $0).first?.address } }.first
        finalRecipient = typed("final-recipient").flatMap { MailParty.list(in: $0).first?.address }
        let response = prose.first { line in
            line.split { $0 == " " || $0 == "-" }.contains { (550...554).contains(Int($0) ?? 0) }
        }
        let explanation = typed("diagnostic-code") ?? Self.limitNotice(in: mail) ?? response
        reason = explanation ?? typed("status").map { "Status \($0)" } ?? mail.subject
        isFromRemoteServer = typed("remote-mta") != nil
        isForBadAddress = Self.namesBadAddress("\(reason) \(typed("status") ?? "")")
    }

    /// Returns the ids of the mail that a recipient has marked as spam, if this is the provider's report of that.
    /// Most providers follow RFC 5965. Microsoft adds a field to the attached mail instead.
    package static func idsOfSpamComplaint(in mail: ParsedMail) -> [String] {
        guard mail.attachments.contains(where: { $0.contentType.hasPrefix("message/") }) else { return [] }
        let returned = attachedLines(of: mail)[...]
        let isComplaint =
            value("feedback-type", in: returned).map { $0.lowercased() == "abuse" }
            ?? (value("x-hmxmroriginalrecipient", in: returned) != nil)
        return isComplaint ? reportedIds(in: returned, of: mail) : []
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
        guard !isAnswer || limitNotice(in: mail) != nil else { return false }
        if sender.contains("mailerdaemon") || sender.hasPrefix("maildelivery")
            || (isPostmaster && mail.hasEmptyReturnPath)
        {
            return true
        }
        guard isPostmaster || mail.hasEmptyReturnPath || mail.header("from") == "<>" else { return false }
        // After the colon stands the subject of the centre's own mail, which may well be about a failed delivery.
        let opening = subject.prefix { $0 != ":" }
        return hasStatus || failureSubjects.contains { opening.contains($0) }
            || mail.text.prefix(4_000).contains(#/(?:^|\s)55[0-4][ -]5\.[0-7]\.[0-9]/#)
    }

    private static func attachedLines(of mail: ParsedMail) -> [String] {
        let copies = mail.attachments.filter {
            !Self.isStatus($0) && ($0.contentType.hasPrefix("message/") || $0.contentType.hasPrefix("text/"))
        }
        return copies.prefix(3).flatMap(Self.lines)
    }

    private static func reportedIds(in returned: ArraySlice<String>, of mail: ParsedMail) -> [String] {
        func ids(_ name: String) -> [String] { Self.value(name, in: returned).map(MailHeader.ids) ?? [] }
        // A relay may have replaced the id. Exchange keeps the first one, and Tandem repeats it as the last reference.
        return [
            ids("message-id").first, ids("x-microsoft-original-message-id").first,
            ids("references").last.flatMap { ids("in-reply-to").contains($0) ? nil : $0 }, mail.references.last,
        ].compactMap(\.self)
    }

    /// Reads only the start of the text, because the returned mail can follow.
    private static func limitNotice(in mail: ParsedMail) -> String? {
        String(mail.text.prefix(300)).lines.first { $0.hasPrefix(gmailLimit) }
    }

    private static func isHarmless(subject: String) -> Bool {
        let subject = subject.lowercased()
        let rest = subject.dropFirst(reportLabels.first(where: subject.hasPrefix)?.count ?? 0).drop { !$0.isLetter }
        return harmlessSubjects.contains(where: rest.hasPrefix)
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
