import AppCore
import Channels
import Database
import Foundation
import HTMLText
import MailFormat
import MessageStore
import TandemSDK

/// Turns a conversation's message into a mail, holds it for review if a rule selects it, and submits it.
struct MailSender: Sendable {
    /// For all files that an agent attaches to one mail.
    private static let attachmentLimit = 25_000_000
    /// Bounds the files and originals of the mails that are being sent. Encoding them takes about five times as much.
    private static let transfers = TransferBudget(total: 128 << 20, perClient: 128 << 20)
    /// The sent mails from which one that answers nothing takes its subject and references.
    static let historyLimit = 20
    static let noServer = ChannelFailure.rejected("This mailbox cannot send, because it has no SMTP server.")

    let mailbox: Mailbox
    let context: ChannelContext

    init(_ mailbox: Mailbox, _ context: ChannelContext) {
        self.mailbox = mailbox
        self.context = context
    }

    var services: Services { context.services }
    var sender: String { HeaderText.address(mailbox.sending.fromAddress ?? mailbox.address) ?? mailbox.address }

    func parts(of message: OutgoingMessage) async throws -> [OutgoingPart] {
        if let notice = message.notice { return [try await part(of: notice, message)] }
        guard mailbox.canSend, let conversation = message.conversation else { throw Self.noServer }
        var target = try await target(of: message, in: conversation)
        guard let number = message.number else {
            try await requirePictures(of: message)
            let heading = try await heading(of: message, answering: target, in: conversation)
            try await requireConsent(of: heading)
            try await refuseListed(among: heading.recipients, of: message, in: conversation)
            return []
        }
        target = try await MailRedaction.catchUp(on: conversation, answering: target, services)
        let mail = try await record(message, answering: target, as: number, in: conversation)
        try await ReviewQueue(services: services).requireRelease(of: message.id)
        try await requireConsent(of: mail.heading)
        return [
            OutgoingPart(relayed: { [target] _ in try await send(message, mail, answering: target, in: conversation) })
        ]
    }

    /// Returns the recipients and subject that an action has unless the agent changes them.
    func defaults(
        of action: MailHeading.Action, answering received: ReceivedMessage?, customer: String, in conversation: String
    ) async throws -> MailHeading {
        var heading = MailHeading(action, answering: received?.details, customer: customer, isOwn: isOwn)
        if received == nil {
            let sent = try await OutgoingMail.list(in: conversation, limit: Self.historyLimit, services.database)
            heading.subject = sent.last { $0.heading.recipients.contains(customer) }?.heading.subject ?? ""
            if heading.subject.isEmpty {
                heading.subject = try await subject(ofForwardFrom: customer, in: conversation)
            }
        }
        // A copy to another of the centre's mailboxes would reach an agent as a customer's mail.
        let mailboxes = MailboxDirectory(services)
        for address in heading.cc where try await mailboxes.owner(ofRecipient: address, using: services.database) != nil
        {
            heading.cc.removeAll { $0 == address }
        }
        for address in heading.cc where try await isOptedOut(address) { heading.cc.removeAll { $0 == address } }
        return heading
    }

    func isOwn(_ address: String) -> Bool { address == sender || mailbox.owns(address) }

    private func isOptedOut(_ address: String) async throws -> Bool {
        try await Consents(services).state(of: address, on: context.channel) == .optedOut
    }

    /// Returns the mail to answer or forward. It is a third party's only if the agent has chosen it.
    private func target(of message: OutgoingMessage, in conversation: String) async throws -> ReceivedMessage? {
        guard message.options.inReplyTo == nil, message.inReplyTo?.isFrom(message.to) == false else {
            return message.inReplyTo
        }
        return try await ChannelConversation.among([conversation], in: services.database).first?
            .received(from: message.to, before: message.number ?? .max, in: services.database)
    }

    private func heading(
        of message: OutgoingMessage, answering target: ReceivedMessage?, in conversation: String
    ) async throws -> MailHeading {
        let options = message.options.mail
        let action = options?.action ?? (message.agent != nil && options?.to == nil ? .replyAll : .reply)
        let forwarded = try await forwardedSentMail(of: message, answering: target, in: conversation)
        guard action != .forward || target?.details["original"] != nil || forwarded != nil else {
            throw ChannelFailure.rejected("There is no email to forward.")
        }
        guard message.files.map(\.size).reduce(0, +) <= Self.attachmentLimit else {
            throw ChannelFailure.rejected(
                "An email can have \(Self.attachmentLimit / 1_000_000) MB of attachments at most.")
        }
        var heading = try await defaults(
            of: action, answering: target, customer: message.to, in: conversation)
        if let sent = forwarded?.sent.first { heading = MailHeading(forwarding: sent.mail) }
        // Otherwise a sender could aim automatic mail at any number of strangers through Reply-To (RFC
        // 3834, section 4).
        if message.agent == nil {
            heading.to = MailHeading(.reply, answering: nil, customer: message.to, isOwn: isOwn).to
        }
        try heading.apply(options, isOwn: isOwn)
        return heading
    }

    /// Returns nil unless the message forwards a sent mail.
    private func forwardedSentMail(
        of message: OutgoingMessage, answering target: ReceivedMessage?, in conversation: String
    ) async throws -> ForwardedMail? {
        guard message.options.mail?.action == .forward, target == nil, let number = message.options.inReplyTo else {
            return nil
        }
        return try await forwarded(sent: number, in: conversation)
    }

