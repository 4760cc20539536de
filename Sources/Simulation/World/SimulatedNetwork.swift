internal import Cluster
internal import Primitives

/// Links between simulated nodes. Order holds inside a link; links delay independently of each other; a cut loses a
/// tail of what is under way in each direction, and both ends learn of it. Of a blocked path nobody learns but by its silence.
///
/// Proof for `@unchecked Sendable`: used only through a ``SimulatedWorld``, which checks its thread at each use.
final class SimulatedNetwork: @unchecked Sendable {
    struct LinkName: Hashable, Comparable {
        let low: NodeID
        let high: NodeID
        let linkClass: LinkClass

        init(_ one: NodeID, _ other: NodeID, _ linkClass: LinkClass) {
            (low, high) = one < other ? (one, other) : (other, one)
            self.linkClass = linkClass
        }

        static func < (left: Self, right: Self) -> Bool {
            (left.low, left.high, left.linkClass.rawValue) < (right.low, right.high, right.linkClass.rawValue)
        }
    }

    /// One direction between two nodes.
    struct Path {
        let from: NodeID
        let to: NodeID
    }

    private final class Link {
        let linkClass: LinkClass
        var generation: UInt64 = 0
        var isUp = false
        /// When the last frame in each direction arrives, so that order holds.
        var lastArrival: [NodeID: Instant] = [:]
        /// Until when nothing gets through to each end.
        var blocked: [NodeID: Instant] = [:]

        init(_ linkClass: LinkClass) { self.linkClass = linkClass }
    }

    struct Delays {
        var usual: ClosedRange<Int64> = 100...2_000
        var spike: ClosedRange<Int64> = 20_000...400_000
        var spikePerThousand = 0
        var softLossPerThousand = 0
        /// Frames that come once more, behind later ones. TLS lets none, but their protocols claim to bear it.
        var replayPerThousand = 0
        /// Nothing of the membership gets through until then, and all else does.
        var gossipLostUntil = Instant.zero
    }

    /// After so much silence nodes give their links up (`TLSTransport.Configuration.deadPeerTimeout`).
    private static let silence = Span.seconds(5)
    private static let replayed: [FrameType] = [.raft, .soft, .stream, .streamMark, .gossip]

    private let world: SimulatedWorld
    private var links: [LinkName: Link] = [:]
    private var nodes: [NodeID: ClusterNode] = [:]
    private var lives: [NodeID: NodeLife] = [:]
    var delays = Delays()
    /// When a link between two nodes last lost or held up something.
    private var troubles: [LinkName: Instant] = [:]
    private(set) var frames: UInt64 = 0
    private(set) var cuts: UInt64 = 0
    private(set) var replays: UInt64 = 0
    /// Until when some path of each node is blocked, or was last.
    private(set) var blockedUntil: [NodeID: Instant] = [:]
    /// When something last arrived, or a link came or went, that concerns more than logs and membership.
    private(set) var lastMessage = Instant.zero
    /// Called before each delivery, for faults at message boundaries.
    var beforeDelivery: (Frame, NodeID) -> Void = { _, _ in }

    init(world: SimulatedWorld) { self.world = world }

    func attach(_ node: ClusterNode, _ life: NodeLife) {
        nodes[node.id] = node
        lives[node.id] = life
        for peer in nodes.keys.sorted() where peer != node.id {
            for linkClass in LinkClass.allCases { connect(LinkName(node.id, peer, linkClass)) }
        }
    }

    func detach(_ id: NodeID) {
        nodes[id] = nil
        for name in links.keys.sorted() where name.low == id || name.high == id { cut(name, reconnect: false) }
    }

    /// Until when a node stands still; nothing reaches it before.
    private func standsUntil(_ id: NodeID) -> Instant { lives[id]?.standsUntil ?? .zero }

    /// A node stands still: all its links are troubled until it goes on.
    func noteStanding(_ id: NodeID, until end: Instant) {
        for name in links.keys where name.low == id || name.high == id {
            troubles[name] = max(end, troubles[name] ?? .zero)
        }
    }

    /// Lets go of the nodes.
    func end() {
        nodes = [:]
        lives = [:]
        beforeDelivery = { _, _ in }
    }

    private func connect(_ name: LinkName) {
        world.after(world.span(200...5_000)) { [self] in
            guard let low = nodes[name.low], let high = nodes[name.high] else { return }
            let goesOn = max(standsUntil(name.low), standsUntil(name.high), links[name]?.blocked.values.max() ?? .zero)
            guard goesOn <= world.now else { return world.at(goesOn) { [self] in connect(name) } }
            // A node refuses whom it does not know for a member, and is asked again.
            guard low.map.member(high.id) != nil, high.map.member(low.id) != nil else {
                return world.after(world.span(20_000...500_000)) { [self] in connect(name) }
            }
            let link = links[name] ?? Link(name.linkClass)
            guard !link.isUp else { return }
            link.isUp = true
            link.generation += 1
            link.lastArrival = [:]
            links[name] = link
            troubles[name] = world.now
            lastMessage = world.now
            low.linkUp(high.hello(name.linkClass))
            high.linkUp(low.hello(name.linkClass))
        }
    }

