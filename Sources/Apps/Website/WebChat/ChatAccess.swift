import AppCore
import Foundation
import TandemSDK

/// An authenticated visitor on a route that also works without PostgreSQL.
struct ChatVisitor: Sendable {
    /// The token for the visitor's next requests.
    let token: VisitorToken
    /// Oldest first.
    let conversations: [String]
    /// Nil during an outage.
    let stored: Visitor?
}

extension ChatVisitor {
    fileprivate init(_ stored: Visitor, renewing token: VisitorToken, origin: String?, now: Date) {
        let session = stored.session
        let renewed = VisitorToken(
            session: session.id, deployment: session.deployment, origin: origin ?? token.origin,
            conversations: session.conversations, verifiedUntil: token.verifiedUntil, now: now)
        self.init(token: renewed, conversations: session.conversations, stored: stored)
    }
}

/// Authenticates the requests of open chats. During an outage, the token and the cluster replace the session's rows.
struct ChatAccess: Sendable {
    /// Enough of a conversation's newest messages to include one of the visitor.
    static let recentMessages = 100

    let visitors: Visitors
    let standby: StandbyCopy<WebDeployment>
    let takeovers: Takeovers
    private let services: Services
    private let deployments: ConfigurationStore<WebDeployment>
    private let cluster: TandemClient
    private let origins = SiteOrigins()

    init(_ services: Services, deployments: ConfigurationStore<WebDeployment>) {
        self.services = services
        self.deployments = deployments
        visitors = Visitors(services)
        standby = deployments.standbyCopy()
        takeovers = Takeovers(services)
        cluster = services.cluster.client(forChannel: WebChat.channel)
    }

    var site: Access<WebDeployment> {
        Access(.widget(needsToken: false)) { call in
            try visitors.countRequest(call)
            let id = call["id"]
            return try visitors.admit(call, to: try await deployments.document(id, orFrom: standby), id: id)
        }
    }

    var visitor: Access<ChatVisitor> {
        Access(.widget(needsToken: true)) { call in try await load(visitors.verify(call.bearerToken, call), call) }
    }

    func load(_ token: VisitorToken, _ call: Call) async throws -> ChatVisitor {
        // The token must be older than any change that this check misses.
        let now = services.now
        guard let stored = try await services.ifDatabaseAvailable({ try await visitors.load(token) }) else {
            return try await loadFromCluster(token, call)
        }
        try visitors.admit(call, to: stored.deployment, id: stored.session.deployment)
        return ChatVisitor(stored, renewing: token, origin: call.request.headers[.origin], now: now)
    }

    /// Repeats the checks of ``load(_:_:)`` for an open socket, whose origin was among those `allowed`.
    /// - Parameter session: a recent reading, which saves a query.
    /// - Throws: also during an outage, and if the deployment now lists other origins.
    func reload(
        _ token: VisitorToken, origin: String?, allowed: [String]?, session: VisitorSession?
    ) async throws -> ChatVisitor {
        let now = services.now
        try visitors.use(token)
        let stored = try await services.failingFast {
            guard let session, now < session.expiresAt else { return try await visitors.load(token) }
            return try await visitors.visitor(of: session, with: token)
        }
        guard stored.deployment.allowedOrigins == allowed else { throw Problem.conflict("The origins have changed.") }
        return ChatVisitor(stored, renewing: token, origin: origin, now: now)
    }

    private func loadFromCluster(_ token: VisitorToken, _ call: Call) async throws -> ChatVisitor {
        try takeovers.admit(token)
        var ids = token.conversations ?? []
        var known: [Conversation] = []
        for id in ids {
            if let conversation = try await cluster.conversationIfPresent(id) { known.append(conversation) }
        }
        if known.last.map({ $0.endedAt != nil }) ?? true,
            let newer = try await latestConversation(of: token.session, except: ids)
        {
            ids.append(newer.id)
            known.append(newer)
        }
        let isThread = token.verifiedUntil != nil && known.last?.mediaType == WebDeployment.Mode.messaging.mediaType
        let window = isThread ? VisitorSessions.signedThreadWindow : VisitorSessions.viewWindow
        let hasExpired = known.last?.endedAt.map { $0 + window <= services.now } ?? false
        guard !hasExpired, known.last?.isErased != true else { throw Visitors.sessionExpired }
        try admitInOutage(token, to: token.deployment ?? known.last?.attributes["deployment"], call)
        return ChatVisitor(token: token, conversations: ids, stored: nil)
    }

    private func admitInOutage(_ token: VisitorToken, to deployment: String?, _ call: Call) throws {
        if let id = deployment {
            // A deployment that the copy lacks has been deleted, unless it is so new that its signal has not arrived.
            if let known = try standby.lastKnown(id),
                known.value != nil || standby.changes.names(id) || token.issuedAt < known.readAt
            {
                try visitors.admit(call, to: known.value, id: id)
                return
            }
            if standby.changes.mayHaveChanged(id, since: token.issuedAt) { throw Problem.chatDelayed("This chat") }
        }
        guard let origin = token.origin else { throw Problem.chatDelayed("This chat") }
        try origins.require(call, among: [origin], of: "this chat")
    }

    /// Finds a conversation that is newer than the token.
    private func latestConversation(of session: String, except ids: [String]) async throws -> Conversation? {
        let found = try await cluster.conversations(ofSession: session)
        guard found.count == 1, let conversation = found.first, !ids.contains(conversation.id),
            conversation.attributes["channel"] == WebChat.channel
        else { return nil }
        // The first message is posted after the session's rows are complete. Until then, its repetition must add them.
        let messages = try await cluster.messages(in: conversation.id, limit: Self.recentMessages)
        return messages.contains { $0.from == "customer" } ? conversation : nil
    }
}

extension TandemClient {
    /// Returns a session's chat, or the latest conversation of its messaging thread.
    func conversations(ofSession session: String) async throws -> [Conversation] {
        let chats = try await conversations(externalId: session).items
        do {
            return chats.isEmpty ? try await conversations(inThread: session) : chats
        } catch let error as TandemError where error.status == 400 {
            // A node of an earlier release does not know this filter.
            return []
        }
    }
}

extension Problem {
    static func chatDelayed(_ subject: String) -> Problem {
        .unavailable("\(subject) must wait until the database is available again. Repeat the request.")
    }
}
