import AppCore
import Channels
import Foundation
import MailFormat

/// Relates an arriving mail to the mailbox's earlier mail, also if other systems have replaced or dropped its ids.
struct MailThreads {
    /// A subject identifies a sent mail for this long.
    private static let answerPeriod: TimeInterval = 30 * 86_400
    /// Servers give up on a mail after five days.
    private static let bouncePeriod: TimeInterval = 6 * 86_400
    /// The mails from one address that get an automatic response. One without a response ends a loop, so the daily
    /// limit also stops a responder that takes most of an hour.
    private static let responsesPerHour = 10
    static let responsesPerDay = 30

    private let mailbox: Mailbox
    private let context: ChannelContext
    private var services: Services { context.services }
    private var own: MailSender { MailSender(mailbox, context) }

    init(_ mailbox: Mailbox, _ context: ChannelContext) {
        self.mailbox = mailbox
        self.context = context
    }

    /// Returns the key of the thread that the mail's ids name. Without one, it is the thread in which its sender has
    /// got a mail with the subject that it answers.
    func thread(of mail: ParsedMail) async throws -> String? {
        if let key = try await context.threadKey(referredToBy: mail.references.reversed()) { return key }
        let subject = mail.replySubject
        // Anyone can guess a subject, so replies must go back to the address that the thread has.
        guard subject.mayAnswer, let address = mail.from?.address,
            mail.replyTo.allSatisfy({ Mailbox.candidates(for: $0.address).contains(address) })
        else { return nil }
        // The mails about different chats have the same subject.
        guard try ChatMailID.chat(among: mail.references, from: address, services) == nil else { return nil }
        return try await newestSent(to: address, within: Self.answerPeriod, whose: subject.answers)?.threadKey
    }

    /// Whether it is one of the mailbox's sent mails, which has come back without its `X-Loop`.
    func isOwn(_ mail: ParsedMail) async throws -> Bool {
        let addresses = [mail.from?.address].compactMap(\.self) + mail.replyTo.map(\.address)
        guard addresses.contains(where: own.isOwn) else { return false }
        return try await context.sentId(among: [mail.messageId, mail.selfReference].compactMap(\.self)) != nil
    }

    /// Whether an address has written so rarely that an automatic response cannot be part of a loop.
    func allowsResponse(to address: String) async throws -> Bool {
        let now = services.now
        let times = try await context.arrivals(inThreadsOf: address, since: now - 86_400, limit: Self.responsesPerDay)
        return times.count < Self.responsesPerDay && times.count { $0 > now - 3_600 } < Self.responsesPerHour
    }

    /// Marks the mail that has bounced as failed.
    /// - Parameter isBlock: pauses the mailbox instead, which sends the mail again later.
    func apply(_ bounce: Bounce, isBlock: Bool) async throws {
        let failure: ReceiptState =
            isBlock
            ? .blocked("The provider has returned an email: \(bounce.reason)")
            : .failed("Not delivered to \(bounce.recipient ?? "the recipient"): \(bounce.reason)")
        // A bounce can overtake the record of its mail, for which the receipt then waits.
        let domain = own.sender.drop { $0 != "@" }
        let unrecorded = bounce.messageIds.first { $0.hasSuffix(domain) }
        if let id = try await context.sentId(among: bounce.messageIds) ?? unrecorded {
            // An alias still exists if one of its members does not.
            if bounce.isForBadAddress {
                try await context.suppressRecipient(ofNotice: id, ifAt: bounce.finalRecipient, source: "bounce")
            }
            return try await context.report(failure, of: id)
        }
        // A guess could send a delivered mail again.
        guard !isBlock || bounce.messageIds.isEmpty else { return }
        // With an unknown id and no subject, it may be about a mail that someone else has sent from this address.
        guard let address = bounce.recipient, bounce.subject != nil || bounce.messageIds.isEmpty else { return }
        let sent = try await newestSent(to: address, within: Self.bouncePeriod) { subject in
            bounce.subject.map { ReplySubject($0, hasParent: true).answers(subject) } ?? true
        }
        // Anyone can write such a bounce, so it suppresses no address.
        if let sent { try await context.report(failure, of: sent.externalId) }
    }

    /// Suppresses the recipient who has marked a notice as spam, if the mail reports that.
    /// The notice's id names the recipient, because providers leave the address out and anyone could write one.
    func applySpamComplaint(in mail: ParsedMail) async throws {
        guard let id = try await context.sentId(among: Bounce.idsOfSpamComplaint(in: mail)) else { return }
        try await context.suppressRecipient(ofNotice: id, ifAt: nil, source: "provider")
    }

    private func newestSent(
        to address: String, within period: TimeInterval, whose isWanted: (_ subject: String) -> Bool
    ) async throws -> SentMessage? {
        for sent in try await context.sent(inThreadsOf: address, since: services.now - period) {
            if let subject = try await subject(of: sent, to: address), isWanted(subject) { return sent }
        }
        return nil
    }

    /// Returns nil for a mail that went only to others.
    private func subject(of sent: SentMessage, to address: String) async throws -> String? {
        guard !sent.isNotice else {
            let cluster = services.cluster.client(forChannel: context.channel)
            return try await cluster.conversationIfPresent(sent.conversation).map { $0.attributes["subject"] ?? "" }
        }
        let heading = try await OutgoingMail.read(sent.number, in: sent.conversation, services.database)?.heading
        return heading?.recipients.contains(address) == true ? heading?.subject : nil
    }
}
