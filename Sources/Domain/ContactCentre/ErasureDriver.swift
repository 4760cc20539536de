public import Cluster
internal import NodeLog
internal import Primitives
internal import Routing

/// Carries out the pending erasures and redactions: first in all entities, then on all disks.
///
/// Every node runs a driver, but only the leader of the erasure list's shard acts. Every step is idempotent, so another
/// node can continue after a failover.
public struct ErasureDriver: Sendable {
    private static let pause = Duration.seconds(1)
    /// The disk purge in progress. Later erasures wait for the next purge; otherwise a purge might never finish.
    private struct Order {
        /// The highest erasure step that this purge covers. A delayed erasure gets a higher step, and so belongs to the
        /// next purge.
        let number: UInt64
        /// The number of consecutive rounds in which all nodes reported no messages in flight. One round is not enough,
        /// because a shard can move between nodes during it.
        var settled = 0
        /// Set once no covered erasure has a message that waits for an unreadable identifier.
        var hasStarted = false
    }

    /// An erasure whose last attempt failed.
    private struct Failure: Error, Equatable, CustomStringConvertible {
        let erasure: UInt64
        let reason: String

        var description: String { "\(Erasure.name(of: erasure)) waits while the others continue: \(reason)" }
    }

    private let system: TandemSystem
    private let delayed: @Sendable (any Error) -> Void
    private var node: ClusterNode { system.node }

    /// - Parameter delayed: receives the error that blocks progress, once for each reason. The driver keeps retrying.
    public init(system: TandemSystem, delayed: @escaping @Sendable (any Error) -> Void) {
        self.system = system
        self.delayed = delayed
    }

    /// Runs until the task is cancelled.
    public func run() async {
        var order: Order?
        var reason: String?
        var failures: [Failure] = []
        while !Task.isCancelled {
            if node.leader(of: ErasureState.id) == node.id {
                do {
                    order = try await advance(order, &failures)
                    reason = nil
                } catch {
                    // The next round retries whatever failed.
                    if reason != "\(error)" { delayed(error) }
                    reason = "\(error)"
                }
            } else {
                order = nil
            }
            try? await Task.sleep(for: Self.pause)
        }
    }

    /// - Parameter failures: the least recently tried comes first.
    private func advance(_ order: Order?, _ failures: inout [Failure]) async throws -> Order? {
        let list = try await system.erasures.pending()
        let pending = list.erasures
        let isKnownAgain = try await restart(pending.filter { $0.stage == .purging }, &failures) { erasure in
            try await unlinkKeptConversations(of: erasure, in: list)
            return try await isKnown(erasure.customers)
        }
        if isKnownAgain { return order }
        await eraseEntities(of: list, &failures)
        await finishRedactions(list.redactions)
        let purging = pending.filter { $0.stage == .purging }
        let released: [UInt64] = (list.retained.map(\.released) + [list.redactions.unpurgedStep]).compactMap(\.self)
        let steps: [UInt64] = purging.map(\.step) + released
        guard var order = order ?? steps.max().map({ Order(number: $0) }) else { return nil }
        // Retained identifiers are in no message between shards.
        if order.settled < 2, purging.contains(where: { $0.step <= order.number }) {
            let isSettled = try await all { try await node.hasSettled(order.number, on: $0) }
            order.settled = isSettled ? order.settled + 1 : 0
            return order
        }
        if !order.hasStarted {
            let covered = purging.filter { $0.step <= order.number }
            let held = try await identifiersWithHeldMessages()
            let isBlocked = try await restart(covered, &failures) { erasure in
                try await awaitMessages(to: erasure.customers.flatMap { held[$0] ?? [] })
                return false
            }
            if isBlocked { return order }
            order.hasStarted = true
        }
        guard try await purge(order.number) else { return order }
        for erasure in purging where erasure.step <= order.number {
            try await system.erasures.recordProgress(erasure.number, .done, openConversations: 0)
        }
        if !released.isEmpty { try await system.erasures.recordIdentifiersPurged(through: order.number) }
        return nil
    }

    /// Takes one conversation in each round, in turns, so that a failing one delays neither the others nor erasures.
    private func finishRedactions(_ pending: PendingRedactions) async {
        guard !pending.conversations.isEmpty else { return }
        let turn = Int(node.world.clock.now.microseconds.magnitude % UInt64(pending.conversations.count))
        do { try await Redactor(system).finish(pending.conversations[turn]) } catch { delayed(error) }
    }

    /// Returns the erasures that meet the condition, or need an unreadable entity, to their first stage.
    /// - Returns: whether there was one.
    private func restart(
        _ erasures: [Erasure], _ failures: inout [Failure], if condition: (Erasure) async throws -> Bool
    ) async throws -> Bool {
        var isRestarted = false
        for erasure in erasures {
            do { guard try await condition(erasure) else { continue } } catch let error as UnreadableEntity {
                note(error, of: erasure, in: &failures)
            }
            try await system.erasures.recordProgress(erasure.number, .erasing, openConversations: 0)
            isRestarted = true
        }
        return isRestarted
    }

