import Cluster
import ContactCentre
import NIOCore
import NIOPosix
import NodeIO
import Primitives
import Synchronization

/// Links a server's node to a second one. Messages between their shards can be held back while all else passes.
final class HeldLink: Transport {
    private struct State {
        var nodes: [ClusterNode] = []
        var held: [(frame: Frame, peer: NodeID)] = []
        var questionsLeft = 0
    }

    private let state = Mutex(State())
    private let loop = MultiThreadedEventLoopGroup.singleton.next()

    /// Runs the second node while `body` runs.
    func run(_ id: NodeID, beside first: ClusterNode, _ body: () async throws -> Void) async rethrows {
        let map = first.settings.map
        let second = ClusterNode(
            .init(cluster: "test", node: id, map: map, table: .contactCentre, incarnation: 1),
            world: NodeWorld(
                clock: SystemClock(), loops: [NIOEntityLoop(loop)], log: VolatileLog(node: id, map: map), seed: 8))
        second.start(transport: self)
        state.withLock { $0.nodes = [first, second] }
        defer {
            state.withLock { $0.nodes = [] }
            second.stop()
        }
        for linkClass in LinkClass.allCases {
            first.linkUp(second.hello(linkClass))
            second.linkUp(first.hello(linkClass))
        }
        try await body()
    }

    /// Messages wait until the nodes have asked each other so many questions, however long that takes.
    func hold(forQuestions count: Int) { state.withLock { $0.questionsLeft = count } }

    func send(_ frame: Frame, to peer: NodeID, on linkClass: LinkClass) -> Bool {
        state.withLock { state in
            if state.questionsLeft > 0, frame.type == .stream {
                state.held.append((frame, peer))
                return true
            }
            if frame.type == .nodeCall, linkClass == .calls { state.questionsLeft -= 1 }
            if state.questionsLeft <= 0 {
                for held in state.held { _ = pass(held.frame, to: held.peer, on: .calls, among: state.nodes) }
                state.held = []
            }
            return pass(frame, to: peer, on: linkClass, among: state.nodes)
        }
    }

    private func pass(_ frame: Frame, to peer: NodeID, on linkClass: LinkClass, among nodes: [ClusterNode]) -> Bool {
        guard let target = nodes.first(where: { $0.id == peer }), let source = nodes.first(where: { $0.id != peer })
        else { return false }
        loop.execute { target.received([frame], from: source.id, on: linkClass) }
        return true
    }
}
