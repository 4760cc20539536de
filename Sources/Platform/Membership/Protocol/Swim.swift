public import Primitives

/// One node's membership protocol, as a value: SWIM (Das, Gupta and Motivala, DSN 2002) with Lifeguard (Dadgar,
/// Phillips and Currey, 2017). It takes the time, link changes and messages, and collects messages to send and changes
/// of its view.
///
/// Its output is only a hint. Nothing may be started, stopped or removed because of it alone (decision 0012).
///
/// Invariants: a member's incarnation never decreases in this view, and only the member itself raises it; this node is
/// never dead in its own view; a suspicion ends by a refutation or at its deadline.
public struct Swim: Sendable {
    /// How far an update's incarnation may be ahead of the known one and of the clock: decades, in microseconds.
    static let incarnationLeap: UInt64 = 1 << 50
    /// The maximum number of concurrent probes for other nodes.
    static let relaysLimit = 64

    /// The interval between full syncs with linked peers that are not known to be alive.
    private static let recallInterval = TimeSpan.seconds(2)

    /// The outputs of an input.
    public struct Effects: Sendable {
        public var messages: [(to: NodeID, GossipMessage)] = []
        public var changes: [MemberChange] = []

        public init() {}
    }

    /// Counters since the start.
    public struct Counters: Sendable, Hashable {
        public var probes: UInt64 = 0
        public var failedProbes: UInt64 = 0
        /// This node's own accusations.
        public var suspicions: UInt64 = 0
        /// Suspicions of other nodes that those nodes refuted.
        public var refuted: UInt64 = 0
        /// Suspicions of this node, which it refuted.
        public var refutations: UInt64 = 0
        public var deaths: UInt64 = 0
        /// How often this node's process was paused.
        public var pauses: UInt64 = 0
    }

    struct Probe: Sendable {
        let target: NodeID
        var askHelpersAt: Instant
        var until: Instant
        var asked: Int?
        var nacks = 0
    }

    /// A probe on behalf of another node.
    struct Relay: Sendable {
        let requester: NodeID
        let number: UInt64
        let target: NodeID
        var nackAt: Instant
    }

    public let id: NodeID
    public let settings: SwimSettings
    public private(set) var incarnation: UInt64
    public private(set) var metadata: MemberMetadata
    public internal(set) var counters = Counters()
    /// The nodes that may be members, or nil for all. Gossip about any other node does not add it.
    public var admitted: Set<NodeID>?
    /// A planted bug. Only the simulator sets it.
    public var planted: PlantedBug?
    var members: [NodeID: Member] = [:]
    /// The ids of all members, sorted.
    var roster: [NodeID] = []
    var suspicions: [NodeID: Suspicion] = [:]
    var links: Set<NodeID> = []
    /// Members whose link broke, and when.
    var lost: [NodeID: Instant] = [:]
    var probes: [UInt64: Probe] = [:]
    var relays: [UInt64: Relay] = [:]
    var order = ProbeOrder()
    var news = Dissemination()
    var health: LocalHealth
    var random: SeededRandom
    var lastNumber: UInt64 = 0
    private(set) var isLeaving = false
    private var effects = Effects()
    private var nextProbe: Instant
    private var nextGossip: Instant
    private var nextSync: Instant
    private var nextRecall: Instant
    private var nextForget: Instant
    private(set) var lastTick: Instant

    /// - Parameter incarnation: higher than any that this node ever had, after restarts too.
    public init(
        id: NodeID, incarnation: UInt64, metadata: MemberMetadata = MemberMetadata(),
        settings: SwimSettings = SwimSettings(), seed: UInt64, at now: Instant
    ) {
        precondition(incarnation < 1 << 62, "an incarnation of \(incarnation) leaves no room")
        self.id = id
        self.incarnation = incarnation
        self.metadata = metadata
        self.settings = settings
        health = LocalHealth(maximum: settings.isLifeguard ? settings.healthMaximum : 0)
        random = SeededRandom(seed: seed)
        let jitter = TimeSpan(microseconds: random.pick(0...settings.probeInterval.microseconds))
        nextProbe = now + jitter
        nextGossip = now
        nextSync = now + settings.syncInterval
        nextRecall = now + Self.recallInterval
        nextForget = now + .seconds(60)
        lastTick = now
    }

    // MARK: Queries

    /// All members except this node, sorted by id.
    public var others: [Member] { roster.compactMap { members[$0] } }

    public func member(_ id: NodeID) -> Member? { members[id] }

    /// Returns this node's own member record.
    public func own(at now: Instant) -> Member {
        Member(id: id, incarnation: incarnation, status: isLeaving ? .left : .alive, metadata: metadata, since: now)
    }

    /// The local health score: 0 when this node meets its own deadlines. It gives hints only then.
    public var healthScore: Int { health.score }

    /// The number of active members, including this node.
    var participants: Int { members.values.count { $0.status.takesPart } + 1 }

    /// Takes the collected outputs.
    public mutating func takeEffects() -> Effects {
        defer { effects = Effects() }
        return effects
    }

    // MARK: Inputs

    /// Handles a new link. The two nodes exchange their full views.
    public mutating func linkUp(_ peer: NodeID, at now: Instant) {
        guard peer != id else { return }
        links.insert(peer)
        lost[peer] = nil
        if id < peer { sync(with: peer, wantsAnswer: true) }
    }

    public mutating func linkDown(_ peer: NodeID, at now: Instant) {
        guard links.remove(peer) != nil else { return }
        if members[peer]?.status == .alive { lost[peer] = now }
    }

