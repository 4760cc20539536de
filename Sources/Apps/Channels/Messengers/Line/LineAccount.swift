import AppCore
import Channels
import Cryptography
import Foundation
import Hummingbird
import JSONDocuments

/// A LINE Official Account with the Messaging API. A customer's address is the id of a user, or of a group.
struct LineAccount: ChannelAccount {
    /// Which messages of group chats are received.
    enum Groups: String, Choice {
        case whenMentioned, always, never
    }

    static let channel = "line"
    static let info = KindInfo(
        channelPath: "line-accounts", title: "LINE accounts", singular: "LINE account",
        description: "Answer the chats of a LINE Official Account, with files, buttons and cards.")
    static let rules = accountRules([
        "consentKeywords": ConsentKeywords.optionalRule,
        "basicId": FieldRule(.text(2...40), title: "Basic ID", note: "The account's LINE ID, as @123abcde."),
        "channelId": FieldRule(
            .text(1...20), title: "Channel ID", note: "In LINE Official Account Manager, under Messaging API."),
        "channelSecret": FieldRule(.text(1...200), note: "From the same page.", isSecret: true),
        "groups": FieldRule(
            title: "Answer in groups", note: "After a mention, all messages arrive until the conversation ends.",
            standard: "whenMentioned"),
        "apiUrl": FieldRule(.text(1...500), title: "API URL", standard: "https://api.line.me"),
        "contentUrl": FieldRule(.text(1...500), title: "Content API URL", standard: "https://api-data.line.me"),
    ])

    let name: String
    let basicId: String
    let channelId: String
    let channelSecret: String?
    let groups: Groups
    let apiUrl: String
    let contentUrl: String
    let consentKeywords: ConsentKeywords?
    let sendingLimits: SendingLimits?
    let routing: ChannelRouting
    let division: String?

    /// The first letter stands for a user, a group or a multi-person chat.
    static func normalized(_ address: String) -> String? {
        address.nonBlank.flatMap { $0.wholeMatch(of: /[UCR][0-9a-f]{32}/) == nil ? nil : $0 }
    }

    var keywords: ConsentKeywords? { consentKeywords }
    var ownAddress: String { "@\(basicId.trimmingPrefix("@"))".lowercased() }
    var endpoints: [String: String?] { ["apiUrl": apiUrl, "contentUrl": contentUrl] }
    var requiredSecrets: [String: String?] { ["channelSecret": channelSecret?.nonBlank] }
    var hasWebhook: Bool { true }
    var pictures: PictureLimits { LineContent.pictures }
    var capabilities: ChannelCapabilities {
        ChannelCapabilities(
            messages: ContentLimits(
                textLength: 4 * LineContent.textLength, fileTypes: ["*/*"], quickReplies: 13,
                labelLength: LineContent.buttonLength, cards: true))
    }

    func problems() -> [FieldProblem] {
        channelId.wholeMatch(of: /[0-9]+/) == nil ? [FieldProblem("/channelId", "must be the channel's number")] : []
    }

    func testConnection(_ context: ChannelContext) async throws -> String {
        let api = LineAPI(account: self, context: context)
        let bot = try await api.get("info")
        let ids = ["basicId", "premiumId"].compactMap { bot[$0]?.text?.lowercased() }
        guard ids.contains(ownAddress) else {
            throw ChannelFailure.rejected("The channel belongs to \(ids.first ?? "nobody"), not to \(ownAddress).")
        }
        let webhook = try await api.send("channel/webhook/endpoint")
        guard webhook.isSuccess || webhook.status == 404 else { throw LineAPI.failure(webhook) }
        guard webhook.json["endpoint"]?.text == context.webhookURL else {
            throw ChannelFailure.rejected("No message will arrive. Set LINE's webhook URL to \(context.webhookURL).")
        }
        guard webhook.json["active"] == true else {
            throw ChannelFailure.rejected("No message will arrive. Turn on webhooks in LINE's response settings.")
        }
        let connected = "Connected to \(bot["displayName"]?.text ?? name) at \(ownAddress)."
        guard let quota = try await api.get("message/quota")["value"]?.integer else { return connected }
        let used = try await api.get("message/quota/consumption")["totalUsage"]?.integer ?? 0
        let usage = "\(used) of this month's \(quota) push messages are used."
        guard used < quota else { throw ChannelFailure.blocked("\(usage) \(LineAPI.quotaAdvice)") }
        return "\(connected) \(usage)"
    }

    func handle(_ webhook: WebhookRequest, _ context: ChannelContext) async throws -> Response {
        let expected = channelSecret?.nonBlank.map {
            Data(Secrets.hmac(webhook.body, key: Array($0.utf8))).base64EncodedString()
        }
        try webhook.require(webhook.header("X-Line-Signature"), equals: expected)
        let intake = LineIntake(api: LineAPI(account: self, context: context))
        for item in try webhook.json()["events"]?.list ?? [] {
            if let event = LineEvent(item) { try await intake.apply(event) }
        }
        return Response(status: .ok)
    }

    func parts(of message: OutgoingMessage, _ context: ChannelContext) async throws -> [OutgoingPart] {
        let files = try message.files.map { file in
            LineContent.file(
                file, at: try context.link(to: file, of: message), apiURL: context.services.settings.apiURL)
        }
        let quote = message.options.inReplyTo == nil ? nil : message.inReplyTo?.details[LineEvent.quoteToken]
        let requests = LineContent.requests(
            text: message.text, quoting: quote, files: files, cards: message.cards, replies: message.quickReplies)
        let sender = LineSender(api: LineAPI(account: self, context: context), chat: message.to)
        return requests.map { messages in
            var part = OutgoingPart { key in try await sender.send(messages, as: key) }
            part.isFree = { key in try await LineSendStore(chat: message.to, context).hasToken(for: key) }
            return part.idempotent()
        }
    }

    func names(of reference: String, in address: String, _ context: ChannelContext) async -> ProfileNames {
        await LineNames(api: LineAPI(account: self, context: context)).names(of: reference, in: address)
    }

    func download(_ reference: String, _ context: ChannelContext) async throws -> [UInt8] {
        try await LineAPI(account: self, context: context).content(of: reference)
    }
}