    private func requireConsent(of heading: MailHeading) async throws {
        for address in heading.recipients where try await isOptedOut(address) {
            throw ChannelFailure.rejected("\(address) has opted out of email.")
        }
    }

    /// Applies the do-not-contact lists to the recipients to whom the mail is no reply.
    private func refuseListed(
        among recipients: [String], of draft: OutgoingMessage, in conversation: String
    ) async throws {
        for address in recipients where address != draft.to {
            guard let reason = try await services.doNotContactRefusal(of: address, in: draft.divisions) else {
                continue
            }
            let received = try await ChannelConversation.among([conversation], in: services.database).first?
                .received(in: services.database)
            guard received?.contains(where: { $0.involves([address]) }) == true else {
                throw ChannelFailure.rejected(reason)
            }
        }
    }

    private func record(
        _ message: OutgoingMessage, answering target: ReceivedMessage?, as number: Int, in conversation: String
    ) async throws -> OutgoingMail {
        if let stored = try await OutgoingMail.read(message.id, in: services.database) { return stored }
        var mail = OutgoingMail(
            number: number, messageId: message.id + sender.drop { $0 != "@" },
            heading: try await heading(of: message, answering: target, in: conversation),
            inReplyTo: target.flatMap { $0.conversation == conversation ? $0.number : nil } ?? message.options.inReplyTo
        )
        let reviews = ReviewQueue(services: services)
        var request: ReviewQueue.Request?
        var signature: MailSignature?
        if let agent = message.agent {
            let name = try await name(of: agent)
            signature = try await MailSignature.filled(for: agent, named: name, mailbox, services)
            request = try await reviews.request(for: message, by: name, under: mailbox.sending.review)
        }
        mail.signature = signature?.text
        let signatureHTML = signature?.html
        let isPlain = message.options.mail?.html.map { $0 == SafeHTML(text: message.text).markup } ?? true
        mail.isFormatted = !isPlain || signatureHTML != nil
        try await services.database.transaction { [mail, request] transaction in
            try await mail.store(as: message.id, in: conversation, signatureHTML: signatureHTML, transaction)
            if let request { try await reviews.add(request, in: transaction) }
        }
        services.hub.publish(ConversationSignal.channel.on(conversation))
        return mail
    }

    private func name(of agent: String) async throws -> String {
        do {
            return try await services.cluster.client(forChannel: context.channel).agent(agent).name
        } catch let error as TandemError where error.status == 404 {
            return agent
        }
    }

    private func send(
        _ message: OutgoingMessage, _ mail: OutgoingMail, answering target: ReceivedMessage?, in conversation: String
    ) async throws -> SentPart {
        let isForward = mail.heading.action == .forward
        // The composer does not show the quote, so a third party's text must not reach anyone new through it.
        let isQuotable = target.map { $0.isFrom(message.to) || $0.involves(mail.heading.recipients) } ?? false
        // Automatic mail never quotes: with a forged sender, it would pass spam on.
        let quotes = !isForward && mailbox.sending.quoteHistory && message.agent != nil && isQuotable
        let quoted = quotes ? try await original(of: target) : nil
        var forwarded = try await forwardedSentMail(of: message, answering: target, in: conversation)
        if isForward, forwarded == nil { forwarded = try await self.forwarded(received: target) }
        let size = message.files.map(\.size).reduce(forwarded?.size ?? quoted?.size ?? 0, +)
        guard let reservation = try? Self.transfers.reserve(size, for: context.key) else {
            throw ChannelFailure.deferred("Too many large emails are being sent.")
        }
        defer { withExtendedLifetime(reservation) {} }

        var composed = try await compose(message, mail, answering: target, in: conversation)
        if let quoted { composed = try await adding(quoted, to: composed, isForward: false) }
        if let forwarded { composed = try await adding(forwarded, to: composed) }
        let sent = try await submit(composed, to: mail.heading.recipients)
        // A refused address is not offered again. An error here must not make the mail leave twice.
        try? await remember(mail.heading.recipients, of: message, answering: target, in: conversation)
        return sent
    }

    func envelope(_ messageId: String, at time: Date? = nil) -> ComposedMail {
        let name = mailbox.sending.fromName ?? mailbox.name
        var composed = ComposedMail(
            messageId: messageId, from: MailParty(name: name, address: sender), date: time ?? services.now)
        if sender != HeaderText.address(mailbox.address) {
            composed.replyTo = MailParty(name: name, address: mailbox.address)
        }
        return composed
    }

    /// Stores the recipients that the agent has entered. A customer's own contacts are offered to no other conversation.
    private func remember(
        _ recipients: [String], of message: OutgoingMessage, answering target: ReceivedMessage?, in conversation: String
    ) async throws {
        let entered = recipients.filter { $0 != message.to && target?.involves([$0]) != true }
        let cluster = services.cluster.client(forChannel: context.channel)
        guard !entered.isEmpty, let division = try await cluster.conversationIfPresent(conversation)?.division
        else { return }
        try await RecipientStore(database: services.database).add(
            entered, of: conversation, division: division, at: services.now)
    }
}
