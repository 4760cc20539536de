import AppCore
import Channels
import MailFormat

/// The recipients and the subject of an outgoing mail.
struct MailHeading: APIModel {
    typealias Action = ReplyOptions.MailOptions.Action

    /// Every server must accept this many (RFC 5321, section 4.5.3.1.8).
    private static let recipientLimit = 100

    let action: Action
    var to: [String] = []
    var cc: [String] = []
    var bcc: [String] = []
    var subject = ""

    var recipients: [String] { to + cc + bcc }

    /// The defaults of an action.
    /// - Parameters:
    ///   - details: those of the mail to answer; nil in a thread that an agent has started.
    ///   - customer: the thread's address.
    init(_ action: Action, answering details: [String: String]?, customer: String, isOwn: (String) -> Bool) {
        self.action = action
        var seen: Set<String> = []
        func others(_ lines: String?) -> [String] {
            (lines ?? "").split(separator: "\n").compactMap { HeaderText.address(String($0)) }
                .filter { !isOwn($0) && seen.insert($0).inserted }
        }
        if let details { subject = Self.prefixed(HeaderText.line(details["subject"] ?? ""), for: action) }
        guard action != .forward else { return }
        for candidate in [details?["replyTo"], details?["from"], customer] where to.isEmpty { to = others(candidate) }
        // A copy to the group that has relayed the mail would reach all its members, and this mailbox again.
        let omitted = ["ignoredReplyTo", "relay"].flatMap { ReceivedMessage.addresses($0, in: details ?? [:]) }
        seen.formUnion(omitted.compactMap(HeaderText.address))
        if action == .replyAll { cc = others(details?["to"]) + others(details?["cc"]) }
    }

    /// The defaults for forwarding a sent mail.
    init(forwarding sent: OutgoingMail) {
        action = .forward
        subject = Self.prefixed(sent.heading.subject, for: .forward)
    }

    /// Replaces the defaults with an agent's entries, and checks the result.
    mutating func apply(_ options: ReplyOptions.MailOptions?, isOwn: (String) -> Bool) throws {
        var seen: Set<String> = []
        func checked(_ entries: [String]) throws -> [String] {
            try entries.compactMap { entry in
                guard let address = HeaderText.address(entry) else {
                    throw ChannelFailure.rejected("“\(HeaderText.line(entry))” is not one valid email address.")
                }
                guard !isOwn(address) else {
                    throw ChannelFailure.rejected("\(address) is this mailbox's own address.")
                }
                return seen.insert(address).inserted ? address : nil
            }
        }
        to = try checked(options?.to ?? to)
        cc = try checked(options?.cc ?? cc)
        bcc = try checked(options?.bcc ?? bcc)
        subject = HeaderText.line(options?.subject ?? subject)
        guard !to.isEmpty else {
            throw ChannelFailure.rejected("The email has no recipient. Enter an address under To.")
        }
        guard seen.count <= Self.recipientLimit else {
            throw ChannelFailure.rejected(
                "The email has \(seen.count) recipients; the limit is \(Self.recipientLimit).")
        }
    }

    private static func prefixed(_ subject: String, for action: Action) -> String {
        let known = action == .forward ? ["Fwd:", "Fw:"] : ["Re:", "Re :", "Aw:", "Sv:", "Antw:"]
        let hasPrefix = known.contains { subject.lowercased().hasPrefix($0.lowercased()) }
        return hasPrefix ? subject : HeaderText.line("\(known[0]) \(subject)")
    }
}
