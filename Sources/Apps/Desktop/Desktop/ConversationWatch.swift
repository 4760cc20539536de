import AppCore
import JSONDocuments
import MessageStore
import TandemSDK

/// Sends a conversation's events and signals to a tab for as long as it is retained.
///
/// All content is read with the user's own token, so the cluster checks and audits it as it does a request.
struct ConversationWatch {
    /// The most events that wait for the message of an earlier one, and the most read marks that wait.
    private static let backlogLimit = 32

    let state: StatePush
    private let subscription: Hub.Subscription
    private let marks: SerialWorker<Int>
    private let tab: Recipient

    /// - Parameter agent: nil for a tab that has not asked for pushes.
    init(_ conversation: String, for user: Principal, agent: StatePush?, _ socket: WebSocket, _ services: Services) {
        let tab = Recipient(conversation: conversation, user: user, socket: socket, services: services)
        let topic = Hub.topic(conversation: conversation)
        let state = StatePush(topic, send: socket.send(_:)) {
            (try await services.cluster.client(for: user).document(.conversation(conversation)), nil)
        }
        // A delivery state must not overtake its message.
        let transcript = SerialWorker<TandemEvent>(limit: Self.backlogLimit) {
            socket.send($0, message: try? await tab.message(of: $0))
        }
        self.tab = tab
        self.state = state
        marks = SerialWorker(limit: Self.backlogLimit) { await tab.markRead($0) }
        subscription = services.hub.subscribe(to: topic) { update in
            switch update {
            case .event(let event) where event.concernsMessage:
                if agent == nil || !transcript.add(event) { socket.send(event) }
            case .event(let event):
                socket.send(event)
                state.didChange()
                agent?.didChange()
            case .signal(let signal) where signal.details["agent"] != user.id:
                tab.send(signal, withMarks: agent != nil && user.has(.useNotes))
            case .signal, .reset: break
            }
        }
    }

    func markRead(_ number: Int) {
        if !marks.add(number) { tab.socket.refuseMark(in: tab.conversation) }
    }
}

private struct Recipient: Sendable {
    /// The cluster lists the newest messages first. A message that so many have followed is not pushed.
    private static let searchLimit = 10

    let conversation: String
    let user: Principal
    let socket: WebSocket
    let services: Services

    func message(of event: TandemEvent) async throws -> JSONValue? {
        guard let number = event.postedNumber else { return nil }
        let page = try await services.cluster.client(for: user)
            .document(.messages(conversation: conversation, after: number - 1, limit: Self.searchLimit))
        return page.items(at: "items").first { $0["number"]?.integer == Int64(number) }?.ifPushable
    }

    func send(_ signal: Signal, withMarks: Bool) {
        var frame: JSONValue = ["type": .text(signal.name), "conversation": .text(conversation)]
        for (name, value) in signal.details where name != ReadMarks.signalDetail {
            frame = frame.setting(name, to: .text(value))
        }
        if withMarks, let marks = try? ReadMarks(signal)?.json() { frame = frame.setting("marks", to: marks) }
        socket.send(frame)
    }

    func markRead(_ number: Int) async {
        do {
            try user.require(.useDesktop)
            _ = try await ConversationReader(user, of: conversation, services).markRead(number, services)
        } catch {
            socket.refuseMark(in: conversation)
        }
    }
}

extension WebSocket {
    func refuseMark(in conversation: String) { send(["type": "markFailed", "conversation": .text(conversation)]) }

    func send(_ event: TandemEvent, message: JSONValue? = nil) {
        send(.fields(["type": "event", "event": event.document, "message": message]))
    }
}
