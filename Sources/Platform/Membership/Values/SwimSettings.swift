public import Primitives

/// The protocol's intervals and limits.
public struct SwimSettings: Sendable, Hashable {
    /// The interval between this node's probes, at full health.
    public var probeInterval = TimeSpan.milliseconds(500)
    /// The timeout of a direct probe, at full health.
    public var probeTimeout = TimeSpan.milliseconds(200)
    /// The timeout of the indirect probes, which follow the direct one.
    public var indirectTimeout = TimeSpan.milliseconds(250)
    /// The number of helpers for an indirect probe.
    public var helpers = 3
    /// The shortest suspicion timeout is this many probe intervals, times log10 of the number of members.
    public var suspicionMultiplier: Int64 = 4
    /// The longest suspicion timeout, as a multiple of the shortest. It applies until other nodes confirm the
    /// suspicion.
    public var suspicionMaximum: Int64 = 6
    /// The worst local health.
    public var healthMaximum = 8
    /// The interval between rounds of gossip, while there are updates.
    public var gossipInterval = TimeSpan.milliseconds(200)
    /// The number of members that get gossip in one round.
    public var gossipFanout = 3
    /// Each update is sent this many times, times log10 of the number of members.
    public var retransmitMultiplier = 4
    /// The interval between full syncs with a random member.
    public var syncInterval = TimeSpan.seconds(15)
    /// How long dead and departed members are remembered, so that stale gossip cannot revive them.
    public var forgetAfter = TimeSpan.seconds(24 * 3_600)
    /// How long a link may be down before its node is probed.
    public var grace = TimeSpan.milliseconds(100)
    /// The maximum bytes of updates in one message.
    public var newsBytes = 1_200
    /// The maximum number of members in the view. Further ones are ignored.
    public var membersLimit = 1_024
    /// The interval between calls of ``Swim/tick(at:)``. A call that is late by more than the probe timeout means that
    /// this node was paused.
    public var tick = TimeSpan.milliseconds(50)
    /// False gives plain SWIM with suspicion, for comparison.
    public var isLifeguard = true

    public init() {}

    /// Returns log10 of the number of members, in thousandths, and at least 1. It interpolates between powers of two,
    /// so that every machine gets the same result.
    static func scale(members: Int) -> Int64 {
        let count = Int64(max(1, members))
        let power = Int64(63 - count.leadingZeroBitCount)
        let low = Int64(1) << power
        let log2 = power * 1_000 + (count - low) * 1_000 / low
        return max(1_000, log2 * 301 / 1_000)
    }

    /// The shortest suspicion timeout.
    func shortestSuspicion(members: Int) -> TimeSpan {
        let scaled = suspicionMultiplier * probeInterval.microseconds * Self.scale(members: members) / 1_000
        return TimeSpan(microseconds: scaled)
    }

    /// How many times an update is sent.
    func transmissions(members: Int) -> Int {
        retransmitMultiplier * Int((Self.scale(members: members) + 999) / 1_000)
    }
}
