import AppCore
import Channels
import Foundation
import JSONDocuments

/// A Telegram bot's private chats. A customer's address is their numeric user id.
struct TelegramBot: ChannelAccount {
    static let channel = "telegram"
    static let info = KindInfo(
        channelPath: "telegram-bots", title: "Telegram bots", singular: "Telegram bot",
        description: "Answer private chats with a Telegram bot. Tandem needs no public address for it.")
    static let rules = accountRules([
        "consentKeywords": ConsentKeywords.optionalRule,
        "username": FieldRule(.text(3...33), title: "Bot username", note: "For example @example_support_bot."),
        "token": FieldRule(.text(1...200), title: "Bot token", note: "From @BotFather.", isSecret: true),
        "apiUrl": FieldRule(.text(1...2_000), title: "Bot API URL", standard: "https://api.telegram.org"),
        "pollSeconds": LongPoll.rule,
    ])

    let name: String
    let username: String
    let token: String?
    let apiUrl: String
    let pollSeconds: Int
    let consentKeywords: ConsentKeywords?
    let routing: ChannelRouting
    let division: String?
    let sendingLimits: SendingLimits?

    /// Groups and channels have negative ids.
    static func normalized(_ address: String) -> String? {
        guard let id = Int64(address.nonBlank ?? ""), id > 0 else { return nil }
        return String(id)
    }

    var keywords: ConsentKeywords? { consentKeywords }
    var ownAddress: String { "@\(username.trimmingPrefix("@"))" }
    var endpoints: [String: String?] { ["apiUrl": apiUrl] }
    var requiredSecrets: [String: String?] { ["token": token] }
    var defaultLimits: SendingLimits { SendingLimits(perMinute: 30 * 60) }
    var pictures: PictureLimits { PictureLimits(types: ["image/jpeg", "image/png", "image/gif"]) }
    var isPolled: Bool { true }
    var pollReach: TimeInterval? { 86_400 }
    var capabilities: ChannelCapabilities {
        ChannelCapabilities(
            messages: ContentLimits(
                textLength: 4 * TelegramAPI.textLimit, fileTypes: ["*/*"], quickReplies: 13, cards: true,
                stickers: true))
    }

    func problems() -> [FieldProblem] {
        guard let token, token.wholeMatch(of: /[0-9]+:[A-Za-z0-9_-]+/) == nil else { return [] }
        return [FieldProblem("/token", "must be the bot's number, a colon and its key, without spaces")]
    }

    func testConnection(_ context: ChannelContext) async throws -> String {
        let api = TelegramAPI(self, context)
        let owner = "@\(try await api.call("getMe")["username"]?.text ?? "")"
        guard owner.lowercased() == ownAddress.lowercased() else {
            throw ChannelFailure.rejected("The token belongs to \(owner), not to \(ownAddress).")
        }
        guard try await api.call("getWebhookInfo")["url"]?.text?.nonBlank == nil else {
            throw ChannelFailure.rejected(
                "The bot sends its messages to another program's webhook. Remove that with the method deleteWebhook.")
        }
        return "Connected as \(owner)."
    }

    func parts(of message: OutgoingMessage, _ context: ChannelContext) async throws -> [OutgoingPart] {
        TelegramAPI(self, context).parts(of: message)
    }

    func download(_ reference: String, _ context: ChannelContext) async throws -> [UInt8] {
        try await TelegramAPI(self, context).download(reference)
    }

    /// Telegram deletes an update when a later request has a higher offset.
    func poll(_ context: ChannelContext) async throws -> TimeInterval {
        let api = TelegramAPI(self, context)
        let cursor = "offset/\(api.botID)"
        let offset = Int64(try await context.state(cursor) ?? "") ?? 0
        let request: JSONValue = [
            "offset": .integer(offset), "timeout": .integer(Int64(pollSeconds)),
            "allowed_updates": ["message", "edited_message", "callback_query", "message_reaction"],
        ]
        let updates = try await api.call("getUpdates", .json(request), timeoutSeconds: pollSeconds + 15).list ?? []
        let start = try await LongPoll.start(context).timeIntervalSince1970
        for update in updates where update["message"]?["date"]?.number ?? start >= start {
            if let message = TelegramUpdate(update, bot: api.botID).message { try await context.receive(message) }
        }
        if let last = updates.last?["update_id"]?.integer { try await context.setState(cursor, to: "\(last &+ 1)") }
        for id in updates.compactMap({ $0["callback_query"]?["id"] }) {
            // This only stops the button's progress indicator, and fails for an old query.
            _ = try? await api.call("answerCallbackQuery", .json(["callback_query_id": id]), timeoutSeconds: 2)
        }
        return LongPoll.pause
    }
}
