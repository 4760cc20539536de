import AppCore
import Foundation
import Synchronization

/// Tracks which visitors have a socket open or are polling, and records that in the database for the other instances.
final class VisitorPresence: Sendable {
    /// At most half of the shortest `disconnectSeconds`.
    private static let recordInterval = Duration.seconds(10)
    /// The most sockets of one session on one instance.
    private static let socketLimit = 20

    /// A visitor whom no instance has recorded for this long is gone, although no socket was seen to close.
    private static let silenceLimit: TimeInterval = 30

    private struct State {
        var sockets: [String: Int] = [:]
        /// The start of this instance, or its last database failure. Before it, visitors could not have been seen.
        var reliableSince: Date
    }

    private let services: Services
    private let sessions: VisitorSessions
    private let state: Mutex<State>

    init(_ services: Services, sessions: VisitorSessions) {
        self.services = services
        self.sessions = sessions
        state = Mutex(State(reliableSince: services.now))
    }

    /// Counts the visitor as present while `body` runs, then starts a chat's disconnect timeout.
    /// - Parameter openConversation: returns the session's conversation, unless it is known to have ended.
    func connected(
        _ visitor: ChatVisitor, openConversation: () -> String?, _ body: () async -> Void
    ) async throws {
        let id = visitor.token.session
        guard count(id, 1) <= Self.socketLimit else {
            count(id, -1)
            throw Problem(429, "rate-limited", "Too many requests", "This chat is open in too many tabs.")
        }
        try? await services.failingFast { try await self.sessions.markSeen([id]) }
        if visitor.stored?.session.leftAt != nil, let conversation = openConversation() {
            services.hub.publish(Self.signal(isPresent: true, in: conversation))
        }
        await body()
        let isLast = state.withLock { $0.sockets[id] == 1 }
        // Recorded before the count drops, so that a timeout that runs in between still finds the visitor.
        try? await services.failingFast { try await self.sessions.markSeen([id], hasLeft: isLast) }
        guard count(id, -1) == 0, let conversation = openConversation() else { return }
        services.hub.publish(Self.signal(isPresent: false, in: conversation))
        guard let stored = visitor.stored, stored.session.mode == .chat else { return }
        // Without this, the chat's next regular check finds that the visitor has left.
        try await services.ifDatabaseAvailable { [services] in
            try await services.jobs.schedule(
                ChatTimeoutJob.name, key: id, at: services.now + TimeInterval(stored.deployment.disconnectSeconds))
        }
    }

    /// Counts a visitor who has no socket as present, until the polls stop.
    func didPoll(_ session: VisitorSession) async {
        let age = services.now.timeIntervalSince(session.seenAt)
        guard session.leftAt != nil || Duration.seconds(age) >= Self.recordInterval else { return }
        try? await services.failingFast { try await self.sessions.markSeen([session.id]) }
        guard !isPresent(session), let conversation = session.conversations.last else { return }
        services.hub.publish(Self.signal(isPresent: true, in: conversation))
    }

    /// Contradicts another instance, which has seen its own last socket of the session close.
    func confirm(_ session: String, in conversation: String) async {
        try? await services.failingFast { try await self.sessions.markSeen([session]) }
        guard isConnected(session) else { return }
        services.hub.publish(Self.signal(isPresent: true, in: conversation))
    }

    /// Whether this instance has a socket of the session.
    func isConnected(_ session: String) -> Bool { state.withLock { $0.sockets[session] != nil } }

    static func isDeparture(_ signal: Signal) -> Bool { signal.details["presence"] == "away" }

    private static func signal(isPresent: Bool, in conversation: String) -> Signal {
        ConversationSignal.visitor.on(conversation, ["presence": isPresent ? "present" : "away"])
    }

    /// Whether the visitor has a page of the site open.
    func isPresent(_ session: VisitorSession) -> Bool {
        guard let seen = lastSeen(session) else { return true }
        return session.leftAt == nil && services.now < seen + Self.silenceLimit
    }

    /// Returns when the visitor was last connected, or nil if it is connected to this instance now.
    func lastSeen(_ session: VisitorSession) -> Date? {
        state.withLock {
            $0.sockets[session.id] == nil ? max(session.seenAt, $0.reliableSince, services.lastOutage) : nil
        }
    }

    @Sendable func run() async {
        await services.scheduler.loop("visitor presence", every: Self.recordInterval, waitsFirst: true).run {
            do {
                try await sessions.markSeen(state.withLock { Array($0.sockets.keys) })
            } catch {
                state.withLock { $0.reliableSince = services.now }
            }
        }
    }

    @discardableResult
    private func count(_ id: String, _ change: Int) -> Int {
        state.withLock { state in
            let count = state.sockets[id, default: 0] + change
            state.sockets[id] = count > 0 ? count : nil
            return count
        }
    }
}
