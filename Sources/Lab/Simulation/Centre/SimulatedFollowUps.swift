internal import Cluster
internal import Primitives
internal import Routing

/// Snoozes conversations, changes and ends their snoozes, and checks that each snooze ends neither early nor late.
///
/// It has its own random generator, so that it does not change the other draws of a run.
///
/// Proof for `@unchecked Sendable`: used only through a ``SimulatedWorld``, which checks its thread at each use.
final class SimulatedFollowUps: @unchecked Sendable {
    /// One time of one conversation's snooze.
    private struct Sighting: Hashable {
        let id: ConversationID
        let until: Instant
    }

    /// How late a snooze may end, besides clock error. It counts from the shard's last disruption, if that is later.
    private static let bound = TimeSpan.seconds(4)

    private let centre: SimulatedCentre
    private var dice: SeededRandom
    private var calls: ClientCalls { centre.calls }
    private var world: SimulatedWorld { centre.cluster.world }
    private var ledger: CommitLedger { centre.cluster.ledger }
    /// Each request that changes something has a key of its own.
    private var asked = 0
    private var firstSeen: [Sighting: Instant] = [:]

    init(centre: SimulatedCentre, seed: UInt64) {
        self.centre = centre
        dice = SeededRandom(seed: StableHash.combine(seed, StableHash.of("follow-ups")))
    }

    func open(until end: Instant) {
        world.after(.microseconds(dice.pick(50_000...900_000))) { [self] in
            guard world.now < end, centre.isUnruly else { return }
            let open = centre.customers.filter { $0.isAcknowledged && !$0.isOver }
            if centre.followsUp, !open.isEmpty { act(on: open[Int(dice.pick(0...Int64(open.count - 1)))].id) }
            self.open(until: end)
        }
    }

    private func act(on id: ConversationID) {
        calls.call(ConversationCommand.view, on: id.entity, key: nil) { [self] reply in
            guard case .view(let view) = reply, view.work.media.isWritten, centre.isUnruly else { return }
            guard view.owner != nil || dice.chance(400) else { return }
            let agent = dice.chance(700) ? view.owner ?? view.work.snooze?.agent : nil
            snooze(id, by: agent) { [self] in
                // Half of the next steps race with the withdrawal of the ticket.
                let pause = dice.chance(500) ? 0 : dice.pick(1_000...3_000_000)
                world.after(.microseconds(pause)) { [self] in interrupt(id, agent) }
            }
        }
    }

    private func snooze(_ id: ConversationID, by agent: AgentID?, then next: @escaping @Sendable () -> Void = {}) {
        ask(.followUp(.snooze(until: world.now + .milliseconds(dice.pick(50...10_000))), by: agent), of: id) { reply in
            if reply == .done { next() }
        }
    }

    private func interrupt(_ id: ConversationID, _ agent: AgentID?) {
        switch dice.pick(0...9) {
        case 0...2: reply(in: id)
        case 3: ask(.followUp(.wake, by: agent), of: id)
        case 4: snooze(id, by: agent)
        case 5: failReply(in: id)
        case 6:
            let other = AgentID("a\(dice.pick(1...Int64(centre.settings.agents)))")
            ask(.change(ConversationChange(agent: other)), of: id)
        default: break
        }
    }

    /// Writes as the customer, which must end the snooze that stood before.
    private func reply(in id: ConversationID) {
        readSnooze(of: id) { [self] before in
            ask(.post(MessageContent(from: .customer, "reply \(asked)")), of: id) { [self] reply in
                guard case .posted = reply else { return }
                readSnooze(of: id) { [self] after in
                    guard after.since == before.since else { return }
                    ledger.report("snooze: \(id) stays snoozed after its customer's message")
                }
            }
        }
    }

    /// Leaves a failed reply, for which ``Customer`` brings the conversation back after its end.
    private func failReply(in id: ConversationID) {
        ask(.post(MessageContent(from: .system, "undeliverable \(asked)")), of: id) { [self] reply in
            guard case .posted(let number, _) = reply else { return }
            ask(.reportDelivery(DeliveryReport(.failed, of: number, reason: "refused")), of: id)
        }
    }

    /// Calls `next` only if the conversation has a snooze.
    private func readSnooze(of id: ConversationID, then next: @escaping @Sendable (FollowUp) -> Void) {
        calls.call(ConversationCommand.view, on: id.entity, key: nil) { reply in
            if case .view(let view) = reply, let snooze = view.work.snooze { next(snooze) }
        }
    }

    private func ask(
        _ command: ConversationCommand, of id: ConversationID,
        then next: @escaping @Sendable (ConversationReply?) -> Void = { _ in }
    ) {
        asked += 1
        calls.call(command, on: id.entity, key: "follow-up \(asked)") { [self] reply in
            world.note("\(id) is asked \(command): \(reply.map { "\($0)" } ?? "refused")")
            next(reply)
        }
    }

    /// Checks the committed state. It does not rely on the conversation's own timer.
    func firstViolation(in snapshot: ClusterSnapshot, clockError: TimeSpan) -> String? {
        snapshot.contents.ongoing.compactMap { violation(of: $0.value, snapshot, clockError) }.min()
    }

    private func violation(of state: ConversationState, _ snapshot: ClusterSnapshot, _ clockError: TimeSpan) -> String?
    {
        guard let followUp = state.work?.followUp, let until = followUp.until else { return nil }
        let id = state.id
        if let returned = followUp.returned {
            return followUp.cause == .due && returned < until ? "snooze: \(id) woke before its time" : nil
        }
        guard state.isShelved else {
            return state.isLeaving ? nil : "snooze: \(id) is snoozed, but keeps its ticket"
        }
        // The request, or the withdrawal of the ticket, can take longer than the snooze.
        let seen = firstSeen[Sighting(id: id, until: until)] ?? world.now
        firstSeen[Sighting(id: id, until: until)] = seen
        let shard = snapshot.map.shard(of: id.entity)
        let disrupted = max(snapshot.start(of: id.entity), ledger.lastChange(of: shard), ledger.lastHeldUp(of: shard))
        let isLate = max(until, seen, disrupted) + Self.bound + clockError < world.now
        return isLate ? "snooze: \(id) has not woken at its time" : nil
    }
}
