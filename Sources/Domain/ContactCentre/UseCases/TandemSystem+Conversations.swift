public import Cluster
internal import Primitives
public import Routing

extension TandemSystem {
    /// Reads a conversation's ticket from its queue. If the ticket has left, reads the conversation again instead.
    public func withTicket(_ view: ConversationView) async throws -> (view: ConversationView, ticket: QueuedTicketView?)
    {
        guard view.ended == nil, !view.work.isLeased, !view.isShelved else { return (view, nil) }
        if let ticket = try await queue(view.work.queue).ticket(Ticket(view.id, view.ticket)) { return (view, ticket) }
        return (try await conversation(view.id).view() ?? view, nil)
    }
}

extension ConversationView {
    /// Returns the state as the API and the audit name it. An offer that is not ringing yet counts as waiting.
    public func state(with ticket: QueuedTicketView?) -> String {
        if ended != nil { return "ended" }
        if work.isLeased { return "selfService" }
        if isSnoozed { return "snoozed" }
        if owner != nil, isToBeCalled { return "dialing" }
        if owner != nil { return handling == .active ? "connected" : handling.rawValue }
        switch ticket?.state {
        case .connected: return "connected"
        case .alerting: return "alerting"
        case .waiting, .held: return "waiting"
        case .scheduled: return "scheduled"
        case nil: return segments.isEmpty && !isShelved ? "new" : "waiting"
        }
    }
}
