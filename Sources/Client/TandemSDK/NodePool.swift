import APIClient
import NIOPosix
import Synchronization

/// The nodes of a cluster, used in turn. One that failed is avoided until its `/readyz` responds with 200.
final class NodePool: Sendable {
    /// Each lane has its own connections to every node, so that its requests never wait for those of another.
    enum Lane {
        case ordinary, longRunning, reserved
    }

    /// From best to worst.
    private enum Health: Comparable {
        case ready, notReady, unreachable
    }

    private struct Node {
        var health = Health.ready
        var isBeingProbed = false
        var probedAt: ContinuousClock.Instant?
    }

    /// The time limit of one attempt, above the time after which a node gives up on a request itself.
    static let attemptTimeout = Duration.seconds(8)
    private static let probeInterval = Duration.seconds(2)
    private static let openingLimit = 32

    let openings = OpeningGate(limit: openingLimit)
    let clients: [APIClient]
    private let longRunningClients: [APIClient]
    private let reservedClients: [APIClient]
    private let nodes: Mutex<[Node]>
    private let turn = Atomic(0)

    init(servers: [String], authorityFile: String?) {
        // With no address, one client reports that on every call.
        func makeClients() -> [APIClient] {
            (servers.isEmpty ? [[]] : servers.map { [$0] }).map {
                APIClient(
                    servers: $0, token: nil, authorityFile: authorityFile, group: MultiThreadedEventLoopGroup.singleton,
                    timeout: Self.attemptTimeout)
            }
        }
        clients = makeClients()
        longRunningClients = makeClients()
        reservedClients = makeClients()
        nodes = Mutex(clients.map { _ in Node() })
    }

    func client(of node: Int, in lane: Lane) -> APIClient {
        switch lane {
        case .ordinary: clients[node]
        case .longRunning: longRunningClients[node]
        case .reserved: reservedClients[node]
        }
    }

    /// Returns the nodes in the order in which to try them: the healthiest first, and equal ones in turn.
    func order() -> [Int] {
        let health = nodes.withLock { $0.map(\.health) }
        for node in health.indices where health[node] != .ready { probe(node) }
        let first = turn.wrappingAdd(1, ordering: .relaxed).newValue & .max
        return [Health.ready, .notReady, .unreachable].flatMap { level in
            let equal = health.indices.filter { health[$0] == level }
            return equal.indices.map { equal[(first % equal.count + $0) % equal.count] }
        }
    }

    func avoid(_ node: Int) { nodes.withLock { $0[node].health = .unreachable } }

    /// Whether the node is not ready while another one is.
    func hasBetter(than node: Int) -> Bool {
        nodes.withLock { nodes in nodes[node].health != .ready && nodes.contains { $0.health == .ready } }
    }

    /// Checks a node's readiness in the background, so that no request waits for a node that hangs.
    func probe(_ node: Int) {
        let isDue = nodes.withLock { nodes in
            guard nodes.count > 1, !nodes[node].isBeingProbed,
                nodes[node].probedAt.map({ $0 + Self.probeInterval <= .now }) ?? true
            else { return false }
            nodes[node].isBeingProbed = true
            return true
        }
        guard isDue else { return }
        // Detached, so that it does not yield like the request that caused it.
        Task.detached { [self] in
            // Behind waiting requests, it would find a busy node unreachable, and all its streams would move.
            let status = try? await reservedClients[node].send("GET", "/readyz").status
            let health: Health = status.map { $0 == 200 ? .ready : .notReady } ?? .unreachable
            nodes.withLock { $0[node] = Node(health: health, probedAt: .now) }
        }
    }
}
