import ContactCentre
import Cluster
internal import JSONDocuments
import Primitives
import Routing

/// The messages of a chat, a message thread, an email or a social post (decision 0033).
extension ConversationRoutes {
    private static let transcript = "\(Route.base)/conversations/{id}/messages"
    /// A page ends after this many bytes of text.
    private static let pageBytes = 1 << 20
    /// How far back a choice can refer.
    private static let choiceSearchBudget = TranscriptReader.Budget(messages: 1_000, bytes: 4 << 20)

    static let messages: [Route] = [
        Route(
            method: "POST", template: transcript, summary: "Add a message to an open conversation",
            roles: [.admin, .supervisor, .integration, .agent, .channel], body: .json(.newMessage),
            answers: [.init(status: 201, note: "Stored and committed.", schema: .message)], handler: post),
        Route(
            method: "GET", template: transcript, summary: "List a conversation's messages, newest first",
            roles: [.admin, .supervisor, .integration, .compliance, .agent, .channel],
            query: ArchiveList.page + [
                .init(name: "after", schema: .integer(0...Int64.max), note: "Only messages with a higher number.")
            ],
            answers: [
                .init(
                    status: 200, note: "A page; long messages make it shorter than the limit.",
                    schema: .archivePage(.message))
            ], handler: UnreadableItems.namingGaps(readMessages)),
    ]

    private static func post(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let text = request.parameter("id")
        guard let id = ConversationName.id(text) else { throw missing(text) }
        var content = try MessageBody.read(request.body, by: request.principal)
        content.isForward = request.body["forward"]?.flag == true && services.node.format >= .v26
        let claim = try LeaseRoutes.claim(in: request, services)
        if content.fallbackText != nil { try services.require(.v24, for: "quick replies and cards") }
        let isTracked = content.sender != .customer && services.node.format >= .v24
        let ticket = request.body["ticket"]?.integer.map { UInt32(clamping: $0) }
        let afterEnd = request.body["afterEnd"]?.flag == true
        let isConditional = ticket != nil || afterEnd
        if isConditional {
            try services.require(.v25, for: "a message with a ticket, or after the end")
            guard claim == nil else { throw Problem.invalid("/lease", "cannot be combined with ticket or afterEnd") }
        }
        if claim == nil, !isConditional, request.body["choice"] == nil, request.body["payload"] == nil,
            let message = try await postChecked(content, request, services)
        {
            return APIAnswer(201, MessageBody.view(message, isTracked ? .pending : nil))
        }
        let watch = EntityWatch(id.entity, services)
        defer { watch.end() }
        guard var seen = try await view(id, services) else { throw missing(text) }
        try await awaitConnection(of: content.sender.agent, id, request, services, watch, seen: seen)
        let looked = ContinuousClock.now
        while let agent = content.sender.agent, seen.isAbout(toAdmit: agent), try await watch.next(since: looked) {
            seen = try await view(id, services) ?? seen
        }
        content.choice = try await choice(request.body["choice"], in: seen, services)
        if let payload = request.body["payload"]?.text {
            try services.require(.v25, for: "the payload of a message")
            content.selectOutsideButton(payload, at: services.now)
        }
        let reply = try await perform(on: id, request, services) { [content] conversation in
            if isConditional { return try await conversation.post(content, under: ticket, afterEnd: afterEnd) }
            guard let claim else { return try await conversation.post(content) }
            return try await conversation.useLease(claim, to: .post(content))
        }
        guard case .posted(let number, let time) = reply else { throw Problem.failure() }
        return APIAnswer(201, MessageBody.view(PostedMessage(number, at: time, content), isTracked ? .pending : nil))
    }

    /// Checks a choice against the message that offered it, so that a flow can trust its payload.
    private static func choice(
        _ body: JSONValue?, in view: ConversationView, _ services: APIServices
    ) async throws -> MessageChoice? {
        guard let number = body?["message"]?.integer, let payload = body?["payload"]?.text else { return nil }
        var budget = choiceSearchBudget
        let page = try await TranscriptReader(view, services.node).page(
            from: .start, after: UInt64(number - 1), in: &budget)
        guard let offering = page.messages.last, offering.number == number else {
            throw Problem.invalid("/choice/message", "is not a recent message of this conversation")
        }
        guard let choice = offering.choice(of: payload) else {
            throw Problem.invalid("/choice/payload", "is not offered by message \(number)")
        }
        return choice
    }

    private static func readMessages(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let began = services.now
        let cursor = try request.archiveCursor()
        let view = try await ConversationAccess.view(request, services)
        if let customer = view.work.identification.customer {
            try await services.accesses.note(.messages, of: [customer], by: request, services)
        }
        var budget = TranscriptReader.Budget(messages: Paging(request).limit, bytes: pageBytes)
        let seen = request.query["after"].flatMap { UInt64($0) } ?? 0
        let page = try await TranscriptReader(view, services.node).page(from: cursor, after: seen, in: &budget)
        return .page(MessageBody.views(page.messages, in: view), page.next, asOf: began)
    }
}

extension ConversationView {
    /// Whether the agent may know before the conversation does that it has the customer: it has accepted to join, or
    /// the owner is leaving.
    fileprivate func isAbout(toAdmit agent: AgentID) -> Bool {
        participants.contains { $0.agent == agent && ($0.role == .conference ? !$0.talks : isLeaving) }
    }
}
