import AppCore
import Channels
import Database
import Foundation
import HTMLText
import JSONDocuments
import MailFormat
import MessageStore
import TandemSDK

/// An address that customers write to. Its mail arrives at the listeners, or is fetched by IMAP or Graph.
struct Mailbox: ChannelAccount {
    enum Handling: String, Choice {
        case review, route
    }

    static let channel = "email"
    static let info = KindInfo(
        channelPath: "mailboxes", title: "Mailboxes", singular: "Mailbox",
        description: "Email addresses at Microsoft 365, Google or another provider, or on your own domain.")
    static let rules = accountRules([
        "address": FieldRule(.text(3...254), note: "Plus addresses, such as help+42@example.com, reach it too."),
        "aliases": FieldRule(
            .text(3...254), note: "Further addresses, such as one that your mail server forwards to.", standard: [],
            count: 0...50, unique: ""),
        "provider": FieldRule(note: "For a mailbox at Microsoft 365 or Google."),
        "consent": FieldRule(
            .text(1...100), note: "With a provider: the id of a consent that has connected this mailbox.",
            isSecret: true),
        "imap": FieldRule(title: "Incoming server (IMAP)", note: "Only for a mailbox at a provider."),
        "imapPassword": secret("IMAP password"),
        "imapFolder": FieldRule(.text(1...200), title: "Folder", standard: "INBOX"),
        "pollSeconds": FieldRule(.integer(1...3_600), title: "Seconds between checks", standard: 30),
        "smtp": FieldRule(title: "Outgoing server (SMTP)", note: "Without it, the mailbox cannot send."),
        "smtpPassword": secret("SMTP password"),
        "oauth": FieldRule(title: "OAuth client", note: "For servers whose authentication is OAuth."),
        "clientSecret": secret("OAuth client secret"),
        "refreshToken": secret("OAuth refresh token", note: "Without it, the client credentials grant is used."),
        "sending": FieldRule(standard: [:]),
        "spam": FieldRule(
            note: "Email that your filter has marked. Review holds it for a supervisor.", standard: "review"),
        "lists": FieldRule(
            title: "Mailing lists and newsletters", note: "They never get an automatic response.", standard: "route"),
        "staffDomains": FieldRule(
            .text(3...253), note: "Of your colleagues and contact forms. By default those of the addresses.",
            count: 0...50, unique: ""),
        "authenticationServer": FieldRule(
            .text(1...253), title: "Server that checks senders",
            note: "Its id in Authentication-Results, such as mx.example.com. Google's and Microsoft's are known."),
        "routeByClaim": FieldRule(
            title: "Route by unverified addresses",
            note: "Anyone who enters a customer's address in a form then gets that customer's priority and last agent."),
    ])

    let name: String
    let address: String
    let aliases: [String]
    let provider: MailProvider?
    var consent: String?
    let imap: MailServer?
    var imapPassword: String?
    let imapFolder: String
    let pollSeconds: Int
    let smtp: MailServer?
    var smtpPassword: String?
    let oauth: MailOAuthClient?
    var clientSecret: String?
    let refreshToken: String?
    let sending: SendingSettings
    let spam: Handling
    let lists: Handling
    let staffDomains: [String]?
    let authenticationServer: String?
    let routeByClaim: Bool?
    let routing: ChannelRouting
    let division: String?
    let sendingLimits: SendingLimits?

    static func normalized(_ address: String) -> String? { MailParty.normalized(address) }

    var ownAddress: String { Self.normalized(address) ?? address }
    /// The normalized address, and then the aliases.
    var addresses: [String] { ([address] + aliases).compactMap(Self.normalized) }
    var mediaType: String { "email" }
    var capabilities: ChannelCapabilities {
        let fileBytes = GraphSubmission.fileLimit(of: self) ?? Attachments.sizeLimit
        let content = ContentLimits(textLength: 32_768, fileTypes: ["*/*"], fileBytes: fileBytes)
        return ChannelCapabilities(messages: content, initiation: canSend ? .always : .never)
    }
    var retryPeriod: TimeInterval { 3 * 86_400 }
    var defaultLimits: SendingLimits {
        usesGraph ? GraphSubmission.limits : KnownMailHost.limits(of: outgoingServer?.host ?? "")
    }
    var isPolled: Bool { imap != nil || provider != nil }
    var endpoints: [String: String?] {
        [
            "oauth/tokenUrl": oauth?.tokenUrl, "provider/signInUrl": provider?.signInUrl,
            "provider/graphUrl": provider?.graphUrl,
        ]
    }
    var newValues: [String] { provider == nil ? [] : ["/provider"] }

