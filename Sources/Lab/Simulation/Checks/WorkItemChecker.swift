internal import Cluster
internal import Primitives
internal import Routing

/// Checks that each escalation, breach and expiry of a work item fires once and on time, and that no priority falls.
struct WorkItemChecker {
    /// How late a timer may be, besides clock error. It counts from the shard's last disruption, if that is later.
    private static let bound = TimeSpan.seconds(4)

    let centre: SimulatedCentre
    private var ledger: CommitLedger { centre.cluster.ledger }

    /// Looks for something overdue in the committed state. It does not rely on the item's own timer.
    func firstLateTimer(in snapshot: ClusterSnapshot, clockError: TimeSpan) -> String? {
        let limit = centre.cluster.world.now + (Self.bound + clockError) * -1
        for id in centre.workItems.filter({ !$0.isOver }).map(\.id) {
            guard let state = snapshot.workItem(id), let (name, time) = Self.pending(in: state).min(by: { $0.1 < $1.1 })
            else { continue }
            let shard = snapshot.map.shard(of: id.entity)
            let disrupted = max(
                snapshot.start(of: id.entity), ledger.lastChange(of: shard), ledger.lastHeldUp(of: shard))
            if max(time, disrupted) < limit { return "work item: the \(name) of \(id) is late" }
        }
        return nil
    }

    /// Leaves out whatever waits for the queue, which ``InvariantChecker`` requires to answer.
    private static func pending(in state: WorkItemState) -> [(String, Instant)] {
        let conversation = state.conversation
        guard let progress = state.item?.progress, conversation.isActive else { return [] }
        var pending: [(String, Instant)] = []
        func add(_ name: String, _ time: Instant?) { if let time { pending.append((name, time)) } }
        if !progress.isOverdue { add("due event", progress.plan.dueDate) }
        if !conversation.isLeaving, progress.expiredAt == nil || conversation.owner == nil {
            add("expiry", progress.plan.expirationDate)
        }
        guard conversation.owner == nil, progress.pausedAt == nil else { return pending }
        if progress.breachedAt == nil, !progress.hasMetSLA { add("breach", progress.plan.slaDeadline) }
        guard !conversation.isLeaving else { return pending }
        add("raise", progress.plan.nextRaise)
        if progress.claim == nil, conversation.work?.routing.recall == nil {
            add("escalation", progress.plan.nextEscalation)
        }
        return pending
    }

    /// Reads the committed logs, once all items have ended.
    func firstViolationInLogs() -> String? {
        for item in centre.workItems {
            do {
                if let problem = try problem(of: item) { return "work item: \(item.id) \(problem)" }
            } catch {
                return "work item: the log of \(item.id) cannot be read: \(error)"
            }
        }
        return nil
    }

    private func problem(of item: SimulatedWorkItem) throws(WireError) -> String? {
        var state = WorkItemState(key: item.id.key)
        var notices: [Notice] = []
        var expected = Set(["created", "end"])
        for record in ledger.records(of: centre.cluster.map.shard(of: item.id.entity)) {
            let changes = try LoggedEntities.changes(inRecord: record).filter { $0.entity == item.id.entity }
            if changes.isEmpty { continue }
            notices += try LoggedEntities.notices(inRecord: record).filter { $0.entity.key == item.id.key }
            for change in changes {
                let before = state
                var reader = ByteReader(change.events)
                for event in try reader.readList(WorkItemEvent.self) { state.apply(event, at: change.time) }
                let (was, now) = (before.conversation, state.conversation)
                if now.work?.routing.priority ?? 0 < was.work?.routing.priority ?? 0 { return "lost priority" }
                // Only an agent's connection excuses an escalation.
                guard was.owner == nil, now.owner == nil else { continue }
                expected.formUnion(Self.escalations(of: before).subtracting(Self.escalations(of: state)))
            }
        }
        // A wipe has lost it.
        guard let progress = state.item?.progress else { return nil }
        if progress.breachedAt != nil { expected.insert("breached") }
        if progress.isOverdue { expected.insert("due") }
        return Self.problem(in: notices, expecting: expected, notBefore: item.earliest)
    }

    private static func problem(
        in notices: [Notice], expecting expected: Set<String>, notBefore earliest: [String: Instant]
    ) -> String? {
        var seen: Set<String> = []
        for notice in notices where notice.name.hasPrefix("workitem.") {
            let name = notice.text("action") ?? String(notice.name.dropFirst("workitem.".count))
            if let time = earliest[name], notice.time < time { return "published \(name) early" }
            if name == "changed" || name == "reprioritised" { continue }
            let isEnd = name == "completed" || name == "cancelled" || notice["terminal"] == .flag(true)
            if !seen.insert(isEnd ? "end" : name).inserted { return "published \(name) twice" }
        }
        return expected.subtracting(seen).min().map { "never published \($0)" }
    }

    private static func escalations(of state: WorkItemState) -> Set<String> {
        var (plan, names) = (state.item?.plan, Set<String>())
        if let time = plan?.pausedAt { try? plan?.resume(at: time) }
        while let action = plan?.takeEscalation(at: .distantFuture) { names.insert(action.name) }
        return names
    }
}
