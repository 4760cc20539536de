import AppCore
import Channels
import Hummingbird
import JSONDocuments
import Messengers

/// Any social network, forum or review site, connected through an integrator's bridge.
struct OpenSocialAccount: ChannelAccount {
    static let channel = SocialPlatform.open.rawValue
    static let lastingChanges: LastingChanges = .deletionWithSecret
    static let info = KindInfo(
        channelPath: "open-social-accounts", title: "Open social", singular: "open social account",
        description: "Connect any other network, forum or review site through signed webhooks.")
    static let rules = accountRules(OpenBridge.rules).merging([
        "consentKeywords": ConsentKeywords.optionalRule,
        "content": FieldRule(note: "Agents can send only what the bridge can deliver.", standard: [:]),
        "privateMessages": FieldRule(note: "Turn it off if the platform has only public replies.", standard: true),
    ]) { $1 }

    let name: String
    let url: String
    let secret: String?
    let privateMessages: Bool
    let content: OpenContent
    let consentKeywords: ConsentKeywords?
    let routing: ChannelRouting
    let division: String?
    let sendingLimits: SendingLimits?

    static func normalized(_ address: String) -> String? { OpenAddress(address)?.description }

    var keywords: ConsentKeywords? { consentKeywords }
    var confirmsConsent: Bool { consentKeywords != nil }
    var ownAddress: String { name }
    var mediaType: String { "social" }
    var endpoints: [String: String?] { ["url": url] }
    var requiredSecrets: [String: String?] { ["secret": secret] }
    var hasWebhook: Bool { true }
    var capabilities: ChannelCapabilities {
        ChannelCapabilities(
            messages: privateMessages ? content.limits : nil, posts: content.limits,
            initiation: privateMessages ? .withOptIn : .never)
    }

    func problems() -> [FieldProblem] { OpenBridge.problems(ofSecret: secret) + content.problems(at: "/content") }

    func testConnection(_ context: ChannelContext) async throws -> String { try await bridge(context).ping() }

    func parts(of message: OutgoingMessage, _ context: ChannelContext) async throws -> [OutgoingPart] {
        try bridge(context).parts(of: message)
    }

    func handle(_ webhook: WebhookRequest, _ context: ChannelContext) async throws -> Response {
        let bridge = bridge(context)
        let intake = SocialIntake(context)
        let event = try bridge.verified(webhook)
        if event["type"]?.text == "searchTerms" {
            let terms = try await intake.searchTerms().map { JSONValue.text($0) }
            return Response(200, JSONValue.fields(["terms": .list(terms)]).encoded)
        }
        let (facts, rest) = try OpenPostFacts.split(event)
        return try await bridge.handle(rest) { message in
            if message.visibility == .private {
                guard privateMessages else {
                    throw Problem.invalid("/visibility", "must be public, because the account has no private messages")
                }
                guard facts.addressed else {
                    throw Problem.invalid("/addressed", "can be false only for a public post")
                }
            }
            var post = facts.post(of: try await message.incoming(context), now: context.services.now)
            post.parent = message.inReplyTo
            try await intake.receive(post)
        }
    }

    private func bridge(_ context: ChannelContext) -> OpenBridge { OpenBridge(url: url, secret: secret, context) }
}
