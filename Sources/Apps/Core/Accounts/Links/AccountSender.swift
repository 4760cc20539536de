import Alerts
import AppCore
import Database
import JSONDocuments
import MailFormat

/// The way by which invitations, reset links, reports and users' alerts are mailed.
///
/// No mailbox is used until an administrator of users chooses it: the server that sends a link can also read it.
package struct AccountSender: ConfigurationKind {
    enum Transport: String, Choice {
        case mailbox, smtp
    }

    package static let lastingChanges: LastingChanges = .changeAndDeletion
    package static let info = KindInfo(
        path: "account-senders", title: "Account email", singular: "account email sender",
        description: "Sends invitations, password reset links, scheduled reports and people's alerts.",
        read: .manageUsers, write: .manageUsers, isShared: false)
    package static let rules = [
        "name": FieldRule(.text(1...100), standard: "Invitations and password resets"),
        "type": FieldRule(title: "Send through", standard: "mailbox"),
        "mailbox": FieldRule(.identifier, references: "mailboxes"),
        "from": FieldRule(.text(3...320), title: "Sender address"),
        "smtp": FieldRule(title: "SMTP server"),
        "smtpPassword": FieldRule(.text(1...1_000), title: "SMTP password", isSecret: true),
        "attachmentMegabytes": FieldRule(
            .number(0...20, step: nil), title: "Largest attachment (MB)", note: "A larger report is sent as a link.",
            standard: 10),
    ]

    let name: String
    let type: Transport
    let mailbox: String?
    let from: String?
    let smtp: AlertMailServer?
    let smtpPassword: String?
    let attachmentMegabytes: Double

    /// In bytes.
    package var attachmentLimit: Int { Int(attachmentMegabytes * 1_000_000) }
    package var secretDestination: [String] { smtp?.secretDestination ?? [] }

    package static func current(_ services: Services) async throws -> Self? {
        try await ConfigurationStore<Self>(services).readableDocuments(in: services.database).first?
            .document
    }

    package func problems(checkedWith services: Services) async throws -> [FieldProblem] {
        guard type == .smtp else {
            guard let mailbox else { return [FieldProblem("/mailbox", "is required")] }
            let canSend = try await services.providers(of: (any StaffMailer.Type).self).first?.canSend(
                from: mailbox, services)
            return canSend == true ? [] : [FieldProblem("/mailbox", "must be a mailbox that can send")]
        }
        let isAddress = from.flatMap(HeaderText.address) != nil
        return (isAddress ? [] : [FieldProblem("/from", "must be one email address, without a name")])
            + (smtp?.problems(at: "/smtp", services.outbound.policy) ?? [FieldProblem("/smtp", "is required")])
    }

    package static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard try await ConfigurationStore<Self>(services).count(in: transaction) <= 1 else {
            throw Problem.conflict("Account email has one sender. Change the existing one.")
        }
    }

    package func send(_ notice: StaffNotice, _ services: Services) async throws {
        if type == .mailbox, let mailbox, let mailer = services.providers(of: (any StaffMailer.Type).self).first {
            return try await mailer.send(notice, from: mailbox, services)
        }
        guard type == .smtp, let smtp, let sender = from.flatMap(HeaderText.address),
            let mailer = services.providers(of: (any AlertMailer.Type).self).first
        else { throw UnreadableData(reason: "The sender of account email has no mailbox or SMTP server") }
        let mail = notice.filling(
            ComposedMail(
                messageId: notice.id + sender.drop { $0 != "@" }, from: MailParty(name: "Tandem", address: sender),
                date: services.now))
        try await mailer.submit(
            mail.encoded(), from: sender, to: mail.to, through: smtp, password: smtpPassword, services)
    }
}
