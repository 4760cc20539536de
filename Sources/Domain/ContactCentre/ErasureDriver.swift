public import Cluster
internal import NodeLog
internal import Primitives
internal import Routing

/// Forgets customers as the list of erasures says: first in all entities, then on all disks.
///
/// Each node has one; the one that leads the list's shard works. Every step may be done again, so that another node can go on where
/// one was lost.
public struct ErasureDriver: Sendable {
    private static let pause = Duration.seconds(1)
    /// What disks are at: others wait, or none would ever end.
    private struct Order {
        /// The last step of those for which it is. One that was held up and comes later has a higher one: it is for the next order.
        let number: UInt64
        /// How often all nodes have said that nothing is on the way: a shard may have moved past the first question.
        var settled = 0
    }

    private let system: TandemSystem
    private let delayed: @Sendable (any Error) -> Void
    private var node: ClusterNode { system.node }

    /// - Parameter delayed: told what holds it up, once for each reason; it goes on trying.
    public init(system: TandemSystem, delayed: @escaping @Sendable (any Error) -> Void) {
        (self.system, self.delayed) = (system, delayed)
    }

    /// Works until the task is cancelled.
    public func run() async {
        var order: Order?
        var reason: String?
        while !Task.isCancelled {
            if node.leader(of: ErasureState.id) == node.id {
                do {
                    order = try await advance(order)
                    reason = nil
                } catch {
                    // Whatever does not answer now is asked again.
                    if reason != "\(error)" { delayed(error) }
                    reason = "\(error)"
                }
            } else {
                order = nil
            }
            try? await Task.sleep(for: Self.pause)
        }
    }

    private func advance(_ order: Order?) async throws -> Order? {
        let list = try await system.erasures.pending()
        let pending = list.erasures
        for erasure in pending where erasure.stage == .purging {
            guard try await isKnown(erasure.customers) else { continue }
            try await system.erasures.recordProgress(erasure.number, .erasing, openConversations: 0)
            return order
        }
        erasing: for erasure in pending where erasure.stage == .erasing {
            guard try await !isHeld(erasure.customers) else { continue }
            var open: Set<ConversationID> = []
            for customer in erasure.customers {
                guard let own = try await erase(customer, in: erasure.number, with: pending.flatMap(\.customers)) else {
                    break erasing
                }
                // Last: keys are made only for a customer who is there.
                if own.isEmpty { try await KeyStore(system).erase(.customer(customer)) }
                open.formUnion(own)
            }
            let stage: Erasure.Stage = open.isEmpty ? .purging : .erasing
            try await system.erasures.recordProgress(erasure.number, stage, openConversations: UInt64(open.count))
        }
        let purging = pending.filter { $0.stage == .purging }
        let steps: [UInt64] = purging.map(\.step) + list.retained.compactMap(\.released)
        guard var order = order ?? steps.max().map({ Order(number: $0) }) else { return nil }
        // Retained identifiers are in no message between shards.
        if order.settled < 2, purging.contains(where: { $0.step <= order.number }) {
            let isSettled = try await all { try await node.hasSettled(order.number, on: $0) }
            order.settled = isSettled ? order.settled + 1 : 0
            return order
        }
        guard try await purge(order.number) else { return order }
        for erasure in purging where erasure.step <= order.number {
            try await system.erasures.recordProgress(erasure.number, .done, openConversations: 0)
        }
        if !list.retained.isEmpty { try await system.erasures.recordIdentifiersPurged(through: order.number) }
        return nil
    }

    /// The API refuses to erase a held customer, but a hold and an erasure can be requested at the same time.
    private func isHeld(_ customers: [CustomerID]) async throws -> Bool {
        for id in customers where try await system.customer(id).view()?.profile.legalHold != nil { return true }
        return false
    }

    private func isKnown(_ customers: [CustomerID]) async throws -> Bool {
        for customer in customers {
            if try await system.customer(customer).view() != nil { return true }
            if try await !KeyStore(system).keys(of: customer).lasting.isEmpty { return true }
        }
        return false
    }

