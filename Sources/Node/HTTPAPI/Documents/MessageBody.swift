internal import JSONDocuments
import Primitives
import Routing

/// A message in JSON.
enum MessageBody {
    static func views(_ messages: [PostedMessage], in conversation: ConversationView) -> [JSONValue] {
        let deliveries = conversation.transcript?.deliveries
        return messages.map { message in
            let body = view(
                message, deliveries?.state(of: message.number), reason: deliveries?.reason(of: message.number))
            guard conversation.transcript?.isRedacted(message.number) == true else { return body }
            return .object((body.members ?? []) + [.init("redacted", true)])
        }
    }

    static func view(_ message: PostedMessage, _ delivery: DeliveryState?, reason: String? = nil) -> JSONValue {
        let content = message.content
        let plain = JSONValue.fields([
            "number": .integer(Int64(clamping: message.number)), "time": .time(message.time),
            "from": .text(content.sender.name), "agent": content.sender.agent.map { .text($0.key) },
            "text": .text(content.text),
            "attachments": .list(
                content.attachments.map {
                    .fields([
                        "name": .text($0.name), "contentType": .text($0.contentType), "url": .text($0.url),
                        "redacted": $0.isRedacted ? .flag(true) : nil,
                    ])
                }),
        ])
        var members = (plain.members ?? []) + StructuredContentBody.members(of: content)
        if let delivery {
            members.append(
                .init("delivery", .fields(["state": .text(delivery.rawValue), "reason": reason.map(JSONValue.text)])))
        }
        return .object(members)
    }

    /// - Throws: a 403 problem if the caller writes in another's name; a 422 problem for an empty message or an invalid
    ///   URL.
    static func read(_ body: JSONValue, by principal: Principal) throws(Problem) -> MessageContent {
        let attachments = (body["attachments"]?.list ?? []).map {
            MessageContent.Attachment(
                name: $0["name"]?.text ?? "", contentType: $0["contentType"]?.text ?? "", url: $0["url"]?.text ?? "")
        }
        let text = body["text"]?.text ?? ""
        var problems = attachments.indices.filter { !attachments[$0].url.fits(pattern: Schema.attachmentAddress) }.map {
            FieldProblem("/attachments/\($0)/url", "must begin with https://, and have only visible ASCII characters")
        }
        if text.isEmpty, attachments.isEmpty {
            problems.append(FieldProblem("/text", "may be empty only with attachments"))
        }
        let structured = StructuredContentBody(body)
        problems += structured.problems
        guard problems.isEmpty else { throw .invalid(problems) }
        let named: String? = body["from"]?.text ?? (body["lease"] == nil ? nil : "system")
        var content = MessageContent(from: try sender(named, principal), text, attachments: attachments)
        content.quickReplies = structured.quickReplies
        content.cards = structured.cards
        if content.sender == .customer, content.fallbackText != nil {
            throw .invalid("/from", "must be agent or system for a message with quick replies or cards")
        }
        if content.sender != .customer, body["choice"] != nil {
            throw .invalid("/choice", "must come from the customer")
        }
        if body["forward"]?.flag == true, content.sender.agent == nil {
            throw .invalid("/forward", "must come from an agent")
        }
        if body["payload"] != nil, content.sender != .customer || body["choice"] != nil {
            throw .invalid("/payload", "must come from the customer, and without a choice")
        }
        return content
    }

    private static func sender(_ named: String?, _ principal: Principal) throws(Problem) -> MessageContent.Sender {
        let relays = !principal.roles.isDisjoint(with: [.admin, .integration, .channel])
        if named == nil, principal.roles == [.admin] { throw .invalid("/from", "must be said by an admin") }
        let name = named ?? (principal.roles.isSubset(of: [.integration, .channel]) ? "customer" : "agent")
        if name == "agent", principal.roles == [.channel] { throw .forbidden("A channel does not write as an agent") }
        if name == "agent" { return .agent(AgentID(principal.subject)) }
        guard relays else { throw .forbidden("Only an integration or a channel writes for the \(name)") }
        return name == "customer" ? .customer : .system
    }
}
