import AppCore
import Foundation
import JSONDocuments
import Languages
import Localization
import MessageStore

/// The widget's HTTP API.
struct WidgetRoutes: Sendable {
    private let access: ChatAccess
    private let direct: DirectChat
    private let sessions: VisitorSessions
    private let thread: VisitorThread
    private let presence: VisitorPresence
    private let signed: SignedSessions
    private let sessionsByAddress = RateLimiter(30, per: 300, of: "new chats from this address")
    private let messagesBySession = RateLimiter(60, per: 60, of: "messages")
    private let uploadsBySession = RateLimiter(20, per: 600, of: "uploads")
    private let uploadsByAddress = RateLimiter(100, per: 3_600, of: "uploads from this address")

    init(
        access: ChatAccess, direct: DirectChat, sessions: VisitorSessions, thread: VisitorThread,
        presence: VisitorPresence
    ) {
        self.access = access
        self.direct = direct
        self.sessions = sessions
        self.thread = thread
        self.presence = presence
        signed = SignedSessions(sessions: sessions, thread: thread)
    }

    var routes: [Route] {
        let site = access.site
        let visitor = access.visitor
        let stored = access.visitors.visitor
        let after = Schema.Field.optional("after", .text(1...100), "The id of the last message that the widget has.")
        let present = Schema.Field.optional(
            "present", .choice(["true", "false"]), "Counts a visitor without a socket as connected.")
        return [
            Route(.get, "/widget/deployments/{id}", "Read the widget's settings", access: site) { call, deployment in
                call.mayReturnSecrets = false
                let hours = try await thread.hours.state(of: deployment)
                let unstaffed = await thread.staffing.unstaffedTopics(of: deployment)
                return WidgetSettings(deployment, hours: hours, unstaffed: unstaffed, for: call)
            },
            Route(
                .get, "/widget/deployments/{id}/texts", "Read the texts of the scripts that load on demand",
                access: site
            ) { call, deployment in
                call.mayReturnSecrets = false
                let catalogue = call.services.catalogue
                let language = deployment.language(accepting: call.languages, catalogue)
                return WidgetTexts(.extras, in: language ?? .english, from: catalogue)
            },
            Route(.put, "/widget/language", "Change the visitor's language", access: stored, handler: setLanguage),
            Route(
                .post, "/widget/deployments/{id}/sessions", "Start a visitor's session", access: site, statuses: [201],
                handler: start),
            Route(
                .post, "/widget/deployments/{id}/identity", "Find the session of a signed-in customer", access: site,
                handler: identify),
            Route(
                .post, "/widget/messages", "Send a visitor's message", access: visitor, statuses: [201], handler: send),
            Route(
                .get, "/widget/messages", "Read the session's messages, oldest first", access: visitor, query: [after],
                handler: read),
            Route(
                .get, "/widget/status", "Read the state of the session's conversation", access: visitor,
                query: [present], handler: status),
            Route(.put, "/widget/read-mark", "Record how far the visitor has read", access: visitor, handler: markRead),
            Route(
                .put, "/widget/delivery-mark", "Record which messages the widget has received", access: visitor,
                handler: markDelivered),
            Route(.post, "/widget/end", "Leave the queue, or end the conversation", access: visitor, handler: end),
            Route(
                .post, "/widget/files", "Upload a file to attach to a message", access: stored,
                query: Attachments.uploadQuery,
                input: .bytes, statuses: [201], handler: upload),
            Route(.get, "/widget/files/{id}", "Download a file of the session", access: stored, output: .bytes) {
                call, visitor in
                try await Attachments(call.services)
                    .download(
                        call["id"], conversations: visitor.session.conversations, owner: visitor.session.fileOwner,
                        client: call.client)
            },
        ]
    }

    @Sendable private func start(
        _ call: Call, _ deployment: WebDeployment, _ given: VisitorDetails
    ) async throws -> WidgetSession {
        var details = try await given.masked(call.services)
        if let named = details.languageTag {
            details.language = deployment.language(for: [named], call.services.catalogue).text
        } else if !call.languages.isEmpty || deployment.language != nil {
            details.language = deployment.language(accepting: call.languages, call.services.catalogue)?.text
        }
        let identity = try details.identity.map { try verify($0, deployment, call) }
        let topics = deployment.topics.map(\.id)
        guard details.topic.map(topics.contains) ?? (topics.count == 1 || details.visit != nil) else {
            throw Problem.invalid("/topic", "must be one of \(topics.joined(separator: ", "))")
        }
        try await thread.requireOpen(deployment, for: deployment.mode, details)
        // Attempts during an outage must not use up the limit.
        guard call.services.hasDatabase else { throw Problem.chatDelayed("A new chat") }
        try sessionsByAddress.take("\(call["id"]) \(call.client)", now: call.services.now)
        guard let identity else {
            let id = try await sessions.create(deployment: call["id"], mode: deployment.mode, details: details)
            return try session(id, conversations: [], identity: nil, call)
        }
        let id = try await signed.start(for: identity, deployment: call["id"], mode: deployment.mode, details: details)
        return try session(id, conversations: [], identity: identity, call)
    }

