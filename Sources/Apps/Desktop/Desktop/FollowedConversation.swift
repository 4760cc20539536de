import AppCore
import MessageStore
import Synchronization

/// Sends a tab `changed` when a conversation that it shows read-only must be loaded again, for as long as it is retained.
///
/// Unlike a ``ConversationWatch``, it admits users who have no part in the conversation, and sends no content.
struct FollowedConversation {
    private final class Access: Sendable {
        /// Nil before the first check.
        let isGranted = Mutex<Bool?>(nil)
    }

    /// The changes of this period share one frame.
    private static let pause = Duration.seconds(1)
    private static let signals = [ConversationSignal.note, .spoken, .channel, .labels, .assist].map(\.rawValue)

    private let subscription: Hub.Subscription

    /// The first frame covers the changes between the tab's own read and this call. After the frame that reports a
    /// loss of access, none follows until the access returns.
    init(_ conversation: String, for user: Principal, _ socket: WebSocket, _ services: Services) {
        let access = Access()
        let changes = SerialWorker<Void>(limit: 1) {
            let before = access.isGranted.withLock { $0 }
            let now = await Self.mayRead(user, conversation, services) ?? before
            access.isGranted.withLock { $0 = now }
            if now == true || now != before { socket.send(["type": "changed", "conversation": .text(conversation)]) }
            try? await Task.sleep(for: Self.pause)
        }
        subscription = services.hub.subscribe(to: Hub.topic(conversation: conversation)) { update in
            if case .signal(let signal) = update, !Self.signals.contains(signal.name) { return }
            _ = changes.add(())
        }
        _ = changes.add(())
    }

    /// Returns nil if the cluster cannot decide now.
    private static func mayRead(_ user: Principal, _ conversation: String, _ services: Services) async -> Bool? {
        do {
            _ = try await ConversationReader(user, of: conversation, admitsLookUp: true, services)
            return true
        } catch {
            return [403, 404].contains(Problem(error).status) ? false : nil
        }
    }
}
