internal import Primitives
internal import Synchronization

/// The numbers of the soft messages that a node exchanges with each peer.
struct SoftLinks {
    var outboxes: [NodeID: SoftOutbox] = [:]
    var inboxes: [NodeID: SoftInbox] = [:]
    var ticks = 0
    var unlocated = UnlocatedMessages()
}

/// Delivers soft messages, and reports each possible loss to the sending shard (docs/decisions/0077-announcements.md).
extension ClusterNode {
    private static let ticksPerSoftCheck = 4

    func deliver(_ message: Outgoing, from source: ShardID) {
        if let target = knownShard(of: message.target) { return deliver(message, from: source, to: target) }
        guard let isFirst = softLinks.withLock({ $0.unlocated.add(message, from: source) }) else {
            return reportLoss(from: [source])
        }
        guard isFirst else { return }
        locate(message.target) { [weak self] target in
            guard let self else { return }
            let waiting = softLinks.withLock { $0.unlocated.take(for: message.target) }
            guard let target else { return reportLoss(from: Set(waiting.map(\.source))) }
            for (message, source) in waiting { deliver(message, from: source, to: target) }
        }
    }

    private func reportLoss(from sources: Set<ShardID>) {
        for source in sources.sorted() {
            reportLoss(on: Set(settings.map.shards.map { SoftOutbox.Route(source: source, target: $0) }))
        }
    }

    private func deliver(_ message: Outgoing, from source: ShardID, to target: ShardID) {
        let route = SoftOutbox.Route(source: source, target: target)
        guard let leader = leader(of: target) else { return reportLoss(on: [route]) }
        if leader == id, let shard = shard(target) {
            return shard.executor.loop.execute {
                shard.enter { $0.input { $0.soft(message.target, method: message.method, message.payload, at: $1) } }
            }
        }
        guard leader != id else { return reportLoss(on: [route]) }
        let payload = CallPayload.encode(entity: message.target, command: message.payload)
        var frame = Frame(.soft, method: message.method, shard: target, payload: payload)
        if format >= .v25 {
            if settings.planted == .loseAnnouncement, message.target.kind == .queue, StableHash.of(payload) % 3 == 0 {
                return
            }
            frame.request = softLinks.withLock {
                $0.outboxes[leader, default: SoftOutbox(seed: world.seed)].number(route)
            }
        }
        sendBestEffort(frame, to: leader)
    }

    func receiveSoft(_ frame: Frame, from peer: NodeID, isLeader: Bool) {
        guard frame.shard.number < settings.map.groupCount else { return }
        let shard = isLeader ? shard(frame.shard) : nil
        if frame.request != 0 {
            let refused = shard == nil ? frame.shard : nil
            softLinks.withLock { $0.inboxes[peer, default: SoftInbox()].record(frame.request, refusedFor: refused) }
        }
        guard let shard, let payload = try? CallPayload(decoding: frame.payload) else { return }
        shard.enter { $0.input { $0.soft(payload.entity, method: frame.method, payload.command, at: $1) } }
    }

    func softReceipt(for numbers: Range<UInt64>, from peer: NodeID) -> SoftReceipt {
        softLinks.withLock { $0.inboxes[peer]?.receipt(for: numbers) } ?? SoftReceipt(hasGap: true)
    }

    /// Sends the heartbeat to each peer that has yet to confirm soft messages. Call it at every tick.
    func checkSoftMessages() {
        let checks = softLinks.withLock { links in
            links.ticks += 1
            let isDue = links.ticks % Self.ticksPerSoftCheck == 0
            return links.outboxes.keys.sorted().map { ($0, links.outboxes[$0]?.tick(mayCheck: isDue)) }
        }
        for case (let peer, let numbers?) in checks {
            ask(.softReceipt(numbers, sender: id), of: peer) { [weak self] in self?.finishCheck(numbers, peer, $0) }
        }
    }

    private func finishCheck(_ numbers: Range<UInt64>, _ peer: NodeID, _ result: Result<[UInt8], CallError>) {
        let receipt: SoftReceipt? =
            switch result {
            case .success(let bytes): (try? SoftReceipt(decoding: bytes)) ?? SoftReceipt(hasGap: true)
            // These retries end when the link to a silent peer is closed.
            case .failure(.outcomeUnknown), .failure(.notExecuted(.overloaded)): nil
            case .failure: SoftReceipt(hasGap: true)
            }
        reportLoss(on: softLinks.withLock { $0.outboxes[peer]?.finish(numbers, receipt) } ?? [])
    }

    private func reportLoss(on routes: Set<SoftOutbox.Route>) {
        for (source, routes) in Dictionary(grouping: routes, by: \.source).sorted(by: { $0.key < $1.key }) {
            shard(source)?.enter { $0.input { core, _ in core.softRepeats.lost.formUnion(routes.map(\.target)) } }
        }
    }
}