    /// Runs the first stage of all erasures. A failure takes seconds, so those that have failed come last and take turns.
    private func eraseEntities(of list: ErasureReply, _ failures: inout [Failure]) async {
        let erasing = list.erasures.filter { $0.stage == .erasing }
        let byNumber = Dictionary(grouping: erasing, by: \.number)
        failures.removeAll { byNumber[$0.erasure] == nil }
        let failed = Set(failures.map(\.erasure))
        let retries: [Erasure] = failures.flatMap { byNumber[$0.erasure] ?? [] }
        // This only saves a restart, because the purge checks again. So a node that is down may be ignored.
        let held = retries.isEmpty ? nil : try? await identifiersWithHeldMessages()
        for erasure in erasing.filter({ !failed.contains($0.number) }) + retries {
            do {
                guard try await eraseEntities(of: erasure, in: list, held: held ?? [:]) else { return }
                failures.removeAll { $0.erasure == erasure.number }
            } catch {
                return note(error, of: erasure, in: &failures)
            }
        }
    }

    /// Returns false if the list cannot retain more identifiers.
    private func eraseEntities(
        of erasure: Erasure, in list: ErasureReply, held: [CustomerID: [CustomerIdentifier]]
    ) async throws -> Bool {
        try await unlinkKeptConversations(of: erasure, in: list)
        guard try await !isHeld(erasure.customers) else { return true }
        var open: Set<ConversationID> = []
        for customer in erasure.customers {
            guard let own = try await erase(customer, in: erasure.number, of: list) else { return false }
            // Delete the keys last: new keys are created only for a customer that exists.
            if own.isEmpty { try await KeyStore(system).erase(.customer(customer)) }
            open.formUnion(own)
        }
        try await awaitMessages(to: erasure.customers.flatMap { held[$0] ?? [] })
        let stage: Erasure.Stage = open.isEmpty ? .purging : .erasing
        try await system.erasures.recordProgress(erasure.number, stage, openConversations: UInt64(open.count))
        return true
    }

    private func note(_ error: any Error, of erasure: Erasure, in failures: inout [Failure]) {
        let failure = Failure(erasure: erasure.number, reason: "\(error)")
        if !failures.contains(failure) { delayed(failure) }
        failures = failures.filter { $0.erasure != erasure.number } + [failure]
    }

    private func unlinkKeptConversations(of erasure: Erasure, in list: ErasureReply) async throws {
        for customer in erasure.customers.filter(list.keepingConversations.contains) where try await !isHeld([customer])
        {
            for id in try await system.conversations(linkedTo: customer) {
                try await system.reading(id.entity) {
                    try await system.conversation(id).unlink(from: customer, dropping: [])
                }
            }
        }
    }

    /// Returns the identifiers on disk that have yet to drop a customer. Until then, their stubs have the addresses.
    private func identifiersWithHeldMessages() async throws -> [CustomerID: [CustomerIdentifier]] {
        var found: [CustomerID: [CustomerIdentifier]] = [:]
        for peer in node.map.nodes where node.format >= .v25 {
            for (target, command) in try await node.held(like: IdentifierCommand.letGo(CustomerID("")), on: peer) {
                guard case .letGo(let customer) = command, let identifier = CustomerIdentifier(target.key) else {
                    continue
                }
                found[customer, default: []].append(identifier)
            }
        }
        return found
    }

    /// Reads each identifier. The read waits behind held messages, and fails if the identifier is unreadable.
    private func awaitMessages(to identifiers: [CustomerIdentifier]) async throws {
        for one in identifiers { try await system.reading(one.entity) { try await system.identifier(one).holders() } }
    }

    private func view(of id: CustomerID) async throws -> CustomerView? {
        try await system.reading(id.entity) { try await system.customer(id).view() }
    }

    /// The API refuses to erase a held customer, but a hold and an erasure can be requested at the same time.
    private func isHeld(_ customers: [CustomerID]) async throws -> Bool {
        for id in customers where try await HoldCoverage(system).isHeld(id) { return true }
        return false
    }

    private func isKnown(_ customers: [CustomerID]) async throws -> Bool {
        for customer in customers {
            if try await view(of: customer) != nil { return true }
            if try await !KeyStore(system).keys(of: customer).lasting.isEmpty { return true }
        }
        return false
    }

