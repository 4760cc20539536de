import Cluster
import NIOCore
import Primitives
import Synchronization

/// The peers that a node has links to. It tracks the cluster's members as they join, change address and leave.
final class PeerTable: Sendable {
    private struct State {
        var peers: [NodeID: PeerLinks] = [:]
        var watches: [NodeID: RepeatedTask] = [:]
        /// The address that each member last announced.
        var announced: [NodeID: String] = [:]
        var isRunning = false
    }

    private let state: Mutex<State>
    private let environment: LinkEnvironment
    private let loop: @Sendable (LinkClass) -> any EventLoop

    init(environment: LinkEnvironment, loop: @escaping @Sendable (LinkClass) -> any EventLoop) {
        self.environment = environment
        self.loop = loop
        let configuration = environment.configuration
        var first = State()
        for var peer in configuration.peers where peer.node != configuration.hello.node && first.peers[peer.node] == nil
        {
            // The configuration file can be older or newer than the cluster's map.
            if let listed = configuration.members.first(where: { $0.node == peer.node }).flatMap(
                TLSTransport.Peer.init),
                (listed.host, listed.port) != (peer.host, peer.port)
            {
                peer.alternate = .init(host: listed.host, port: listed.port)
            }
            first.peers[peer.node] = PeerLinks(peer: peer, loop: loop, environment: environment)
        }
        for member in configuration.members { first.announced[member.node] = member.profile.address }
        state = Mutex(first)
    }

    subscript(node: NodeID) -> PeerLinks? { state.withLock { $0.peers[node] } }

    /// The number of a peer's disk, 0 when it is not known; nil when the node is no peer.
    func disk(of node: NodeID) -> UInt64? { self[node]?.peer.disk }

    func start() {
        let peers = state.withLock { state in
            state.isRunning = true
            state.watches = state.peers.mapValues { $0.watch() }
            return state.peers
        }
        for peer in peers.values { peer.start() }
    }

    /// Closes all links, and reports each to the delegate.
    func stop() async {
        let (peers, watches) = state.withLock { state in
            defer {
                state.isRunning = false
                state.watches = [:]
            }
            return (state.peers, state.watches)
        }
        for watch in watches.values { watch.cancel() }
        for peer in peers.values {
            for slot in peer.slots { try? await slot.stop(reason: "this node stops").get() }
        }
    }

    /// Opens links to new members, closes those to removed ones, and dials each at its announced address. If the
    /// configuration and the member named different addresses at startup, both are tried until the member announces a
    /// new one.
    func follow(_ members: [ClusterMember]) {
        let own = environment.configuration.hello.node
        var begun: [PeerLinks] = []
        var ended: [PeerLinks] = []
        state.withLock { state in
            for member in members where member.node != own {
                let isNew =
                    state.announced.updateValue(member.profile.address, forKey: member.node) != member.profile.address
                if let links = state.peers[member.node] {
                    var peer = isNew ? TLSTransport.Peer(member) ?? links.peer : links.peer
                    peer.disk = member.profile.disk
                    if peer != links.peer { links.peer = peer }
                    if peer.disk != 0 { links.dropUnless(disk: peer.disk) }
                } else if let peer = TLSTransport.Peer(member) {
                    let links = PeerLinks(peer: peer, loop: loop, environment: environment)
                    state.peers[member.node] = links
                    guard state.isRunning else { continue }
                    state.watches[member.node] = links.watch()
                    begun.append(links)
                }
            }
            let known = Set(members.map(\.node))
            for node in state.peers.keys.filter({ !known.contains($0) }) {
                state.watches.removeValue(forKey: node)?.cancel()
                state.announced[node] = nil
                if let links = state.peers.removeValue(forKey: node) { ended.append(links) }
            }
        }
        for links in begun { links.start() }
        for links in ended {
            for slot in links.slots { _ = slot.stop(reason: "the node is no member of the cluster any more") }
        }
    }
}
