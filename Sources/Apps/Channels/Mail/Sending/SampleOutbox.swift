import AppCore
import Channels
import Desktop
import Foundation
import JSONDocuments
import MailFormat
import Synchronization

/// The demo shop's outgoing server, which exists only with `web.demo`. It delivers nothing, and holds the newest mails
/// until the process ends.
enum SampleOutbox {
    private struct SampleMail: APIModel {
        let time: Date
        let from: String
        let to: [String]
        let subject: String
        let text: String
        let division: String?
    }

    /// The host name that stands for this server.
    private static let keyword = "sample"
    private static let mailLimit = 50
    private static let textLimit = 20_000
    /// Newest first.
    private static let mails = Mutex<[SampleMail]>([])

    static var route: Route {
        Route(.get, "/demo/mails", "List the demo shop's sent emails", access: .permission(.useDesktop)) { _, user in
            ItemList(mails.withLock { $0 }.filter { $0.division.map(user.sees) ?? true })
        }
    }

    static func serves(_ mailbox: Mailbox, _ services: Services) -> Bool {
        services.settings.servesDemo && mailbox.smtp?.host == keyword
    }

    static func add(_ mail: ComposedMail, to recipients: [String], from mailbox: Mailbox) -> SentPart {
        let caught = SampleMail(
            time: mail.date, from: mailbox.address, to: recipients, subject: mail.subject,
            text: String(mail.text.prefix(textLimit)), division: mailbox.division)
        mails.withLock { $0 = [caught] + $0.prefix(mailLimit - 1) }
        return SentPart(id: mail.messageId)
    }
}
