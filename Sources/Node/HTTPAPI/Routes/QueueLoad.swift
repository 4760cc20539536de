import ContactCentre
import Primitives
import Routing

/// The open interactions of a queue, without consults and scheduled callbacks.
struct QueueLoad: Sendable {
    private static let pageSize: UInt32 = 500
    private static let pageLimit = 100
    /// Reading stops after this many interactions that are not connected.
    private static let backlogLimit = 5_000

    /// The interactions that wait or ring. The first 500 of the waiting list have their position.
    let unanswered: [QueuedTicketView]
    let connected: [QueuedTicketView]
    /// The number that wait or ring. For one of several waiting media types it omits the unread rest of the list.
    let waitingCount: Int
    /// False if the queue has more interactions than were read.
    let isComplete: Bool

    init(_ id: QueueID, _ media: MediaType?, _ services: APIServices) async throws {
        let queue = services.system.queue(id)
        var tickets: [Ticket: QueuedTicketView] = [:]
        var next: ConversationID?
        var backlog = 0
        for page in 0..<Self.pageLimit where page == 0 || next != nil && backlog < Self.backlogLimit {
            let read = try await queue.tickets(after: next, limit: Self.pageSize)
            for view in read.tickets { tickets[view.ticket] = view }
            backlog += read.tickets.count { $0.state != .connected }
            next = read.next
        }
        var listLength = 0
        if next != nil || tickets.values.contains(where: { $0.state == .waiting }) {
            let (total, first) = try await queue.waiting(limit: Self.pageSize)
            for view in first where next != nil || tickets[view.ticket] != nil { tickets[view.ticket] = view }
            listLength = Int(total)
        }
        if next != nil {
            for view in try await Self.ticketsWithMembers(of: id, services) { tickets[view.ticket] = view }
        }
        let selected = tickets.values.filter { $0.media == media ?? $0.media && $0.state != .scheduled }
        unanswered = selected.filter { $0.state != .connected }
        connected = selected.filter { $0.state == .connected }
        isComplete = next == nil
        // The unread rest counts as the requested media type if all waiting tickets that were read have it.
        let countsRest =
            next != nil && tickets.values.allSatisfy { $0.state != .waiting || $0.media == media ?? $0.media }
        waitingCount = countsRest ? max(listLength, unanswered.count) : unanswered.count
    }

    /// Finds ringing and connected tickets through the queue's members, because a long queue's pages miss most of them.
    private static func ticketsWithMembers(of id: QueueID, _ services: APIServices) async throws -> [QueuedTicketView] {
        let members = try await services.centre().members[id]?.document ?? []
        let agents = try await StatisticsReport.each(members.map(\.agent)) { try await services.live($0) }
        let slots: [AgentSlot] = agents.flatMap { $0.1?.slots ?? [] }.filter { $0.queue == id }
        let tickets = slots.compactMap { slot -> Ticket? in
            switch slot.state {
            case .reserved(let work, _), .connected(let work, _): work.role == .owner ? slot.ticket : nil
            case .awarded, .wrapUp: nil
            }
        }
        return try await StatisticsReport.each(tickets) { try await services.system.queue(id).ticket($0) }.compactMap(
            \.1)
    }
}
