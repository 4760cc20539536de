import AppCore
import Foundation

/// The timer of one live chat. It gathers the facts for ``ChatTimeout`` and carries out its decision.
struct ChatTimeoutJob: Sendable {
    static let name = "web-chat.timeout"
    /// Enough of the newest messages to look past the system's own.
    private static let recentMessages = 5

    let services: Services
    let deployments: ConfigurationStore<WebDeployment>
    let sessions: VisitorSessions
    let thread: VisitorThread
    let presence: VisitorPresence

    var kind: JobKind { JobKind(Self.name, .atLeastOnce(attempts: 20)) { try await check(session: $0.key) } }

    private func check(session id: String) async throws -> JobKind.Outcome {
        guard let session = try await sessions.find(id), let last = session.conversations.last,
            let conversation = try await thread.cluster.conversationIfPresent(last), conversation.endedAt == nil,
            // A follow-up does not depend on the visitor's presence, so only an agent or the visitor ends it.
            conversation.followUp == nil
        else { return .done }
        guard let deployment = try await deployments.document(session.deployment) else {
            try await thread.close(last, saying: "This chat is no longer available.")
            return .done
        }
        let state = VisitorThread.state(of: conversation)
        if state == .held { try await sessions.markHeld(id) }
        let timeout = ChatTimeout(idleSeconds: deployment.idleSeconds, disconnectSeconds: deployment.disconnectSeconds)
        var lastSeen = presence.lastSeen(session).map { max($0, conversation.createdAt) }
        var silentSince =
            state == .connected
            ? (conversation.segments.map(\.connectedAt) + [session.heldAt]).compactMap(\.self)
                .max() : nil
        silentSince = silentSince.map { max($0, services.lastOutage) }
        var decision = timeout.decide(now: services.now, lastSeen: lastSeen, silentSince: silentSince)
        // Messages can only postpone the end, and each read of a transcript is audited, so they are read last.
        if decision == .visitorLeft || decision == .idle {
            for message in try await thread.cluster.messages(in: last, limit: Self.recentMessages)
            where message.from != "system" {
                silentSince = silentSince.map { max($0, message.time) }
                if message.from == "customer" { lastSeen = lastSeen.map { max($0, message.time) } }
            }
            decision = timeout.decide(now: services.now, lastSeen: lastSeen, silentSince: silentSince)
        }
        switch decision {
        case .checkAgain(let time): return .again(at: time)
        case .visitorLeft: try await thread.close(last, saying: "The visitor left the chat.")
        case .idle: try await thread.close(last, saying: deployment.idleMessage)
        }
        return .done
    }
}
