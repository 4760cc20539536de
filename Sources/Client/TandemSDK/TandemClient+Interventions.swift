public import Foundation

/// A supervisor's command on a conversation.
public enum ConversationIntervention: Sendable {
    /// Offers a waiting conversation to the agent first or, with `force`, connects it at once.
    case assign(agent: String, force: Bool)
    /// Takes a connected conversation from its agent. It ranks by its total wait.
    case transfer(TransferTarget)
    /// Needs version floor 3.
    case snooze(until: Date)
    case end
}

extension TandemClient {
    private struct InterventionBody: Encodable {
        var agent: String?
        var queue: String?
        var force: Bool?
        var keepAge: Bool?
        var until: Date?
        let reason: String?
    }

    /// Intervenes in a conversation. The cluster audits the request, with its reason, if a supervisor makes it.
    @discardableResult
    public func intervene(
        _ intervention: ConversationIntervention, inConversation id: String, reason: String? = nil, key: String? = nil
    ) async throws -> Conversation {
        let (name, body): (String, InterventionBody) =
            switch intervention {
            case .assign(let agent, let force): ("assign", .init(agent: agent, force: force, reason: reason))
            case .transfer(.agent(let agent)): ("transfer", .init(agent: agent, keepAge: true, reason: reason))
            case .transfer(.queue(let queue)): ("transfer", .init(queue: queue, keepAge: true, reason: reason))
            case .snooze(let until): ("snooze", .init(until: until, reason: reason))
            case .end: ("end", .init(reason: reason))
            }
        return try await post(["conversations", id, name], body, key: key)
    }
}
