import AppCore
import Foundation
import JSONDocuments
import TextAnalysis

/// Names a bot of Amazon Lex V2.
struct LexBot: APIModel {
    private static let name = Schema.text(1...128)
    static let rules = [
        "region": FieldRule(name, note: "Such as eu-west-1."), "botId": FieldRule(name, title: "Bot ID"),
        "aliasId": FieldRule(name, title: "Alias ID", note: "TSTALIASID is the draft."),
        "localeId": FieldRule(name, title: "Locale ID", standard: "en_US"),
        "accessKeyId": FieldRule(name, title: "Access key ID"),
        "endpoint": FieldRule(.text(1...2_000), note: "Replaces the region's address, as for a private endpoint."),
    ]

    let region: String
    let botId: String
    let aliasId: String
    var localeId: String
    let accessKeyId: String
    let endpoint: String?

    /// The names become parts of a URL and a header.
    var problems: [FieldProblem] {
        let id = (shape: /[0-9A-Za-z]{10}/, rule: "must be an ID of ten letters and digits, not a name")
        let fields = [
            ("region", region, /[a-z]+(?:-[a-z]+)+-[0-9]+/, "must be a region such as eu-west-1"),
            ("botId", botId, id.shape, id.rule), ("aliasId", aliasId, id.shape, id.rule),
            ("localeId", localeId, /[a-z]{2,3}_[0-9A-Z]{2,3}/, "must be a locale such as en_US"),
            ("accessKeyId", accessKeyId, /[0-9A-Za-z]+/, "must be letters and digits"),
        ]
        return fields.filter { $0.1.wholeMatch(of: $0.2) == nil }.map { FieldProblem("/lex/\($0.0)", $0.3) }
    }
}

/// Calls `RecognizeText` of Amazon Lex V2.
struct LexService: BotService {
    private static let name = "Amazon Lex"
    /// The service refuses a longer text.
    private static let textLimit = 1_024
    /// The most bytes of session attributes that a dialog stores.
    private static let attributesLimit = 32 << 10

    let bot: LexBot
    let secret: String?
    let sessionToken: String?

    /// The shortest idle session timeout that a bot can have. A response does not name the bot's own.
    var memory: TimeInterval { 60 }

    func respond(to query: ServiceQuery, through client: ServiceClient) async throws -> ServiceReply {
        guard let secret else {
            throw ServiceClient.Failure(detail: "The bot has no secret access key. Enter it in the bot's settings.")
        }
        // Only Dialogflow has events.
        guard case .text(let text) = query.input else { return ServiceReply(isIdle: true) }
        let base = ServiceClient.base(bot.endpoint ?? "https://runtime-v2-lex.\(bot.region).amazonaws.com")
        let path = "bots/\(bot.botId)/botAliases/\(bot.aliasId)/botLocales/\(bot.localeId)/sessions/\(query.session)"
        let body = JSONValue.fields([
            "text": .text(Words.cleaned(text, limit: Self.textLimit)),
            "requestAttributes": ["x-amz-lex:time-zone": .text(query.timeZone)],
            "sessionState": query.values.isEmpty ? nil : ["sessionAttributes": query.valueObject],
        ])
        var request = OutboundClient.Request(
            "POST", "\(base)/\(path)/text", headers: ["Content-Type": "application/json"], body: body.encoded)
        // A stored token outlives a change to a long-term key, whose ID starts with AKIA.
        if !bot.accessKeyId.hasPrefix("AKIA") { request.headers["X-Amz-Security-Token"] = sessionToken }
        request.awsKey = (bot.accessKeyId, secret, bot.region, "lex")
        let response = try ServiceClient.object(in: try await client.send(request, to: Self.name), from: Self.name)
        guard let state = response["sessionState"] else {
            throw ServiceClient.Failure(detail: "The response of Amazon Lex has no sessionState.")
        }
        return Self.reply(of: response, state)
    }

    private static func reply(of response: JSONValue, _ state: JSONValue) -> ServiceReply {
        var reply = ServiceReply()
        for message in response.items(at: "messages") {
            if message["contentType"] == "PlainText" { reply.messages.append(message["content"]?.text ?? "") }
            if message["contentType"] == "SSML" { reply.add(ssml: message["content"]?.text) }
            guard let card = message["imageResponseCard"] else { continue }
            reply.add(
                card: [card["title"]?.text, card["subtitle"]?.text],
                buttons: card.items(at: "buttons").map { ($0["text"]?.text, $0["value"]?.text) })
        }
        let intent = state["intent"] ?? [:]
        let action = state["dialogAction"] ?? [:]
        reply.intent = intent["name"]?.text
        reply.confidence =
            response.items(at: "interpretations").first { $0["intent"]?["name"] == intent["name"] }?["nluConfidence"]?[
                "score"]?.number
        reply.values = (intent["slots"]?.members ?? []).map { .init($0.name, value(of: $0.value)) }
        if let attributes = state["sessionAttributes"], attributes.encoded.count <= attributesLimit {
            let texts = (attributes.members ?? []).compactMap { each in each.value.text.map { (each.name, $0) } }
            reply.sessionValues = Dictionary(texts) { first, _ in first }
        }
        reply.awaitedSlot = action["type"] == "ElicitSlot" ? action["slotToElicit"]?.text : nil
        reply.isIdle = action["type"] == "Close"
        let isAsking = action["type"] == "ElicitSlot" || action["type"] == "ConfirmIntent"
        reply.progress =
            switch intent["state"]?.text ?? "" {
            case _ where reply.intent == "FallbackIntent": .notUnderstood
            case _ where isAsking: .collecting
            case _ where intent["confirmationState"] == "Denied": .cancelled
            case "Fulfilled", "ReadyForFulfillment": .complete
            case "Failed": .failed
            default: .collecting
            }
        return reply
    }

    private static func value(of slot: JSONValue) -> JSONValue {
        let values = slot.items(at: "values").compactMap { $0["value"]?["interpretedValue"] }
        return values.isEmpty ? slot["value"]?["interpretedValue"] ?? .null : .list(values)
    }
}
