internal import Cluster
internal import Primitives

/// A node's clock: virtual time with an offset and a rate of its own.
///
/// As that of a real node, it goes back only between two lives.
///
/// Proof for `@unchecked Sendable`: used only through a ``SimulatedWorld``, which checks its thread at each use.
final class SimulatedClock: NodeClock, @unchecked Sendable {
    private let world: SimulatedWorld
    private var offset: TimeSpan
    /// Parts per million.
    private let drift: Int64
    /// While it runs at another rate, and what it gains in each microsecond then.
    private var spell: (since: Instant, length: TimeSpan, gain: Int64)?

    init(world: SimulatedWorld, offset: TimeSpan, drift: Int64) {
        (self.world, self.offset, self.drift) = (world, offset, drift)
    }

    var now: Instant {
        let now = world.now
        return now + error(at: now) + .microseconds((now - SimulatedWorld.origin).microseconds * drift / 1_000_000)
    }

    /// How far it will be from virtual time, its drift aside.
    var finalError: TimeSpan { .microseconds(abs(error(at: .distantFuture).microseconds)) }

    private func error(at time: Instant) -> TimeSpan {
        offset + (spell.map { min(time - $0.since, $0.length) * $0.gain } ?? .zero)
    }

    /// - Parameter rate: 0 stands still, 2 runs twice as fast.
    func run(at rate: Int64, for length: TimeSpan) {
        offset = error(at: world.now)
        spell = (world.now, length, rate - 1)
    }

    /// While its node is down.
    func set(off error: TimeSpan) { (offset, spell) = (error, nil) }
}
