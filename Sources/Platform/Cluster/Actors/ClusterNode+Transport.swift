public import Primitives
internal import Synchronization

extension ClusterNode: TransportDelegate {
    public func linkUp(_ peer: Hello) {
        noteLink(peer.node, peer.linkClass, isUp: true)
        let node = peer.node
        founding.withLock { $0.connected(node, supporting: peer.formats) }
        switch peer.linkClass {
        case .control:
            world.log.linkChanged(node, isUp: true)
            membership.linkChanged(node, isUp: true)
        case .calls:
            resumeStreams(to: settings.map.groups.filter { world.log.leader(of: $0) == node })
        case .bulk:
            _ = send(events.subscription(to: node), to: node, on: .bulk)
            events.relinked(node)
        }
    }

    public func linkDown(_ peer: NodeID, _ linkClass: LinkClass, reason: String) {
        noteLink(peer, linkClass, isUp: false)
        switch linkClass {
        case .control:
            world.log.linkChanged(peer, isUp: false)
            membership.linkChanged(peer, isUp: false)
        case .calls: calls.fail(peer: peer)
        case .bulk: events.unsubscribe(peer)
        }
    }

    public func received(_ frames: [Frame], from peer: NodeID, on linkClass: LinkClass) {
        for frame in frames {
            guard port.format.raise(to: frame.format) else { return }
            if frame.type == .nodeCall, linkClass == .calls {
                question(frame, from: peer)
            } else {
                receive(frame, from: peer)
            }
        }
    }

    private func receive(_ frame: Frame, from peer: NodeID) {
        switch frame.type {
        case .reply:
            let result = ReplyPayload.decode(frame.payload)
            if case .failure(.notExecuted(.notHere)) = result, frame.shard.number < settings.map.groupCount {
                // The refusal carries the member number of the actual leader.
                let leader = currentMap.withLock { $0.member(number: UInt32(frame.method))?.node }
                world.log.denied(frame.shard, by: peer, leader: leader)
            }
            calls.end(frame.request, result, from: peer)
        case .call: call(frame, from: peer)
        case .soft: receiveSoft(frame, from: peer, isLeader: leads(frame, from: peer))
        case .stream where leads(frame, from: peer):
            guard let shard = shard(frame.shard), let payload = try? StreamPayload(decoding: frame.payload),
                isHost(peer, payload.source)
            else { return }
            shard.enter { $0.input { $0.receive(payload, at: $1) } }
        case .streamMark where leads(frame, from: peer):
            guard let shard = shard(frame.shard), let payload = try? MarkPayload(decoding: frame.payload),
                isHost(peer, payload.shard)
            else { return }
            shard.enter { $0.input { $0.acknowledged(payload, at: $1) } }
        case .nodeCall, .nodeReply:
            events.receive(frame, from: peer) { [self] target, frame in send(frame, to: target, on: .bulk) }
        case .raft, .beat, .beatAnswer, .snapshot, .snapshotAnswer: world.log.received(frame, from: peer)
        case .gossip: membership.received(frame, from: peer)
        case .stream, .streamMark, .hello, .welcome, .refusal, .ping, .pong, .join, .joinAnswer: break
        }
    }

    /// Whether a peer hosts a shard, and may therefore send its messages. They come from committed state, so they are
    /// valid even if the peer no longer leads the shard.
    private func isHost(_ peer: NodeID, _ shard: ShardID) -> Bool {
        shard.number < settings.map.groupCount && currentMap.withLock { $0.hosts(peer, shard) }
    }

    /// Whether this node leads the frame's shard. If not, it sends the current leader to the peer.
    private func leads(_ frame: Frame, from peer: NodeID) -> Bool {
        guard frame.shard.number < settings.map.groupCount else { return false }
        if leader(of: frame.shard) == id { return true }
        // No call waits for this reply, so it has no request number.
        refuse(Frame(.call, shard: frame.shard), to: peer, .notExecuted(.notHere))
        return false
    }

    /// Returns the member number of a shard's leader, or 0 if this node does not know it.
    func leaderNumber(of shard: ShardID) -> UInt16 {
        guard shard.number < settings.map.groupCount, let leader = leader(of: shard) else { return 0 }
        return currentMap.withLock { UInt16(clamping: $0.member(leader)?.number ?? 0) }
    }

    private func call(_ frame: Frame, from peer: NodeID) {
        do {
            let payload = try CallPayload(decoding: frame.payload)
            // A list request addresses the shard. Any other call addresses an entity, which must belong to that shard.
            // The caller may have located an entity that this node does not know yet.
            let isRightShard =
                frame.method == KeyList.question || knownShard(of: payload.entity) ?? frame.shard == frame.shard
            guard let shard = shard(frame.shard), isRightShard else {
                return refuse(frame, to: peer, .notExecuted(.notHere))
            }
            let input = CommandInput.bytes(method: frame.method, payload.command)
            let slot = slot(for: frame, input, to: payload.entity, from: peer)
            let arrived = world.clock.now
            let timeout = TimeSpan.milliseconds(Int64(frame.remainingMilliseconds))
            shard.enter { [clock = world.clock] shard in
                shard.input { core, now in
                    if frame.remainingMilliseconds > 0, clock.now - arrived > timeout {
                        return core.refuse(slot, .notExecuted(.expired))
                    }
                    if frame.method == KeyList.question {
                        guard let request = try? KeyList.Request(decoding: payload.command) else {
                            return core.refuse(slot, .malformed("the list request cannot be decoded"))
                        }
                        return core.list(payload.entity.kind, after: payload.entity.key, request, slot: slot)
                    }
                    core.request(payload.entity, input, key: payload.key, slot: slot, trace: frame.trace, at: now)
                }
            }
        } catch {
            refuse(frame, to: peer, .malformed(error.description))
        }
    }

    private func refuse(_ frame: Frame, to peer: NodeID, _ error: CallError) {
        let reply = Frame(
            .reply, method: leaderNumber(of: frame.shard), request: frame.request, shard: frame.shard,
            payload: ReplyPayload.encode(.failure(error)))
        _ = send(reply, to: peer, on: .calls)
    }
}
