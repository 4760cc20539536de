internal import Primitives
internal import Synchronization

/// The calls to other nodes that await a reply. Their number is bounded for each peer, and each completes exactly once.
///
/// Request numbers start at a different value after each restart. A peer's delayed reply can arrive after the restart,
/// and must not match a new call.
final class PendingCalls: Sendable {
    /// The credit window: the maximum number of calls in flight to one peer. Further calls are not sent.
    static let windowPerPeer = 8_192

    struct Call: Sendable {
        let peer: NodeID
        let deadline: Instant
        let complete: @Sendable (Result<CallReply, CallError>) -> Void
    }

    private struct State {
        var next: UInt64
        var calls: [UInt64: Call] = [:]
        var perPeer: [NodeID: Int] = [:]
        var windowsFull: UInt64 = 0
        var unanswered: UInt64 = 0

        mutating func remove(_ request: UInt64, of peer: NodeID? = nil) -> Call? {
            if let peer, calls[request]?.peer != peer { return nil }
            guard let call = calls.removeValue(forKey: request) else { return nil }
            perPeer[call.peer, default: 1] -= 1
            return call
        }
    }

    private let state: Mutex<State>

    /// - Parameter first: the number of the first call. It must differ after each restart.
    init(from first: UInt64) { state = Mutex(State(next: first)) }

    /// Registers the call and returns its request number, or nil if the peer's window is full.
    func begin(_ call: Call) -> UInt64? {
        state.withLock { state in
            guard state.perPeer[call.peer, default: 0] < Self.windowPerPeer else {
                state.windowsFull += 1
                return nil
            }
            let request = state.next
            state.next &+= 1
            state.calls[request] = call
            state.perPeer[call.peer, default: 0] += 1
            return request
        }
    }

    /// - Parameter peer: the sender of the reply. A reply from any node but the one that was called is ignored.
    func end(_ request: UInt64, _ result: Result<CallReply, CallError>, from peer: NodeID? = nil) {
        state.withLock { $0.remove(request, of: peer) }?.complete(result)
    }

    /// Fails the calls to a peer whose link is down. They may have been executed.
    func fail(peer: NodeID) {
        let lost = state.withLock { state in
            let requests = state.calls.filter { $0.value.peer == peer }.map(\.key).sorted()
            return requests.compactMap { state.remove($0) }
        }
        for call in lost { call.complete(.failure(.outcomeUnknown("the connection to \(peer) was lost"))) }
    }

    func expire(at now: Instant) {
        let late = state.withLock { state in
            let requests = state.calls.filter { $0.value.deadline <= now }.map(\.key).sorted()
            state.unanswered += UInt64(requests.count)
            return requests.compactMap { state.remove($0) }
        }
        for call in late { call.complete(.failure(.outcomeUnknown("no reply before the deadline"))) }
    }

    var count: Int { state.withLock { $0.calls.count } }

    /// Copies the counters into the node's metrics.
    func fill(_ figures: inout CallFigures) {
        let (underWay, windowsFull, unanswered) = state.withLock { ($0.calls.count, $0.windowsFull, $0.unanswered) }
        figures.underWay = UInt64(underWay)
        figures.windowsFull = windowsFull
        figures.unanswered = unanswered
    }
}