    /// Erases a customer's data from its conversations, and then the customer itself.
    /// - Parameter list: all pending erasures.
    /// - Returns: the conversations that are still open; the customer is not erased until they have ended. Nil if the
    ///   list cannot retain more identifiers until participants confirm earlier erasures.
    private func erase(
        _ id: CustomerID, in erasure: UInt64, of list: ErasureReply
    ) async throws -> Set<ConversationID>? {
        let customer = system.customer(id)
        guard let view = try await customer.view() else { return [] }
        let isWhole = !list.keepingConversations.contains(id)
        if isWhole {
            let open = try await eraseConversations(of: view, with: list.erasures.flatMap(\.customers))
            guard open.isEmpty else { return open }
        }
        // Read again, because the profile can change while its conversations are erased.
        if node.format >= .v25, let identifiers = try await customer.view()?.identifiers {
            guard try await system.erasures.retain(isWhole ? identifiers : [], of: id, for: erasure) else { return nil }
        }
        try await customer.erase()
        return []
    }

    /// - Parameter others: all customers with a pending erasure.
    /// - Returns: the conversations that are still open.
    private func eraseConversations(
        of view: CustomerView, with others: [CustomerID]
    ) async throws -> Set<ConversationID> {
        let id = view.id
        try await awaitMessages(to: view.identifiers)
        var open: Set<ConversationID> = []
        let (named, begun) = try await conversations(of: view)
        // A conversation that started in this journey can be anonymous, if it was restored from a backup taken before
        // it was linked.
        let anonymous = begun.union(try await system.conversations(mentioning: view.identifiers, heldBy: others))
        for conversation in named.union(anonymous).sorted() {
            let isDone = try await erase(conversation, of: anonymous.contains(conversation) ? [id, nil] : [id])
            if !isDone { open.insert(conversation) }
        }
        guard open.isEmpty else { return open }
        // A conversation that was deleted or lost cannot report itself, but participants may still store its data.
        for conversation in named.union(anonymous).sorted() where node.format >= .v24 {
            if try await system.copy(of: conversation) == nil { try await system.erasures.reportMissing(conversation) }
        }
        return []
    }

    /// Erases a conversation's personal data, and deletes the key that decrypts it in backups.
    /// - Parameter owners: the customers that it may belong to, with nil for anonymous. A conversation of any other
    ///   customer is left unchanged.
    /// - Returns: false while the conversation is open or held.
    private func erase(_ id: ConversationID, of owners: [CustomerID?]) async throws -> Bool {
        let store = KeyStore(system)
        let copy = try await system.reading(id.entity) { try await system.copy(of: id) }
        if let state = copy?.state, !state.isErased {
            let owner = state.work?.identification.customer
            guard owners.contains(owner) else { return true }
            // Another customer's hold can reach it through an address, an earlier link, or the source of a task.
            let isShared = owner == nil || id.isTypedWorkItem || state.work?.heldFor.isEmpty == false
            if isShared, try await HoldCoverage(system).cause(for: id) != nil { return false }
            // No one is in a snoozed conversation, and it could delay the erasure by months.
            if state.snoozeEnd != nil { _ = try await system.conversation(id).followUp(.dismiss, by: nil) }
            guard state.canErase else { return false }
            // Only this conversation leads to the tasks that are anonymous like it.
            for task in state.work?.tasks ?? [] where owner == nil {
                guard try await erase(task, of: [nil]) else { return false }
            }
            // Once it is erased, nothing connects its messages to these entities with this erasure.
            try await awaitMessages(to: state.carried.sorted())
            if let thread = state.work?.thread {
                try await system.reading(thread.entity) { try await system.thread(thread).current() }
            }
            // Delete the key first. No identifier leads to an erased conversation, so a node that took over after the
            // next step could not find the key.
            try await store.erase(.conversation(id))
            try await system.conversation(id).erase(ownedBy: owner)
            // It may have been reopened or linked in the meantime. The next round checks it again.
            guard try await system.copy(of: id)?.state.isErased ?? true else { return false }
        }
        // Delete the key afterwards too, because a backup may have created another one in between.
        try await store.erase(.conversation(id))
        return true
    }

    /// Returns the conversations that are linked or that the journey names, and those whose start event it has.
    private func conversations(
        of customer: CustomerView
    ) async throws -> (named: Set<ConversationID>, begun: Set<ConversationID>) {
        var (named, begun) = (Set(customer.history.open), Set<ConversationID>())
        named.formUnion(try await system.conversations(linkedTo: customer.id))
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

    /// - Returns: whether all disks are now free of the data from before the erasure.
    private func purge(_ number: UInt64) async throws -> Bool {
        var commits = [UInt64](repeating: 0, count: node.map.groupCount)
        // The nodes include every group's leader; if one is unreachable, this throws.
        for peer in node.map.nodes {
            for report in try await node.shardReports(of: peer) where report.shard.number < commits.count {
                commits[Int(report.shard.number)] = max(commits[Int(report.shard.number)], report.commit)
            }
        }
        let order = PurgeOrder(number: number, commits: commits)
        return try await all { try await node.purge(order, on: $0) }
    }

    /// Returns whether every node returns true. Calls all nodes, even after one has returned false.
    private func all(_ request: (NodeID) async throws -> Bool) async throws -> Bool {
        var areAll = true
        for peer in node.map.nodes { areAll = try await request(peer) && areAll }
        return areAll
    }
}
