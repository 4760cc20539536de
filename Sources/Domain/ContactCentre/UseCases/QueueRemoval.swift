public import Cluster
internal import Primitives
public import Routing

/// The precondition for removing a queue from the configuration.
public enum QueueRemoval {
    /// The reasons why a queue cannot be removed yet.
    public enum Refusal: Error, Equatable {
        case openTickets(Int)
        /// A member still has a slot for the queue's work, for example during wrap-up.
        case agentsBusy
        /// A conversation in self-service would enter the queue if its lease expired.
        case fallback(of: ConversationID)
        /// A snoozed conversation, or a work item in a bin or paused, needs the queue for its next ticket.
        case shelved(ConversationID)
    }

    private static let concurrentReads = 16

    /// Checks that neither the queue nor its members have any of its work.
    /// - Throws: ``Refusal`` or ``CallError``.
    public static func check(_ id: QueueID, in centre: CentreState, _ system: TandemSystem) async throws {
        let count = try await system.queue(id).openTicketCount()
        guard count == 0 else { throw Refusal.openTickets(count) }
        if let leased = try await ConversationDirectory(system: system).startedLeased(in: id, limit: concurrentReads)
            .first
        {
            throw Refusal.fallback(of: leased.id)
        }
        if let item = try await ConversationDirectory(system: system).shelved(in: id, limit: concurrentReads).first {
            throw Refusal.shelved(item.id)
        }
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (index, member) in (centre.effective(id)?.members ?? []).enumerated() {
                if index >= concurrentReads { try await group.next() }
                group.addTask {
                    let slots = try await system.agent(member.agent).view()?.slots ?? []
                    if slots.contains(where: { $0.queue == id }) { throw Refusal.agentsBusy }
                }
            }
            try await group.waitForAll()
        }
    }
}
