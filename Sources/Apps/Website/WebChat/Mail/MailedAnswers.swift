import AppCore
import MessageStore
import TandemSDK

/// Posts a visitor's answer to a mail of unread replies, as if the widget had sent it.
enum MailedAnswers: ChatContinuation {
    static func post(_ message: NewMessage, key: String, after chat: String, _ services: Services) async throws -> Bool
    {
        let sessions = VisitorSessions(services)
        guard let id = try await sessions.session(of: chat)?.id, let session = try await sessions.find(id),
            let deployment = try await ConfigurationStore<WebDeployment>(services).document(session.deployment)
        else { return false }
        let files = message.attachments.compactMap(Attachments.fileID)
        let answer = NewWidgetMessage(clientId: key, text: message.text, files: files, choice: nil, sensitive: nil)
        do {
            _ = try await VisitorThread(services, sessions: sessions)
                .send(answer, with: message.attachments, from: Visitor(session: session, deployment: deployment))
            return true
        } catch let problem as Problem where problem.status < 500 {
            // The chat has ended or was erased, or the deployment's queue takes no new conversation.
            return false
        }
    }
}
