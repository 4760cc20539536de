import Alerts
import AppCore
import Database
import JSONDocuments
import MailFormat
import Webhooks

/// A receiver of alerts outside Tandem. It holds everything that a delivery needs, because the database or a mailbox
/// can be what has failed.
struct AlertDestination: ConfigurationKind, Equatable {
    enum Transport: String, Choice {
        case mail, webhook, chat
    }

    enum Coverage: String, Choice {
        case operations, all
    }

    static let lastingChanges: LastingChanges = .changeAndDeletion
    static let info = KindInfo(
        path: "alert-destinations", title: "Alert destinations", singular: "alert destination",
        description: "Send alerts and recovery notices by email, to a webhook or to a team chat.",
        read: .manageHealth, write: .manageHealth, isShared: false)
    static let rules = [
        "name": FieldRule(.text(1...200)),
        "type": FieldRule(note: "Chat is an incoming webhook of Slack, Mattermost or Google Chat.", standard: "mail"),
        "to": FieldRule(.text(3...320), title: "Recipients", count: 0...20, unique: ""),
        "from": FieldRule(.text(3...320), title: "Sender address"),
        "smtp": FieldRule(title: "SMTP server"),
        "smtpPassword": FieldRule(.text(1...1_000), title: "SMTP password", isSecret: true),
        "url": FieldRule(.text(1...2_000), title: "URL", note: "Receives each notice as a CloudEvent."),
        "secret": FieldRule(.text(1...200), title: "Signing secret", widget: .signingSecret, isSecret: true),
        "chatUrl": FieldRule(.text(1...2_000), title: "Incoming webhook URL", isSecret: true),
        "minimumSeverity": FieldRule(standard: "warning"),
        "coverage": FieldRule(
            note: "Operations: the alerts that only administrators get. All adds those of supervisors and planners.",
            standard: "operations"),
        "intervalSeconds": FieldRule(
            .integer(1...86_400), note: "At most one notice in this time. Changes are collected.", standard: 60),
        "reminderHours": FieldRule(
            .integer(0...720), note: "Repeats alerts that are not acknowledged. 0 sends no reminder.", standard: 24),
        "paused": FieldRule(standard: false),
    ]
    private static let limit = 20

    let name: String
    let type: Transport
    let to: [String]?
    let from: String?
    let smtp: AlertMailServer?
    let smtpPassword: String?
    let url: String?
    let secret: String?
    let chatUrl: String?
    let minimumSeverity: Alert.Severity
    let coverage: Coverage
    let intervalSeconds: Int
    let reminderHours: Int
    let paused: Bool

    var secretDestination: [String] { smtp?.secretDestination ?? [] }

    var pace: Announcements.Pace {
        .init(interval: Double(intervalSeconds), reminder: reminderHours == 0 ? nil : Double(reminderHours) * 3_600)
    }

    func problems(checkedWith services: Services) -> [FieldProblem] {
        switch type {
        case .mail: mailProblems(services.outbound.policy)
        case .webhook: SignedEndpoint.problems(url: url ?? "", at: "/url", secret: secret, at: "/secret", services)
        case .chat: chatUrl.flatMap(services.outbound.policy.problem).map { [FieldProblem("/chatUrl", $0)] } ?? []
        }
    }

    private func mailProblems(_ policy: AddressPolicy) -> [FieldProblem] {
        let addresses = [("/from", from ?? "")] + (to ?? []).enumerated().map { ("/to/\($0)", $1) }
        var problems = addresses.filter { HeaderText.address($0.1) == nil }
            .map { FieldProblem($0.0, "must be one email address, without a name") }
        if to?.isEmpty ?? true { problems.append(FieldProblem("/to", "needs at least one address")) }
        guard let smtp else { return problems + [FieldProblem("/smtp", "is required for email")] }
        return problems + smtp.problems(at: "/smtp", policy)
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        guard let new else { return try await AnnouncementStore(database: transaction).delete(id) }
        guard new.type != .chat || new.chatUrl != nil else { throw Problem.invalid("/chatUrl", "is required for chat") }
        try await transaction.lock("alert destination count")
        guard try await ConfigurationStore<Self>(services).count(in: transaction) <= limit else {
            throw Problem.conflict("There can be at most \(limit) alert destinations. Delete one first.")
        }
    }
}
