import AppCore
import Foundation
import GoogleAccounts
import JSONDocuments
import TextAnalysis

/// Names an agent of Google's Dialogflow.
struct DialogflowAgent: APIModel {
    enum Edition: String, Choice {
        case es, cx
    }

    private static let name = Schema.text(1...100)
    static let rules = [
        "project": FieldRule(name, title: "Project ID"),
        "location": FieldRule(name, note: "Such as europe-west1.", standard: "global"),
        "agent": FieldRule(name, title: "Agent ID", note: "For CX."),
        "environment": FieldRule(name, note: "Its name in ES, and its ID in CX. Default: the draft."),
        "languageCode": FieldRule(name, note: "One of the agent's languages.", standard: "en"),
        "welcomeEvent": FieldRule(name, note: "Sent if the customer has not written yet, such as WELCOME."),
        "endpoint": FieldRule(.text(1...2_000), note: "Replaces the location's address, as for a private endpoint."),
    ]

    let edition: Edition
    let project: String
    let location: String
    let agent: String?
    let environment: String?
    var languageCode: String
    let welcomeEvent: String?
    let endpoint: String?

    /// The names become parts of a URL.
    var problems: [FieldProblem] {
        let names = [("project", project), ("agent", agent ?? "a"), ("environment", environment ?? "a")]
        var problems = names.filter { $1.wholeMatch(of: /[A-Za-z0-9][A-Za-z0-9_.:-]*/) == nil }.map {
            FieldProblem("/dialogflow/\($0.0)", "must be an ID of letters, digits and hyphens, without a path")
        }
        if location.wholeMatch(of: /[a-z][a-z0-9-]*/) == nil {
            problems.append(FieldProblem("/dialogflow/location", "must be global or a region such as europe-west1"))
        }
        if (edition == .cx) != (agent != nil) {
            problems.append(FieldProblem("/dialogflow/agent", "is needed for CX, and only for CX"))
        }
        return problems
    }
}

/// Calls `detectIntent` of Dialogflow ES (v2) or CX (v3).
struct DialogflowService: BotService {
    private static let name = "Dialogflow"
    /// The service refuses a longer text.
    private static let textLimit = 256
    /// The context of ES that holds the flow's values, and the turns for which it stays.
    private static let context = (name: "tandem", turns: Int64(99))
    /// ES marks the slot that it asks for with a context whose name has this part.
    private static let slotMark = "_dialog_params_"
    /// The longest session that CX allows. Its default is 30 minutes.
    private static let sessionSeconds = 86_400
    /// ES drops its contexts after 20 minutes. The rest allows for a turn that waited.
    private static let contextSeconds = 15 * 60

    let agent: DialogflowAgent
    let key: String?

    var memory: TimeInterval { TimeInterval(agent.edition == .es ? Self.contextSeconds : Self.sessionSeconds) }

    func respond(to query: ServiceQuery, through client: ServiceClient) async throws -> ServiceReply {
        guard let account = key.flatMap(GoogleAccount.init) else {
            throw ServiceClient.Failure(detail: "The bot has no service account key. Enter it in the bot's settings.")
        }
        func send(renewingToken: Bool) async throws -> OutboundClient.Response {
            let token = try await Self.token(of: account, through: client, isRenewed: renewingToken)
            let headers = ["Authorization": "Bearer \(token)", "Content-Type": "application/json; charset=utf-8"]
            let request = OutboundClient.Request("POST", url(query), headers: headers, body: body(query).encoded)
            return try await client.send(request, to: Self.name)
        }
        var response = try await send(renewingToken: false)
        if response.status == 401 { response = try await send(renewingToken: true) }
        let content = try ServiceClient.object(in: response, from: Self.name)
        guard let result = content["queryResult"] else {
            throw ServiceClient.Failure(detail: "The response of Dialogflow has no queryResult.")
        }
        // ES then sends the intent's fixed text, which can claim a success. CX has its own handlers for this.
        if let code = content["webhookStatus"]?["code"]?.number, code != 0 {
            throw ServiceClient.Failure(detail: "The webhook of the Dialogflow agent failed.")
        }
        return agent.edition == .es ? Self.reply(ofES: result) : Self.reply(ofCX: result)
    }

    private static func token(
        of account: GoogleAccount, through client: ServiceClient, isRenewed: Bool
    ) async throws
        -> String
    {
        let name = "Google's token service"
        let scope = "https://www.googleapis.com/auth/dialogflow"
        let token = try await account.token(for: scope, now: client.services.now, isRenewed: isRenewed) {
            try ServiceClient.object(in: try await client.send($0, to: name), from: name)
        }
        guard let token else { throw ServiceClient.Failure(detail: "The response of \(name) has no access token.") }
        return token
    }

    private func session(_ query: ServiceQuery) -> String {
        let place =
            "projects/\(agent.project)" + (isGlobal && agent.edition == .es ? "" : "/locations/\(agent.location)")
        let environment = agent.environment.map { "/environments/\($0)" + (agent.edition == .es ? "/users/-" : "") }
        return "\(place)/\(agent.agent.map { "agents/\($0)" } ?? "agent")\(environment ?? "")/sessions/\(query.session)"
    }

    private var isGlobal: Bool { agent.location == "global" }

    private func url(_ query: ServiceQuery) -> String {
        let origin = "https://\(isGlobal ? "" : "\(agent.location)-")dialogflow.googleapis.com"
        let version = agent.edition == .es ? "v2" : "v3"
        return "\(ServiceClient.base(agent.endpoint ?? origin))/\(version)/\(session(query)):detectIntent"
    }

