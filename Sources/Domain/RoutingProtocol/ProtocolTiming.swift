public import Primitives

/// Intervals of the offer protocol that queues and agents share.
public enum ProtocolTiming {
    /// How long bids are collected before the best one is taken (offer-protocol section 4).
    public static let bidWindow = TimeSpan.milliseconds(20)
    /// The interval at which `available` and `status?` are repeated.
    public static let reannouncement = TimeSpan.seconds(2)
    /// Repeats are rounded down to a multiple of this. Those of many agents then reach another node in one batch, and
    /// wake it once.
    package static let announcementStep = TimeSpan.milliseconds(100)
}

extension DecisionContext {
    /// How long bids are collected.
    package var bidWindow: TimeSpan { hasInstantDelivery ? .zero : ProtocolTiming.bidWindow }
    /// When to repeat the soft messages, which may have been lost.
    package var nextAnnouncement: Instant {
        if hasInstantDelivery { return .distantFuture }
        let latest = now + ProtocolTiming.reannouncement
        return Instant(
            microseconds: latest.microseconds - latest.microseconds % ProtocolTiming.announcementStep.microseconds)
    }
}