    /// The members that count as alive although there is no link to them.
    public var unlinked: Set<NodeID> { Set(members.values.filter { $0.status == .alive }.map(\.id)).subtracting(links) }

    /// Advances time. Call it every ``SwimSettings/tick``.
    public mutating func tick(at now: Instant) {
        detectPause(at: now)
        lastTick = now
        checkLostLinks(now)
        checkProbes(now)
        checkRelays(now)
        checkSuspicions(now)
        if now >= nextProbe {
            nextProbe = now + health.scaled(settings.probeInterval)
            if let target = order.takeNext(random: &random, where: { members[$0]?.status.takesPart ?? false }) {
                probe(target, at: now)
            }
        }
        if now >= nextGossip, !news.isEmpty { gossip(at: now) }
        if now >= nextSync {
            nextSync = now + settings.syncInterval
            if let peer = choose(1, where: { $0.status != .left }).first { sync(with: peer, wantsAnswer: true) }
        }
        if now >= nextRecall { recall(at: now) }
        if now >= nextForget {
            nextForget = now + .seconds(60)
            forget(now)
        }
    }

    /// Announces new metadata of this node.
    public mutating func update(_ metadata: MemberMetadata) {
        guard metadata != self.metadata, !isLeaving else { return }
        self.metadata = metadata
        raise(above: incarnation)
    }

    /// Announces to all linked peers that this node is leaving. It refutes no later accusation.
    public mutating func leave() {
        guard !isLeaving else { return }
        isLeaving = true
        let update = MemberNews(id, incarnation: incarnation, .left)
        news.add(update)
        for peer in links.sorted() { send(GossipMessage(.gossip, news: [update]), to: peer) }
    }

    // MARK: Internals

    func ownNews() -> MemberNews {
        MemberNews(id, incarnation: incarnation, isLeaving ? .left : .alive(metadata))
    }

    /// Raises this node's incarnation above one that appeared in gossip, and announces it.
    mutating func raise(above seen: UInt64) {
        if planted != .sameIncarnation { incarnation = max(incarnation, seen) + 1 }
        spread(ownNews())
    }

    /// Queues an update, to be gossiped at the next tick.
    mutating func spread(_ update: MemberNews) {
        news.add(update)
        nextGossip = lastTick
    }

    mutating func send(_ message: GossipMessage, to peer: NodeID) { effects.messages.append((peer, message)) }

    mutating func note(_ kind: MemberChange.Kind, _ member: Member) {
        effects.changes.append(MemberChange(kind, member))
    }

    /// Takes the updates for a message. A suspected peer always gets its own suspicion, or it could not refute it
    /// (Lifeguard, section IV-C).
    mutating func takeNews(for peer: NodeID) -> [MemberNews] {
        let first = settings.isLifeguard ? accusation(of: peer) : nil
        var updates = news.take(
            bytes: settings.newsBytes - (first?.encoded.count ?? 0),
            limit: settings.transmissions(members: participants), first: settings.isLifeguard ? peer : nil)
        if let first, !updates.contains(first) { updates.insert(first, at: 0) }
        return updates
    }

    private func accusation(of peer: NodeID) -> MemberNews? {
        guard let member = members[peer], let accuser = suspicions[peer]?.accusers.first else { return nil }
        return MemberNews(peer, incarnation: member.incarnation, .suspect(by: accuser))
    }

    /// Random members with a link.
    mutating func choose(_ count: Int, where isEligible: (Member) -> Bool) -> [NodeID] {
        var candidates = roster.filter { id in
            guard links.contains(id), let member = members[id] else { return false }
            return isEligible(member)
        }
        let chosen = min(count, candidates.count)
        for place in 0..<chosen {
            candidates.swapAt(place, Int(random.pick(Int64(place)...Int64(candidates.count - 1))))
        }
        return Array(candidates.prefix(chosen))
    }

    private mutating func gossip(at now: Instant) {
        nextGossip = now + settings.gossipInterval
        for peer in choose(settings.gossipFanout, where: { $0.status != .left }) {
            let updates = takeNews(for: peer)
            if updates.isEmpty { return }
            send(GossipMessage(.gossip, news: updates), to: peer)
        }
    }

    /// Syncs with a linked peer that is unknown or dead. Such peers are never probed, so they could stay that way for
    /// ever if the sync at the start of the link was lost.
    private mutating func recall(at now: Instant) {
        nextRecall = now + Self.recallInterval
        let missing = links.filter { peer in
            guard admitted?.contains(peer) ?? true else { return false }
            return members[peer].map { $0.status == .dead && now - $0.since >= Self.recallInterval } ?? true
        }
        guard !missing.isEmpty else { return }
        sync(with: missing.sorted()[Int(random.pick(0...Int64(missing.count - 1)))], wantsAnswer: true)
    }

    /// Detects that this node was paused. The missed responses are then its own fault, so all deadlines are extended.
    private mutating func detectPause(at now: Instant) {
        let late = TimeSpan(microseconds: (now - lastTick).microseconds - settings.tick.microseconds)
        guard settings.isLifeguard, late > settings.probeTimeout else { return }
        counters.pauses += 1
        health.worsen()
        probes = probes.mapValues { probe in
            var later = probe
            later.askHelpersAt = probe.askHelpersAt + late
            later.until = probe.until + late
            return later
        }
        relays = relays.mapValues { relay in
            var later = relay
            later.nackAt = relay.nackAt + late
            return later
        }
        lost = lost.mapValues { $0 + late }
        for member in suspicions.keys { suspicions[member]?.prolong(by: late) }
    }
}
