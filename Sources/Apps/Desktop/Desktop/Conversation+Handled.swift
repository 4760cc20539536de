import AppCore
import TandemSDK

extension Conversation {
    /// Reading is not enough for a change: an agent may also read an offered conversation, and a past one.
    package func requireHandled(by agent: String) throws {
        let own = segments.filter { $0.agent == agent && ["owner", "conference"].contains($0.role) }
        // After a transfer the script is the next agent's, even during the first one's wrap-up.
        guard own.contains(where: { $0.state == (state == "ended" ? "wrapUp" : "connected") }) else {
            throw Problem.forbidden("Only an agent who is handling the conversation can do this.")
        }
    }
}
