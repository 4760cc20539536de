import AppCore
import JSONDocuments
import TandemSDK

/// Sends a widget its status and messages, and takes its read marks, with the checks and views of the routes.
///
/// After any failure, and during an outage, the widget gets a frame that makes it use the route.
struct WidgetPush: Sendable {
    private static let backlogLimit = 8
    /// The position in the queue changes without an event of the conversation.
    private static let waitingRecheck = Duration.seconds(5)

    let status: StatePush
    let messages: SerialWorker<MessageID>
    let marks: SerialWorker<String>

    /// - Parameter visitor: checks the visitor's access again.
    init(_ socket: WebSocket, _ thread: VisitorThread, visitor: @escaping @Sendable () async throws -> ChatVisitor) {
        status = StatePush("status", send: socket.send(_:)) {
            let status = try await thread.status(of: visitor())
            return (try status.json(), status.state == .waiting ? Self.waitingRecheck : nil)
        }
        messages = SerialWorker(limit: Self.backlogLimit) { posted in
            let previous = MessageID(conversation: posted.conversation, number: posted.number - 1)
            let items = try? await JSONValue.list(
                thread.messages(of: visitor(), after: previous).map { try $0.json() })
            socket.send(.fields(["type": "messages", "items": items?.ifPushable]))
        }
        marks = SerialWorker(limit: Self.backlogLimit) { message in
            do {
                try await thread.markRead(MessageID(message, in: visitor().conversations))
            } catch {
                socket.send(hint: WidgetSocket.Hint.markFailed)
            }
        }
    }
}
