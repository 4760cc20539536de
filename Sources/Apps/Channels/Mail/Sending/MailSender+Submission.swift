import Channels
import MailFormat

/// The one way by which a mailbox's mail leaves.
extension MailSender {
    func test() async throws -> String {
        if SampleOutbox.serves(mailbox, services) {
            return "The sample catches its emails, and shows them at /demo/mail."
        }
        try await MailConnection.using(.smtp, of: mailbox, context) { try await Submission($0, from: sender).test() }
        return "The SMTP server accepts mail from \(sender)."
    }

    /// Submits a mail with its own id as the last reference, which an answer repeats even if a relay has replaced the id.
    @discardableResult
    func submit(
        _ composed: ComposedMail, to recipients: [String],
        sign: @escaping @Sendable ([UInt8]) throws -> [UInt8] = { $0 }
    ) async throws -> SentPart {
        var mail = composed
        mail.references.append(mail.messageId)
        if SampleOutbox.serves(mailbox, services) { return SampleOutbox.add(mail, to: recipients, from: mailbox) }
        if mailbox.usesGraph { return try await GraphSubmission(mailbox, context).send(mail, to: recipients) }
        let acceptance = try await MailConnection.using(.smtp, of: mailbox, context) { [mail] in
            try await Submission($0, from: sender).send({ try sign(mail.encoded()) }, to: recipients)
        }
        return SentPart(id: mail.messageId, relayId: SMTPReplies.relayId(in: acceptance, replacing: mail.messageId))
    }
}
