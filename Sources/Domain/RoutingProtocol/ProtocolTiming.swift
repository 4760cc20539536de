public import Primitives

/// Intervals of the offer protocol that queues and agents share.
public enum ProtocolTiming {
    /// How long bids are collected before the best one is taken (offer-protocol section 4).
    public static let bidWindow = TimeSpan.milliseconds(20)
    /// How often `available` and `status?` are said again.
    public static let reannouncement = TimeSpan.seconds(2)
    /// Words that are said again are said on multiples of this, up to that much early: those of many agents go to another node in
    /// one piece, and wake it once.
    package static let announcementStep = TimeSpan.milliseconds(100)
}

extension DecisionContext {
    /// How long bids are collected.
    package var bidWindow: TimeSpan { hasInstantDelivery ? .zero : ProtocolTiming.bidWindow }
    /// When to say again what may have been lost.
    package var nextAnnouncement: Instant {
        if hasInstantDelivery { return .distantFuture }
        let latest = now + ProtocolTiming.reannouncement
        return Instant(
            microseconds: latest.microseconds - latest.microseconds % ProtocolTiming.announcementStep.microseconds)
    }
}