    func send(_ frame: Frame, from source: NodeID, to peer: NodeID, on linkClass: LinkClass) -> Bool {
        let name = LinkName(source, peer, linkClass)
        guard let link = links[name], link.isUp else { return false }
        if frame.type == .soft, world.chance(delays.softLossPerThousand) {
            troubles[name] = max(world.now, troubles[name] ?? .zero)
            return true
        }
        if frame.type == .gossip, world.now < delays.gossipLostUntil { return true }
        let leaves = max(world.now, link.blocked[peer] ?? .zero)
        let isHeldUp = world.chance(delays.spikePerThousand)
        let arrival = max(
            leaves + world.span(isHeldUp ? delays.spike : delays.usual), link.lastArrival[peer] ?? .zero)
        if isHeldUp { troubles[name] = max(arrival, troubles[name] ?? .zero) }
        link.lastArrival[peer] = arrival
        var writer = ByteWriter()
        frame.encode(into: &writer)
        let bytes = writer.bytes
        let generation = link.generation
        world.at(arrival) { [self] in deliver(bytes, from: source, to: peer, link, generation) }
        if Self.replayed.contains(frame.type), world.chance(delays.replayPerThousand) {
            replays += 1
            let again = arrival + world.span(delays.spike)
            troubles[name] = max(again, troubles[name] ?? .zero)
            world.at(again) { [self] in deliver(bytes, from: source, to: peer, link, generation) }
        }
        return true
    }

    /// Packets vanish on a path. As over TCP, what was sent arrives afterwards, unless the links were given up meanwhile.
    func block(_ path: Path, _ classes: [LinkClass], until end: Instant) {
        for id in [path.from, path.to] { blockedUntil[id] = max(end, blockedUntil[id] ?? .zero) }
        for linkClass in classes {
            let name = LinkName(path.from, path.to, linkClass)
            let link = links[name] ?? Link(linkClass)
            link.blocked[path.to] = max(end, link.blocked[path.to] ?? .zero)
            links[name] = link
            troubles[name] = max(end, troubles[name] ?? .zero)
        }
        let givenUp = world.now + Self.silence + world.span(0...1_000_000)
        guard classes.contains(.control), givenUp < end else { return }
        world.at(givenUp) { [self] in
            for linkClass in LinkClass.allCases { cut(LinkName(path.from, path.to, linkClass), reconnect: true) }
        }
    }

    private func deliver(_ bytes: [UInt8], from source: NodeID, to peer: NodeID, _ link: Link, _ generation: UInt64) {
        guard link.isUp, link.generation == generation, let node = nodes[peer] else { return }
        let goesOn = standsUntil(peer)
        guard goesOn <= world.now else {
            return world.at(goesOn) { [self] in deliver(bytes, from: source, to: peer, link, generation) }
        }
        var decoder = FrameDecoder()
        decoder.append(bytes)
        guard let decoded = try? decoder.next() else { preconditionFailure("a frame of ours does not decode") }
        frames += 1
        world.note("", UInt64(decoded.type.rawValue), StableHash.of(bytes), keep: false)
        beforeDelivery(decoded, peer)
        // The fault at this boundary may have ended the node or the link.
        guard link.generation == generation, link.isUp else { return }
        switch decoded.type {
        case .raft, .beat, .beatAnswer, .snapshot, .snapshotAnswer, .gossip, .ping, .pong: break
        default: lastMessage = world.now
        }
        node.received([decoded], from: source, on: link.linkClass)
    }

    /// Cuts a link; what is under way on it is lost.
    func cut(_ name: LinkName, reconnect: Bool, after pause: Span = .zero) {
        guard let link = links[name], link.isUp else { return }
        link.isUp = false
        cuts += 1
        lastMessage = world.now
        world.note("cut \(name.low)–\(name.high) \(name.linkClass)")
        tellDown(name.low, name.high, name.linkClass)
        tellDown(name.high, name.low, name.linkClass)
        if reconnect { world.after(pause) { [self] in connect(name) } }
    }

    /// A node hears that a link is gone; one that stands still, when it goes on.
    private func tellDown(_ id: NodeID, _ peer: NodeID, _ linkClass: LinkClass) {
        guard let node = nodes[id], let life = lives[id] else { return }
        guard life.standsUntil > world.now else { return node.linkDown(peer, linkClass, reason: "cut") }
        world.at(life.standsUntil) { if life.isAlive { node.linkDown(peer, linkClass, reason: "cut") } }
    }

    /// When calls between two nodes, or the control words that keep leaders in place, last met a loss, a delay or a
    /// cut; far in the future while there is no link.
    func lastTrouble(between one: NodeID, and other: NodeID) -> Instant {
        if one == other { return .zero }
        return [LinkClass.calls, .control].map { linkClass in
            let name = LinkName(one, other, linkClass)
            return links[name]?.isUp == true ? troubles[name] ?? .zero : .distantFuture
        }.max() ?? .zero
    }

    /// Some link that is up, if any.
    func anyLink() -> LinkName? {
        let up = links.filter(\.value.isUp).map(\.key).sorted()
        return up.isEmpty ? nil : up[world.random { Int($0.pick(0...Int64(up.count - 1))) }]
    }
}

/// One node's end of the network.
final class SimulatedTransport: Transport {
    private let network: SimulatedNetwork
    private let node: NodeID
    private let life: NodeLife

    init(network: SimulatedNetwork, node: NodeID, life: NodeLife) {
        self.network = network
        self.node = node
        self.life = life
    }

    func send(_ frame: Frame, to peer: NodeID, on linkClass: LinkClass) -> Bool {
        life.isAlive && network.send(frame, from: node, to: peer, on: linkClass)
    }
}