    @Sendable private func identify(
        _ call: Call, _ deployment: WebDeployment, _ input: WidgetIdentity
    ) async throws -> WidgetCustomer {
        let identity = try verify(input.identity, deployment, call)
        guard call.services.hasDatabase else { throw Problem.chatDelayed("Signing in") }
        let guest = input.guest.flatMap {
            call.services.signer.verify($0, for: VisitorToken.purpose, as: VisitorToken.self)
        }
        let isUsable = guest.map { $0.deployment == call["id"] && call.services.now < $0.expires } ?? false
        let found = try await signed.resume(identity, mode: deployment.mode, guest: isUsable ? guest?.session : nil)
        return WidgetCustomer(
            name: identity.name, email: identity.email,
            session: try found.map { try session($0.id, conversations: $0.conversations, identity: identity, call) })
    }

    @Sendable private func setLanguage(
        _ call: Call, _ visitor: Visitor, _ input: WidgetLanguage
    ) async throws -> NoContent {
        let wanted = [LanguageTag(input.language)].compactMap(\.self)
        try await LanguageChoice(call.services).choose(
            visitor.deployment.language(for: wanted, call.services.catalogue), in: visitor.session)
        return NoContent()
    }

    private func verify(_ text: String, _ deployment: WebDeployment, _ call: Call) throws -> SignedIdentity {
        try SignedIdentity(text, for: call["id"], secrets: deployment.identitySecrets, now: call.services.now)
    }

    private func session(
        _ id: String, conversations: [String], identity: SignedIdentity?, _ call: Call
    ) throws -> WidgetSession {
        let token = VisitorToken(
            session: id, deployment: call["id"], origin: call.request.headers[.origin], conversations: conversations,
            verifiedUntil: identity?.expires, now: call.services.now)
        return WidgetSession(token: try token.text(call.services), id: identity == nil ? nil : id)
    }

    @Sendable private func send(
        _ call: Call, _ visitor: ChatVisitor, _ message: NewWidgetMessage
    ) async throws -> SentWidgetMessage {
        try messagesBySession.take(visitor.token.session, now: call.services.now)
        if let stored = visitor.stored,
            let id = try await call.services.ifDatabaseAvailable({ try await thread.send(message, from: stored) })
        {
            return SentWidgetMessage(id: id.description)
        }
        return SentWidgetMessage(id: try await direct.send(message, from: visitor).description)
    }

    @Sendable private func read(_ call: Call, _ visitor: ChatVisitor) async throws -> ItemList<WidgetMessage> {
        let cursor = try call.query["after"].map { try MessageID($0, in: visitor.conversations) }
        return ItemList(try await thread.messages(of: visitor, after: cursor))
    }

    @Sendable private func status(_ call: Call, _ visitor: ChatVisitor) async throws -> WidgetStatus {
        if call.query["present"] == "true", let stored = visitor.stored { await presence.didPoll(stored.session) }
        return try await thread.status(of: visitor)
    }

    @Sendable private func markRead(
        _ call: Call, _ visitor: ChatVisitor, _ mark: WidgetReadMark
    ) async throws -> NoContent {
        try await thread.markRead(MessageID(mark.message, in: visitor.conversations))
        return NoContent()
    }

    @Sendable private func markDelivered(
        _ call: Call, _ visitor: ChatVisitor, _ mark: WidgetDeliveryMark
    ) async throws -> NoContent {
        try await thread.report(.delivered, upTo: MessageID(mark.message, in: visitor.conversations))
        return NoContent()
    }

    @Sendable private func end(_ call: Call, _ visitor: ChatVisitor) async throws -> NoContent {
        if let conversation = visitor.conversations.last {
            try await thread.close(conversation, saying: CustomerText("The visitor ended the chat.").english)
        }
        return NoContent()
    }

    @Sendable private func upload(_ call: Call, _ visitor: Visitor) async throws -> StoredFile {
        guard visitor.deployment.allowFiles else { throw Problem.forbidden("This chat does not accept files.") }
        try uploadsBySession.take(visitor.session.id, now: call.services.now)
        try uploadsByAddress.take(call.client, now: call.services.now)
        return try await Attachments(call.services).upload(
            call, owner: visitor.session.fileOwner, client: call.client, allowing: visitor.deployment.fileTypes)
    }
}
