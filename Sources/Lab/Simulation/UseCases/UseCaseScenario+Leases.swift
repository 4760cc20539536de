internal import Cluster
internal import ContactCentre
internal import Primitives
internal import Routing

/// Flows that race with the expiry of their leases. No conversation may be stranded or enter a queue twice.
extension UseCaseScenario {
    private enum Flow: CaseIterable { case crashes, transfers, ends }

    private var target: QueueID { QueueID("\(name)-target") }

    func checkLeaseEndsInOneQueue() async throws {
        guard await clients.awaitFormat(.v24) else { return }
        try await configure(queue)
        try await configure(target)
        _ = try await clients.concurrently(Flow.allCases.count) { try await checkLease(heldBy: Flow.allCases[$0]) }
        try await checkDrainMovesFallback()
    }

    private func checkLease(heldBy flow: Flow) async throws {
        let (id, claim) = try await start("\(flow)", lasting: .seconds(2))
        let greeting = try await use(claim, of: id, "greet", .post(MessageContent(from: .system, "Hello")))
        _ = try await use(claim, of: id, "renew", .renew(nil, ConversationChange(priority: 1)))
        await clients.pause(upTo: .seconds(3))
        // Two instances of the flow take the last step at once.
        let transfer = LeaseAction.transfer(ConversationChange(queue: target), division: name)
        let replies = try await clients.concurrently(flow == .crashes ? 0 : 2) {
            try await use(claim, of: id, "finish \($0)", flow == .ends ? .end(ConversationChange()) : transfer)
        }
        let winners = replies.count { $0 == .done }
        try require(winners <= 1, "the lease of \(id) was released twice")
        let outcome: Lease.State = winners == 0 ? .expired : flow == .ends ? .ended : .transferred
        if outcome != .ended { _ = try await queued(id) }
        let late = try await use(claim, of: id, "late", transfer)
        try require(late == .leaseLost(outcome), "\(id) replied \(late) after its lease was \(outcome)")
        let after = try await clients.request { try await view(id, $0) }
        try require(after.ticket == (outcome == .ended ? 0 : claim.number + 1), "\(id) has ticket \(after.ticket)")
        try require(after.work.queue == (outcome == .transferred ? target : queue), "\(id) is in \(after.work.queue)")
        try await end([id])
        if case .posted(let number, _) = greeting { try await checkLateDeliveryReports(of: number, in: id) }
    }

    /// The reports race with each other and with the eviction of the ended conversation.
    private func checkLateDeliveryReports(of number: UInt64, in id: ConversationID) async throws {
        let states: [DeliveryState] = [.sent, .delivered, .read]
        _ = try await clients.concurrently(states.count) { index in
            await clients.pause(upTo: .seconds(5))
            let report = DeliveryReport(states[index], of: number)
            return try await clients.request { try await $0.system.conversation(id).reportDelivery(report) }
        }
        let state = try await clients.request { try await view(id, $0) }.transcript?.deliveries.state(of: number)
        try require(state == .read, "\(id) lost a delivery report")
    }

    private func checkDrainMovesFallback() async throws {
        let id = try await start("drained", lasting: clients.chance(500) ? .milliseconds(50) : .seconds(3)).id
        try await drain(to: target)
        let queue = try await queued(id).view.work.queue
        try require(queue == target, "\(id) fell back to the deleted queue \(queue)")
        try await end([id])
    }

    private func start(
        _ key: String, lasting duration: TimeSpan
    ) async throws -> (id: ConversationID, claim: LeaseClaim) {
        let view = try await create(request(key: key), lease: Lease(holder: name, duration: duration))
        guard let lease = view.work.lease else {
            throw UseCaseClients.Violation(description: "\(view.id) has no lease")
        }
        return (view.id, lease.claim)
    }

    private func use(
        _ claim: LeaseClaim, of id: ConversationID, _ step: String, _ action: LeaseAction
    ) async throws -> ConversationReply {
        let call = CallContext(key: RequestKey(scope: "\(step) \(id)", body: 0))
        return try await clients.request { context in
            try await CallContext.$current.withValue(call) {
                try await context.system.conversation(id).useLease(claim, to: action)
            }
        }
    }
}
