import APIClient
import NIOPosix
import Synchronization

/// The nodes of a cluster, used in turn. A node that failed is avoided for a while.
final class NodePool: Sendable {
    /// The time limit of one attempt, above the 5 s after which a node gives up on a request itself.
    private static let attemptTimeout = Duration.seconds(8)
    private static let avoidFor = Duration.seconds(10)

    private struct State {
        var turn = 0
        var avoidedUntil: [Int: ContinuousClock.Instant] = [:]
    }

    let clients: [APIClient]
    private let state = Mutex(State())

    init(servers: [String], authorityFile: String?) {
        // With no address, one client reports that on every call.
        clients = (servers.isEmpty ? [[]] : servers.map { [$0] }).map {
            APIClient(
                servers: $0, token: nil, authorityFile: authorityFile, group: MultiThreadedEventLoopGroup.singleton,
                timeout: Self.attemptTimeout)
        }
    }

    /// Returns the index of the next node that is not avoided or, if all are, of the next in turn.
    func next() -> Int {
        let now = ContinuousClock.now
        return state.withLock { state in
            let order = clients.indices.map { (state.turn + 1 + $0) % clients.count }
            let avoided = state.avoidedUntil
            state.turn = order.first { avoided[$0].map { $0 <= now } ?? true } ?? order[0]
            return state.turn
        }
    }

    func avoid(_ node: Int) {
        state.withLock { $0.avoidedUntil[node] = .now + Self.avoidFor }
    }
}
