import Alerts
import AppCore
import Channels
import MailFormat

/// Sends a plain notice to a user. It belongs to no conversation, and no opt-out applies.
package enum StaffMail {
    /// - Parameter id: makes the Message-ID, by which mail programs recognise a repetition.
    package static func send(
        _ text: String, subject: String, to address: String, from mailbox: String, id: String, _ services: Services
    ) async throws {
        try await send(StaffNotice(id: id, to: address, subject: subject, text: text), from: mailbox, services)
    }

    static func send(_ notice: StaffNotice, from mailbox: String, _ services: Services) async throws {
        // Every agent can read the sample's outbox, and a notice can hold a link that signs its recipient in.
        guard let account = try await ConfigurationStore<Mailbox>(services).document(mailbox, in: services.database),
            account.canSend, !SampleOutbox.serves(account, services)
        else { throw MailSender.noServer }
        let context = ChannelContext(account, id: mailbox, services)
        let sender = MailSender(account, context)
        let mail = notice.filling(sender.envelope(notice.id + sender.sender.drop { $0 != "@" }))
        try await sender.submit(mail, to: mail.to)
    }
}