    private func body(_ query: ServiceQuery) -> JSONValue {
        let isES = agent.edition == .es
        let language = JSONValue.text(agent.languageCode)
        let input: JSONValue =
            switch query.input {
            case .text(let text):
                [
                    "text": .fields([
                        "text": .text(Words.cleaned(text, limit: Self.textLimit)),
                        "languageCode": isES ? language : nil,
                    ])
                ]
            case .event(let name):
                ["event": isES ? ["name": .text(name), "languageCode": language] : ["event": .text(name)]]
            }
        let values = query.values.isEmpty ? nil : query.valueObject
        let contexts: JSONValue? = values.map {
            let name = "\(session(query))/contexts/\(Self.context.name)"
            return .list([["name": .text(name), "lifespanCount": .integer(Self.context.turns), "parameters": $0]])
        }
        return [
            "queryInput": input.setting("languageCode", to: isES ? nil : language),
            "queryParams": .fields([
                "timeZone": .text(query.timeZone), "contexts": isES ? contexts : nil, "parameters": isES ? nil : values,
                "sessionTtl": isES ? nil : .text("\(Self.sessionSeconds)s"),
            ]),
        ]
    }

    private static func reply(ofES result: JSONValue) -> ServiceReply {
        var reply = ServiceReply()
        let messages = result.items(at: "fulfillmentMessages")
        let general = messages.filter { $0["platform"]?.text ?? "PLATFORM_UNSPECIFIED" == "PLATFORM_UNSPECIFIED" }
        for message in general { add(message, to: &reply) }
        if reply.messages.allSatisfy(\.isEmpty) { reply.messages = [result["fulfillmentText"]?.text ?? ""] }
        // The console offers quick replies only for a particular platform.
        for message in messages where reply.options.isEmpty { reply.options = options(in: message) }
        let intent = result["intent"] ?? [:]
        let contexts = result.items(at: "outputContexts")
        reply.intent = intent["displayName"]?.text
        reply.confidence = result["intentDetectionConfidence"]?.number
        // A follow-up intent, such as the yes to a confirmation, has its parent's values only in a context.
        reply.values = ([result] + contexts).flatMap { $0["parameters"]?.members ?? [] }
        reply.awaitedSlot =
            contexts.filter { $0["lifespanCount"]?.number ?? 0 > 0 }.map { $0["name"]?.text ?? "" }
            .first { $0.contains(slotMark) }?.split(separator: slotMark).last.map(String.init)
        reply.progress =
            if result["cancelsSlotFilling"] == true {
                .cancelled
            } else if reply.intent == nil || intent["isFallback"] == true {
                .notUnderstood
            } else {
                result["allRequiredParamsPresent"] == true ? .complete : .collecting
            }
        // An intent has these marks even while it still asks for slots.
        guard reply.progress != .collecting else { return reply }
        reply.endsDialog = intent["endInteraction"] == true || result["diagnosticInfo"]?["end_conversation"] == true
        reply.handsOver = intent["liveAgentHandoff"] == true
        return reply
    }

    private static func reply(ofCX result: JSONValue) -> ServiceReply {
        var reply = ServiceReply()
        let messages = result.items(at: "responseMessages")
        func has(_ kind: String) -> Bool { messages.contains { $0[kind] != nil } }
        for message in messages { add(message, to: &reply) }
        for speech in messages.compactMap({ $0["outputAudioText"] }) where !has("text") {
            if let text = speech["text"]?.text {
                reply.messages.append(text)
            } else {
                reply.add(ssml: speech["ssml"]?.text)
            }
        }
        let match = result["match"] ?? [:]
        reply.intent = match["intent"]?["displayName"]?.text
        reply.confidence = match["confidence"]?.number
        reply.values = result["parameters"]?.members ?? []
        reply.endsDialog = has("endInteraction")
        reply.handsOver = has("liveAgentHandoff") || has("telephonyTransferCall")
        if match["matchType"] == "NO_MATCH" || match["event"] == "sys.invalid-parameter" {
            reply.progress = .notUnderstood
        } else if has("conversationSuccess") {
            // The end of a session alone proves nothing: the customer may have declined.
            reply.progress = .complete
        }
        return reply
    }

    private static func add(_ message: JSONValue, to reply: inout ServiceReply) {
        reply.messages += (message["text"]?.items(at: "text") ?? []).compactMap(\.text)
        if let title = message["quickReplies"]?["title"]?.text { reply.messages.append(title) }
        reply.options += options(in: message)
        guard let card = message["card"] else { return }
        reply.add(
            card: [card["title"]?.text, card["subtitle"]?.text],
            buttons: card.items(at: "buttons").map { ($0["text"]?.text, $0["postback"]?.text) })
    }

    /// Reads quick replies, suggestions, and the chips of Dialogflow Messenger.
    private static func options(in message: JSONValue) -> [ServiceReply.Option] {
        let parts = (message["payload"]?.items(at: "richContent") ?? []).flatMap { $0.list ?? [] }
        let chips = parts.filter { $0["type"] == "chips" }.flatMap { $0.items(at: "options") }
        let labels: [JSONValue?] =
            chips.map { $0["text"] } + (message["quickReplies"]?.items(at: "quickReplies") ?? [])
            + (message["suggestions"]?.items(at: "suggestions") ?? []).map { $0["title"] }
        return labels.compactMap { $0?.text }.map { ServiceReply.Option(label: $0, value: $0) }
    }
}