    /// Takes what is known of a customer from its conversations, then from itself.
    /// - Parameter others: all who are to be forgotten.
    /// - Returns: conversations that go on; nothing is taken from the customer before they have ended. Nil if the
    ///   list cannot retain more identifiers until participants confirm earlier erasures.
    private func erase(
        _ id: CustomerID, in erasure: UInt64, with others: [CustomerID]
    ) async throws -> Set<ConversationID>? {
        let customer = system.customer(id)
        guard let view = try await customer.view() else { return [] }
        var open: Set<ConversationID> = []
        let (named, begun) = try await conversations(of: view)
        // One that has begun in the journey is nobody's where a backup of before its linking has brought it back.
        let anonymous = begun.union(try await system.conversations(mentioning: view.identifiers, heldBy: others))
        for conversation in named.union(anonymous) {
            let isDone = try await erase(conversation, of: anonymous.contains(conversation) ? [id, nil] : [id])
            if !isDone { open.insert(conversation) }
        }
        guard open.isEmpty else { return open }
        // A conversation that was deleted or lost cannot report itself, but participants may still store its data.
        for conversation in named.union(anonymous).sorted() where node.format >= .v24 {
            if try await system.copy(of: conversation) == nil { try await system.erasures.reportMissing(conversation) }
        }
        // Read again, because the profile can change while its conversations are erased.
        if node.format >= .v25, let identifiers = try await customer.view()?.identifiers {
            guard try await system.erasures.retain(identifiers, of: id, for: erasure) else { return nil }
        }
        try await customer.erase()
        return []
    }

    /// Takes from a conversation what was written in it, and from the key store what opens it in backups.
    /// - Parameter owners: whose it may be, nil for nobody's. Anybody else's stays as it is.
    /// - Returns: false while it goes on.
    private func erase(_ id: ConversationID, of owners: [CustomerID?]) async throws -> Bool {
        let store = KeyStore(system)
        if let state = try await system.copy(of: id)?.state, !state.isErased {
            let owner = state.work?.identification.customer
            guard owners.contains(owner) else { return true }
            guard state.canErase else { return false }
            // Before: once it has forgotten, no address leads to it, and a node that goes on here would not find its key.
            try await store.erase(.conversation(id))
            try await system.conversation(id).erase(ownedBy: owner)
            // It may have been reopened or linked meanwhile: the next round sees what it is.
            guard try await system.copy(of: id)?.state.isErased ?? true else { return false }
        }
        // And after: a backup may have made another key in between.
        try await store.erase(.conversation(id))
        return true
    }

    /// Those that any event of the journey names, and those that have begun in it.
    private func conversations(
        of customer: CustomerView
    ) async throws -> (named: Set<ConversationID>, begun: Set<ConversationID>) {
        var (named, begun) = (Set(customer.history.open), Set<ConversationID>())
        var place = ArchivePlace.end
        let unlinked = customer.history.unlinked
        while true {
            let page = try await node.archived(200, of: customer.id.entity, before: place)
            for entry in page {
                let event = try JourneyEvent(archived: entry.content)
                guard let conversation = event.conversation, !unlinked.contains(conversation) else { continue }
                named.insert(conversation)
                if event.type == JourneyEvent.Kind.customerStartEvent.rawValue { begun.insert(conversation) }
            }
            guard let last = page.last else { return (named, begun) }
            place = last.place
        }
    }

    /// - Returns: whether no disk holds anything from before any more.
    private func purge(_ number: UInt64) async throws -> Bool {
        var commits = [UInt64](repeating: 0, count: node.map.groupCount)
        // The leader of each group is among them, or this fails.
        for peer in node.map.nodes {
            for report in try await node.shardReports(of: peer) where report.shard.number < commits.count {
                commits[Int(report.shard.number)] = max(commits[Int(report.shard.number)], report.commit)
            }
        }
        let order = PurgeOrder(number: number, commits: commits)
        return try await all { try await node.purge(order, on: $0) }
    }

    /// Asks each node, also behind one that says no.
    private func all(_ request: (NodeID) async throws -> Bool) async throws -> Bool {
        var areAll = true
        for peer in node.map.nodes { areAll = try await request(peer) && areAll }
        return areAll
    }
}
