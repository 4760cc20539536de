import AppCore
import Channels
import Foundation
import MailFormat
import MessageStore
import TandemSDK

/// The content of a forward: a received mail's original, or a sent mail, which is written again from its message.
extension MailSender {
    /// A sent mail with its message.
    struct SentMail {
        let mail: OutgoingMail
        let message: OutgoingMessage
    }

    /// A forward with the forwards inside it, outermost first, and the received mail in the innermost.
    struct ForwardedMail {
        var sent: [SentMail] = []
        var original: StoredFile?

        var size: Int { sent.flatMap(\.message.files).map(\.size).reduce(original?.size ?? 0, +) }
    }

    /// The most sent forwards inside each other.
    private static let nestingLimit = 5
    private static let missing = ChannelFailure.rejected("The email to forward no longer exists.")

    /// Reads a sent mail of the conversation, and whatever it has forwarded.
    /// - Throws: a rejection if any of that is missing or redacted, or has not passed its review.
    func forwarded(sent number: Int, in conversation: String) async throws -> ForwardedMail {
        var forwarded = ForwardedMail()
        var next = number
        while let mail = try await OutgoingMail.read(next, in: conversation, services.database) {
            guard forwarded.sent.count < Self.nestingLimit else {
                throw ChannelFailure.rejected(
                    "This email has been forwarded \(Self.nestingLimit) times. Forward the first one instead.")
            }
            forwarded.sent.append(try await sent(mail, in: conversation))
            guard mail.heading.action == .forward else { return forwarded }
            guard let inner = mail.inReplyTo else { throw Self.missing }
            next = inner
        }
        guard !forwarded.sent.isEmpty else { throw ChannelFailure.rejected("There is no email to forward.") }
        let received = try await ChannelConversation.among([conversation], in: services.database).first?
            .received(number: next, in: services.database)
        forwarded.original = try await original(of: received)
        guard forwarded.original != nil else { throw Self.missing }
        return forwarded
    }

    func forwarded(received: ReceivedMessage?) async throws -> ForwardedMail {
        guard let original = try await original(of: received) else { throw Self.missing }
        return ForwardedMail(original: original)
    }

    /// Appends the forwarded mail. A sent one has its signature and files, but neither its Bcc nor its quoted history.
    func adding(_ forwarded: ForwardedMail, to mail: ComposedMail) async throws -> ComposedMail {
        guard let sent = forwarded.sent.first, let conversation = sent.message.conversation else {
            guard let original = forwarded.original else { return mail }
            return try await adding(original, to: mail, isForward: true)
        }
        let inner = ForwardedMail(sent: Array(forwarded.sent.dropFirst()), original: forwarded.original)
        let own = try await compose(sent.message, sent.mail, answering: nil, in: conversation, at: sent.message.time)
        let copy = try await adding(inner, to: own)
        let zone = try await services.timeZone()
        return try await FileWork.forSize(forwarded.size).run {
            let bytes = copy.encoded()
            let forwarding = MailForwarding(in: mail, zone: zone)
            guard var composed = try forwarding.forward(bytes, MailReading.mail(in: bytes)) else {
                throw ChannelFailure.rejected("The email is too large or complex to be forwarded.")
            }
            composed.references = [sent.mail.messageId]
            composed.inReplyTo = nil
            return composed
        }
    }

    func original(of received: ReceivedMessage?) async throws -> StoredFile? {
        guard let received, let id = received.details["original"] else { return nil }
        return try await Attachments(services).files([id], in: received.conversation).first
    }

    private func sent(_ mail: OutgoingMail, in conversation: String) async throws -> SentMail {
        let id = String(mail.messageId.prefix { $0 != "@" })
        guard try await [.approved, nil].contains(ReviewStore(services).review(id)?.state) else {
            throw ChannelFailure.rejected("An email that has not passed its review cannot be forwarded.")
        }
        let cluster = services.cluster.client(forChannel: context.channel)
        guard let posted = try await cluster.message(mail.number, in: conversation), posted.redacted != true else {
            throw Self.missing
        }
        let html = try await ReplyHTML(of: mail.number, in: conversation).read(in: services.database)
        let ids = posted.attachments.filter { $0.redacted != true }.compactMap(Attachments.fileID)
        let files = try await Attachments(services).files(ids, in: conversation)
        let message = OutgoingMessage(copyOf: posted, html: html, files: files, id: id, in: conversation)
        return SentMail(mail: mail, message: message)
    }
}
