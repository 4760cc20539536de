internal import Consensus
internal import Primitives

/// Ticks, link changes and frames from other nodes.
extension RaftDriver {
    // MARK: Time

    func tick() {
        guard !isStopped else { return }
        let now = clock.now
        let elapsed = max(0, (now - lastTick).microseconds)
        let count = max(1, Int(elapsed / max(1, settings.tick.microseconds)))
        counts.note(late: TimeSpan(microseconds: max(0, elapsed - settings.tick.microseconds)))
        lastTick = now
        ticks += 1
        owed += count
        // A group with a leader needs no finer resolution than a heartbeat, and most groups only count. A group without
        // a leader gets every tick, so that candidates do not all time out at once.
        let isBeat = ticks % heartbeat == 0
        for case .some(let group) in groups where group.onEvent != nil {
            if group.raft.leader == nil {
                touch(group) { $0.raft.tick(count) }
            } else if isBeat {
                touch(group) { $0.raft.tick(owed) }
            }
        }
        if isBeat { owed = 0 }
        if ticks % (2 * heartbeat) == 0 { beat() }
        checkLeaders(now)
        place()
        campaign()
        tickSnapshots(now)
        if spaceWritesInFlight == 0 { isRefused = false }
        submit()
        flush()
        loop.schedule(after: settings.tick) { [weak self] in self?.tick() }
    }

    /// The ticks between two heartbeats of a group. Node beats, which cover all groups, are sent at half that rate:
    /// five times within the shortest election timeout.
    private var heartbeat: UInt64 { UInt64(max(1, settings.raft.heartbeatTicks)) }

    private func campaign() {
        guard !campaigns.isEmpty else { return }
        let next = campaigns.prefix(Self.campaignsPerTick)
        campaigns.removeFirst(next.count)
        for shard in next { touch(shard) { if $0.raft.leader == nil { $0.campaignAtOnce() } } }
    }

    // MARK: Links

    func linkChanged(_ peer: NodeID, isUp: Bool) {
        guard isUp else {
            links.remove(peer)
            linkedSince[peer] = nil
            loop.schedule(after: Self.grace) { [weak self] in self?.peerLost(peer) }
            return
        }
        links.insert(peer)
        linkedSince[peer] = ticks
        for case .some(let group) in groups {
            guard let found = group.replica(on: peer) else { continue }
            touch(group) { $0.raft.peerFound(found) }
        }
        // In a group without a leader, the preferred leader campaigns without waiting for the timeout. If it is absent,
        // the next node does so shortly afterwards.
        campaignWhereLeaderless { $0.nodes.first == self.settings.node }
        loop.schedule(after: Self.settling) { [weak self] in
            guard let self, !isStopped else { return }
            campaignWhereLeaderless { group in
                group.nodes.first { $0 == self.settings.node || self.links.contains($0) } == self.settings.node
            }
        }
    }

    private func campaignWhereLeaderless(_ isMine: (ReplicaGroup) -> Bool) {
        for case .some(let group) in groups
        where group.raft.leader == nil && isQuorumLinked(group) && isMine(group) {
            if !campaigns.contains(group.shard) { campaigns.append(group.shard) }
        }
    }

    private func isQuorumLinked(_ group: ReplicaGroup) -> Bool {
        let up = group.nodes.count { $0 == settings.node || links.contains($0) }
        return up > group.nodes.count / 2
    }

    /// A link that stays down is only a hint. In each group that the peer led, the next node campaigns.
    private func peerLost(_ peer: NodeID) {
        guard !isStopped, !links.contains(peer) else { return }
        handleLoss(peer)
        flush()
    }

    /// Handles a report from gossip that a peer does not respond although its link is up. A wrong hint costs an
    /// election, so hints are rate-limited.
    func suspected(_ peer: NodeID) {
        guard links.contains(peer), ticks >= (hintedAt[peer] ?? 0) else { return }
        hintedAt[peer] = ticks + Self.hintTicks
        handleLoss(peer)
    }

    private func handleLoss(_ peer: NodeID) {
        for case .some(let group) in groups {
            guard let lost = name(of: peer, in: group) else { continue }
            let isLed = group.raft.leader == lost
            touch(group) { $0.raft.peerLost(lost, campaigning: false) }
            guard isLed else { continue }
            if settings.planted == .leadOnGossip { touch(group) { $0.leadUnasked() } }
            let successors = group.nodes.filter { $0 != peer && ($0 == settings.node || links.contains($0)) }
            if successors.first == settings.node { campaigns.append(group.shard) }
        }
    }

