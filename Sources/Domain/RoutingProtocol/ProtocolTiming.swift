public import Primitives

/// Intervals of the offer protocol that queues and agents share.
public enum ProtocolTiming {
    /// How long bids are collected before the best one is taken (offer-protocol section 4).
    public static let bidWindow = TimeSpan.milliseconds(20)
    /// The interval at which a soft message is repeated while its effect is awaited.
    public static let reannouncement = TimeSpan.seconds(2)
    /// The interval at which an agent repeats `available` and `status?` without a reason.
    public static let sweep = TimeSpan.seconds(60)
    /// Repeats are rounded down to a multiple of this. Those of many agents then reach another node in one batch, and
    /// wake it once.
    package static let announcementStep = TimeSpan.milliseconds(100)
}

extension DecisionContext {
    /// How long bids are collected.
    package var bidWindow: TimeSpan { hasInstantDelivery ? .zero : ProtocolTiming.bidWindow }
    /// Whether the cluster reports lost soft messages. Below format 25, agents repeat them all the time instead.
    package var announcesOnlyChanges: Bool { format >= .v25 && !hasInstantDelivery }

    /// Returns the time of an agent's next sweep. Agents take turns, even if they all started at once.
    package func nextSweep(of agent: AgentID) -> Instant {
        guard announcesOnlyChanges else { return nextAnnouncement }
        let (period, step) = (ProtocolTiming.sweep.microseconds, ProtocolTiming.announcementStep.microseconds)
        let offset = Int64(StableHash.of(agent.key) % UInt64(period / step)) * step
        return now + .microseconds(period - (now.microseconds % period + offset) % period)
    }

    /// When to repeat the soft messages, which may have been lost.
    package var nextAnnouncement: Instant {
        if hasInstantDelivery { return .distantFuture }
        let latest = now + ProtocolTiming.reannouncement
        return Instant(
            microseconds: latest.microseconds - latest.microseconds % ProtocolTiming.announcementStep.microseconds)
    }
}
