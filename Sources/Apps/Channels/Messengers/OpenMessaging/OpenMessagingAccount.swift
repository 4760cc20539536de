import AppCore
import Channels
import Hummingbird
import JSONDocuments

/// Any messenger, connected through an integrator's bridge.
struct OpenMessagingAccount: ChannelAccount {
    static let channel = "open-messaging"
    static let lastingChanges: LastingChanges = .deletionWithSecret
    static let info = KindInfo(
        channelPath: "open-messaging-accounts", title: "Open messaging", singular: "open messaging account",
        description: "Connect your own app or any other messenger through signed webhooks.")
    static let rules = accountRules(OpenBridge.rules).merging([
        "consentKeywords": ConsentKeywords.optionalRule,
        "content": FieldRule(note: "Agents can send only what the bridge can deliver.", standard: [:]),
        "windowHours": FieldRule(
            .integer(1...8_760), title: "Reply window (hours)",
            note: "Set it if the platform allows replies only for some time after the customer's last message."),
    ]) { $1 }

    let name: String
    let url: String
    let secret: String?
    let content: OpenContent
    let windowHours: Int?
    let consentKeywords: ConsentKeywords?
    let routing: ChannelRouting
    let division: String?
    let sendingLimits: SendingLimits?

    static func normalized(_ address: String) -> String? { OpenAddress(address)?.description }

    var keywords: ConsentKeywords? { consentKeywords }
    var confirmsConsent: Bool { consentKeywords != nil }
    var ownAddress: String { name }
    var endpoints: [String: String?] { ["url": url] }
    var requiredSecrets: [String: String?] { ["secret": secret] }
    var hasWebhook: Bool { true }
    var capabilities: ChannelCapabilities {
        ChannelCapabilities(
            messages: content.limits, windowHours: windowHours, initiation: windowHours == nil ? .withOptIn : .never)
    }

    func problems() -> [FieldProblem] { OpenBridge.problems(ofSecret: secret) + content.problems(at: "/content") }

    func testConnection(_ context: ChannelContext) async throws -> String { try await bridge(context).ping() }

    func parts(of message: OutgoingMessage, _ context: ChannelContext) async throws -> [OutgoingPart] {
        try bridge(context).parts(of: message)
    }

    func handle(_ webhook: WebhookRequest, _ context: ChannelContext) async throws -> Response {
        let bridge = bridge(context)
        return try await bridge.handle(bridge.verified(webhook)) { message in
            guard message.visibility == .private else {
                throw Problem.invalid("/visibility", "must be private; public posts need an open social account")
            }
            try await context.receive(message.incoming(context))
        }
    }

    private func bridge(_ context: ChannelContext) -> OpenBridge { OpenBridge(url: url, secret: secret, context) }
}