    var secretDestination: [String] {
        let servers = [
            imap.map { "\($0.url(for: .imap)) \($0.security)" }, smtp.map { "\($0.url(for: .smtp)) \($0.security)" },
        ]
        return (servers + [oauth?.tokenUrl]).compactMap(\.self) + grantDestination
    }

    var requiredSecrets: [String: String?] {
        guard provider == nil else { return ["clientSecret": clientSecret, "consent": consent] }
        var secrets: [String: String?] = [:]
        if imap?.authentication == .password { secrets.updateValue(imapPassword, forKey: "imapPassword") }
        if smtp?.authentication == .password, smtp?.username != nil {
            secrets.updateValue(smtpPassword, forKey: "smtpPassword")
        }
        if usesOAuth, refreshToken == nil { secrets.updateValue(clientSecret, forKey: "clientSecret") }
        return secrets
    }

    private var usesOAuth: Bool { imap?.authentication == .oauth || smtp?.authentication == .oauth }

    /// Returns the normalized address, and then the same without its `+tag`.
    static func candidates(for text: String) -> [String] {
        guard let address = normalized(text), let at = address.lastIndex(of: "@") else { return [] }
        guard let plus = address[..<at].firstIndex(of: "+") else { return [address] }
        return [address, String(address[..<plus] + address[at...])]
    }

    func owns(_ address: String) -> Bool { !Set(addresses).isDisjoint(with: Self.candidates(for: address)) }

    /// Returns the field of an element of ``addresses``.
    static func pointer(ofAddress index: Int) -> String { index == 0 ? "/address" : "/aliases/\(index - 1)" }

    func problems() -> [FieldProblem] {
        var problems = sending.problems() + senderProblems()
        for (index, text) in ([address] + aliases).enumerated() {
            guard Self.normalized(text) == nil || text.contains(where: { $0.isWhitespace || "<(:".contains($0) }) else {
                continue
            }
            problems.append(FieldProblem(Self.pointer(ofAddress: index), "must be one address, as help@example.com"))
        }
        problems += imap?.problems(at: "/imap") ?? []
        problems += smtp?.problems(at: "/smtp") ?? []
        if usesOAuth, oauth == nil, provider == nil {
            problems.append(FieldProblem("/oauth", "is required for OAuth authentication"))
        }
        return problems + providerProblems
    }

    var senderBasis: CustomerBasis { .senderAddress }

    func contact(of address: String, _ context: ChannelContext) -> NewConversation.Contact { .init(email: address) }

    func testConnection(_ context: ChannelContext) async throws -> String {
        if let provider { return try await testGrant(at: provider, context) }
        let receiving =
            imap == nil
            ? try MailListeners.describe(context.services.settings.mail) : try await IMAPPoller(self, context).test()
        guard smtp != nil else { return "\(receiving) The mailbox has no outgoing server, so it cannot send." }
        return "\(receiving) \(try await MailSender(self, context).test())"
    }

    func prepare(_ text: inout String, _ options: inout ReplyOptions, _ context: ChannelContext) async throws {
        if let mail = options.mail, mail.action == nil, try await context.services.cluster.isUpgrading() {
            options.mail?.action = mail.to == nil ? .replyAll : .reply
        }
        guard let written = options.mail?.html else { return }
        guard let html = try await SafeHTML.read(written, keepsLayout: false) else {
            throw Problem.invalid("/options/mail/html", SafeHTML.tooComplex)
        }
        text = try await FileWork.forSize(written.utf8.count).run { html.text }
        options.mail?.html = html.markup
    }

    func parts(of message: OutgoingMessage, _ context: ChannelContext) async throws -> [OutgoingPart] {
        try await MailSender(self, context).parts(of: message)
    }

    func poll(_ context: ChannelContext) async throws -> TimeInterval {
        try await GrantExpiry.watch(self, context)
        let isComplete = try await usesGraph ? GraphPoller(self, context).poll() : IMAPPoller(self, context).poll()
        return isComplete ? TimeInterval(pollSeconds) : 0
    }

    func willSave(as id: String, _ services: Services, in transaction: Transaction) async throws {
        try await sending.review.checkQueues(in: division, services)
        try await MailboxDirectory(services).claimAddresses(of: self, id: id, in: transaction)
        try await GrantStore(services).assign(to: self, id: id, in: transaction)
        try await GraphCursor.prepare(for: self, id: id, in: transaction)
        try await IMAPCursor.prepare(for: self, id: id, in: transaction)
    }

    static func willDelete(_ id: String, _ services: Services, in transaction: Transaction) async throws {
        try await GrantStore(services).assign(to: nil, id: id, in: transaction)
        try await GraphCursor.prepare(for: nil, id: id, in: transaction)
    }

    private static func secret(_ title: String, note: String? = nil) -> FieldRule {
        FieldRule(.text(1...8_000), title: title, note: note, isSecret: true)
    }
}