    // MARK: Beats

    private func beat(about items: [BeatPayload.Item]) -> BeatPayload {
        BeatPayload(items, clock: clock.now, fitness: fitness)
    }

    /// Sends each peer one frame that lists all groups that this node leads and the peer hosts. Idle groups send
    /// nothing else. The frame is sent even without groups, because it also carries the clock.
    private func beat() {
        var leading: [ReplicaGroup] = []
        leading.reserveCapacity(groups.count)
        for case .some(let group) in groups where group.raft.role == .leader && group.onEvent != nil {
            leading.append(group)
        }
        var led: [BeatPayload.Item] = []
        led.reserveCapacity(leading.count)
        for peer in links.sorted() {
            led.removeAll(keepingCapacity: true)
            for group in leading where group.replica(on: peer) != nil {
                led.append(BeatPayload.Item(shard: group.shard, term: group.raft.term))
            }
            _ = send(Frame(.beat, payload: beat(about: led).encoded), peer)
        }
    }

    func receive(_ frame: Frame, from peer: NodeID) {
        guard map.members.contains(where: { $0.node == peer }) else { return }
        switch frame.type {
        case .raft:
            guard let payload = try? RaftPayload(decoding: frame.payload) else { return }
            // A node may send messages only for its own replicas.
            for item in payload.items where map.node(of: item.message.from) == peer && isOpen(item.shard) {
                touch(item.shard) { $0.receive(item.message) }
            }
        case .beat: answerBeat(frame, from: peer)
        case .beatAnswer:
            guard let payload = try? BeatPayload(decoding: frame.payload) else { return }
            for item in payload.items {
                touch(item.shard) { group in
                    guard let name = group.replica(on: peer) else { return }
                    group.raft.vouch(follower: name, term: item.term)
                    if item.health.isEmpty, group.unhealthyPeers.isEmpty { return }
                    group.unhealthyPeers[peer] = item.health.isEmpty ? nil : item.health
                }
            }
        case .snapshot:
            if let piece = try? SnapshotPiece(decoding: frame.payload) { receive(piece, from: peer) }
        case .snapshotAnswer:
            if let answer = try? SnapshotAnswer(decoding: frame.payload) { receive(answer, from: peer) }
        default: break
        }
    }

    /// Returns this node's best knowledge of a peer's replica id in a group. The current leader's id is known from its
    /// messages. Otherwise the newer id wins, because either the local configuration or the map may be outdated.
    func name(of peer: NodeID, in group: ReplicaGroup) -> ReplicaID? {
        if let leader = group.raft.leader, map.node(of: leader) == peer { return leader }
        let names = [group.replica(on: peer), map.replica(of: peer, in: group.shard)?.replica]
        return names.compactMap(\.self).max { $0.raw < $1.raw }
    }

    func isOpen(_ shard: ShardID) -> Bool {
        shard.number < groups.count && groups[Int(shard.number)]?.onEvent != nil
    }

    private func answerBeat(_ frame: Frame, from peer: NodeID) {
        guard let payload = try? BeatPayload(decoding: frame.payload) else { return }
        clockWatch.record(payload.clock, of: peer, at: clock.now)
        peerFitness[peer] = payload.fitness
        var followed: [BeatPayload.Item] = []
        followed.reserveCapacity(payload.items.count)
        for item in payload.items where isOpen(item.shard) {
            touch(item.shard) { group in
                guard let leader = name(of: peer, in: group) else { return }
                if group.raft.role == .follower, group.raft.leader == leader, group.raft.term == item.term {
                    group.raft.vouch(leader: leader, term: item.term)
                    followed.append(.init(shard: item.shard, term: item.term, health: group.health))
                } else {
                    // A replica that does not follow this leader yet treats the beat as a full heartbeat.
                    group.raft.receive(
                        RaftMessage(
                            from: leader, to: group.raft.id, term: item.term, body: .heartbeat(commit: 0, round: 0)))
                }
            }
        }
        if !followed.isEmpty { _ = send(Frame(.beatAnswer, payload: beat(about: followed).encoded), peer) }
    }
}
