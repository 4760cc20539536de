import AppCore
import Foundation
import Languages
import Localization
import TandemSDK

/// The timer of one live chat. It gathers the facts for ``ChatTimeout`` and carries out its decision.
struct ChatTimeoutJob: Sendable {
    /// Its key is a session.
    static let name = "web-chat.timeout"
    /// Its key is a snoozed or reopened conversation, whose session may have expired.
    static let followUpName = "web-chat.follow-up-timeout"
    /// Enough of the newest messages to look past the system's own.
    private static let recentMessages = 5
    /// A left message waits this long for an agent.
    private static let leftMessageLifetime: TimeInterval = 7 * 86_400
    /// Shorter than the life of an idempotency key, which keeps the notice from being repeated.
    private static let announcementWindow: TimeInterval = 12 * 3_600
    private static let leftMessageNotice = CustomerText("The visitor has left a message while nobody was available.")

    let services: Services
    let deployments: ConfigurationStore<WebDeployment>
    let sessions: VisitorSessions
    let thread: VisitorThread
    let presence: VisitorPresence

    var kinds: [JobKind] {
        [
            JobKind(Self.name, .atLeastOnce(attempts: 20)) { try await check(session: $0.key) },
            JobKind(Self.followUpName, .atLeastOnce(attempts: 20)) { try await check(followUp: $0.key) },
        ]
    }

    private func check(session id: String) async throws -> JobKind.Outcome {
        guard let session = try await sessions.find(id), let last = session.conversations.last,
            let conversation = try await thread.cluster.conversationIfPresent(last), conversation.endedAt == nil
        else { return .done }
        guard conversation.followUp == nil else {
            try await services.jobs.schedule(Self.followUpName, key: last, at: services.now)
            return .done
        }
        var lastSeen = presence.lastSeen(session).map { max($0, conversation.createdAt) }
        if try await isLeftMessage(conversation, of: session) {
            if let left = lastSeen { try await announceLeftMessage(in: conversation, of: session, since: left) }
            lastSeen = nil
        }
        return try await check(conversation, of: session.deployment, session, lastSeen: lastSeen)
    }

    /// Tells the agent that the visitor is gone, at the time when any other chat would close.
    private func announceLeftMessage(in chat: Conversation, of session: VisitorSession, since left: Date) async throws {
        guard let deployment = try await deployments.document(session.deployment) else { return }
        let overdue = services.now.timeIntervalSince(left) - TimeInterval(deployment.disconnectSeconds)
        guard (0..<Self.announcementWindow).contains(overdue) else { return }
        let text = services.catalogue.text(Self.leftMessageNotice, in: chat.language)
        try await thread.cluster.postOnce(text, in: chat.id, key: "left-message")
    }

    /// Whether the chat has waited with nobody on queue, and the visitor has not been there since an agent took it.
    /// The visitor's leaving then does not end it.
    private func isLeftMessage(_ conversation: Conversation, of session: VisitorSession) async throws -> Bool {
        guard session.details.leavesMessage == true else { return false }
        guard let since = session.unstaffedAt else {
            guard await thread.staffing.waitsForNobody(conversation) else { return false }
            try await sessions.markUnstaffed(session.id)
            return true
        }
        guard let served = conversation.segments.compactMap(\.connectedAt).filter({ $0 >= since }).min() else {
            return services.now < since + Self.leftMessageLifetime
        }
        return presence.lastSeen(session).map { $0 < served } ?? false
    }

    /// A follow-up is work that an agent owes, so nothing ends it before an agent has it again. The visitor has
    /// usually left long before, and leaving ends it only if the visitor has been there since.
    private func check(followUp id: String) async throws -> JobKind.Outcome {
        let nextCheck = services.now + ChatTimeout.longestPause
        guard let conversation = try await thread.cluster.conversationIfPresent(id), conversation.endedAt == nil,
            let followUp = conversation.followUp
        else { return .done }
        let session = try await sessions.session(of: id)
        guard let deployment = session?.deployment ?? WebChat.deployment(of: conversation) else { return .done }
        guard let returned = followUp.returnedAt else { return .again(at: max(followUp.until ?? nextCheck, nextCheck)) }
        let served = conversation.segments.filter { $0.roleValue == .owner }.compactMap(\.connectedAt)
        guard let since = served.filter({ $0 >= returned }).min() else { return .again(at: nextCheck) }
        let lastSeen = session.flatMap { $0.seenAt >= since ? presence.lastSeen($0) : nil }
        return try await check(conversation, of: deployment, session, lastSeen: lastSeen)
    }

    private func check(
        _ conversation: Conversation, of deployment: String, _ session: VisitorSession?, lastSeen: Date?
    ) async throws -> JobKind.Outcome {
        let id = conversation.id
        guard let deployment = try await deployments.document(deployment) else {
            try await thread.close(id, saying: CustomerText("This chat is no longer available.").english)
            return .done
        }
        let state = VisitorThread.state(of: conversation)
        if state == .held, let session { try await sessions.markHeld(session.id) }
        let timeout = ChatTimeout(idleSeconds: deployment.idleSeconds, disconnectSeconds: deployment.disconnectSeconds)
        var lastSeen = lastSeen
        var silentSince =
            state == .connected
            ? (conversation.segments.map(\.connectedAt) + [session?.heldAt]).compactMap(\.self)
                .max() : nil
        silentSince = silentSince.map { max($0, services.lastOutage) }
        var decision = timeout.decide(now: services.now, lastSeen: lastSeen, silentSince: silentSince)
        // Messages can only postpone the end, and each read of a transcript is audited, so they are read last.
        if decision == .visitorLeft || decision == .idle {
            for message in try await thread.cluster.messages(in: id, limit: Self.recentMessages)
            where message.from != "system" {
                silentSince = silentSince.map { max($0, message.time) }
                if message.from == "customer" { lastSeen = lastSeen.map { max($0, message.time) } }
            }
            decision = timeout.decide(now: services.now, lastSeen: lastSeen, silentSince: silentSince)
        }
        switch decision {
        case .checkAgain(let time): return .again(at: time)
        case .visitorLeft: try await thread.close(id, saying: CustomerText("The visitor left the chat.").english)
        case .idle: try await thread.close(id, saying: deployment.idleMessage, deployment.translations)
        }
        return .done
    }
}
