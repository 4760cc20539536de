import Routing
import Synchronization

/// The open event streams of this node, so that a stop can end them.
final class EventFeeds: Sendable {
    /// Streams that one node serves at once.
    static let limit = 20_000
    /// The interval of the heartbeat comments. A reader that has not consumed the previous one is disconnected.
    private static let heartbeatSeconds: UInt64 = 15
    /// So many consecutive streams beat in the same second. All at once would delay the node's other work.
    private static let beatGroup: UInt64 = 128

    private struct State {
        var feeds: [UInt64: EventFeed] = [:]
        var sessions: [UInt64: AgentSession] = [:]
        /// The agent whose token opened a stream.
        var agents: [UInt64: AgentID] = [:]
        var next: UInt64 = 1
        var second: UInt64 = 0
        var isStopped = false
    }

    let replays = ReplayTurns()
    private let state = Mutex(State())

    /// Registers a feed and returns its number; nil if there are too many, or the node is stopping.
    func add(_ feed: EventFeed, of agent: AgentID?) -> UInt64? {
        state.withLock { state in
            guard !state.isStopped, state.feeds.count < Self.limit else { return nil }
            state.next += 1
            state.feeds[state.next] = feed
            state.agents[state.next] = agent
            return state.next
        }
    }

    /// Records that a stream is an agent's session, until the stream is removed.
    func attach(_ session: AgentSession, to number: UInt64) { state.withLock { $0.sessions[number] = session } }

    func remove(_ number: UInt64) {
        state.withLock { state in
            state.feeds[number] = nil
            state.sessions[number] = nil
            state.agents[number] = nil
        }
    }

    var count: Int { state.withLock { $0.feeds.count } }

    var sessions: [AgentSession] { state.withLock { Array($0.sessions.values) } }

    /// Whether the node is stopping, and streams end for that reason.
    var isStopped: Bool { state.withLock { $0.isStopped } }

    /// Ends every stream that the token of one of these agents opened.
    func end(of agents: Set<AgentID>) {
        let feeds: [EventFeed] = state.withLock { state in
            state.agents.compactMap { agents.contains($0.value) ? state.feeds[$0.key] : nil }
        }
        for feed in feeds { feed.finish() }
    }

    /// Sends the heartbeats that are due. Call it every second.
    func beat() {
        let due: [EventFeed] = state.withLock { state in
            state.second = (state.second + 1) % Self.heartbeatSeconds
            let second = state.second
            return state.feeds.compactMap { $0.key / Self.beatGroup % Self.heartbeatSeconds == second ? $0.value : nil }
        }
        for feed in due { feed.beat() }
    }

    func stop() {
        let feeds = state.withLock { state in
            state.isStopped = true
            return Array(state.feeds.values)
        }
        for feed in feeds { feed.finish() }
    }
}
