public import Membership
package import Primitives
internal import Synchronization

/// Drives a node's SWIM membership: passes it link changes, messages and the time, sends its messages, and reports its
/// findings. It tracks only which nodes respond; the shard map lists the cluster's members.
public final class GossipDriver: Sendable {
    /// The ticks between two checks of the links and of the metadata that changes over time.
    private static let refreshTicks = 20

    private struct State {
        var swim: Swim
        var links: LinkWatch
        var ticks = 0
        var isStopped = false
    }

    private let state: Mutex<State>
    private let loop: any EntityLoop
    private let clock: any NodeClock
    private let send: @Sendable (Frame, NodeID) -> Void
    private let changed: @Sendable (MemberChange) -> Void
    private let missed: @Sendable (NodeID?) -> Void
    private let describe: @Sendable (MemberMetadata) -> MemberMetadata

    /// - Parameters:
    ///   - describe: returns this node's current metadata, given the metadata that was last announced.
    ///   - changed: called for every change of the membership view.
    ///   - missed: called for every change of ``LinkWatch/missing``.
    init(
        _ swim: Swim, map: ShardMap, loop: any EntityLoop, clock: any NodeClock,
        send: @escaping @Sendable (Frame, NodeID) -> Void,
        describe: @escaping @Sendable (MemberMetadata) -> MemberMetadata,
        changed: @escaping @Sendable (MemberChange) -> Void, missed: @escaping @Sendable (NodeID?) -> Void
    ) {
        state = Mutex(State(swim: swim, links: LinkWatch(map)))
        self.loop = loop
        self.clock = clock
        self.send = send
        self.describe = describe
        self.changed = changed
        self.missed = missed
    }

    func start() { schedule() }

    /// Stops all sending.
    func stop() { state.withLock { $0.isStopped = true } }

    /// Announces to all members that this node is leaving, so that they mark it as gone at once.
    public func leave() { act { swim, _ in swim.leave() } }

    func received(_ frame: Frame, from peer: NodeID) {
        guard let message = try? GossipMessage(decoding: frame.payload) else { return }
        act { $0.receive(message, from: peer, at: $1) }
    }

    /// Restricts membership, and gossip, to the nodes of this map.
    func follow(_ map: ShardMap) {
        state.withLock { $0.links.follow(map) }
        act { swim, _ in swim.admitted = Set(map.nodes) }
    }

    /// A peer that other nodes can reach, but this node has not reached for a while.
    package var missingLink: NodeID? { state.withLock { $0.links.missing } }

    func linkChanged(_ peer: NodeID, isUp: Bool) {
        act { isUp ? $0.linkUp(peer, at: $1) : $0.linkDown(peer, at: $1) }
    }

    // MARK: Queries

    /// This node and all members that it knows, sorted by id.
    public var members: [Member] {
        let now = clock.now
        return state.withLock { ($0.swim.others + [$0.swim.own(at: now)]).sorted { $0.id < $1.id } }
    }

    public var counters: Swim.Counters { state.withLock { $0.swim.counters } }

    /// The local health score: 0 when this node meets its own deadlines, and at most 8.
    public var healthScore: Int { state.withLock { $0.swim.healthScore } }

    /// The membership metrics.
    var figures: MembershipFigures {
        state.withLock { MembershipFigures(healthScore: $0.swim.healthScore, $0.swim.counters) }
    }

    // MARK: Internals

    private func schedule() {
        let tick = state.withLock { $0.swim.settings.tick }
        loop.schedule(after: tick) { [weak self] in
            guard let self, !state.withLock(\.isStopped) else { return }
            refresh()
            act { $0.tick(at: $1) }
            schedule()
        }
    }

    private func refresh() {
        let announced = state.withLock { state -> MemberMetadata? in
            state.ticks += 1
            return state.ticks % Self.refreshTicks == 0 ? state.swim.metadata : nil
        }
        guard let announced else { return }
        let metadata = describe(announced)
        if metadata != announced { act { swim, _ in swim.update(metadata) } }
        let now = clock.now
        let (hasChanged, missing) = state.withLock { state in
            (state.links.look(unlinked: state.swim.unlinked, at: now), state.links.missing)
        }
        if hasChanged { missed(missing) }
    }

    private func act(_ body: (inout Swim, Instant) -> Void) {
        let now = clock.now
        let effects = state.withLock { state -> Swim.Effects in
            guard !state.isStopped else { return Swim.Effects() }
            body(&state.swim, now)
            return state.swim.takeEffects()
        }
        for (peer, message) in effects.messages { send(Frame(.gossip, payload: message.encoded), peer) }
        for change in effects.changes { changed(change) }
    }
}
