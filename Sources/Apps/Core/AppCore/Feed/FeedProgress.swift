import Foundation

/// How far a consumer has read. No event between the stored position and the cursor concerns it, so any instance can
/// continue from either.
struct FeedProgress {
    /// Well below a page, because `unappliedEvents` reads only one from the stored position.
    static let eventLimit = 100
    /// The stored position may stay before skipped events for this long. A restart presents them again.
    private static let delay: TimeInterval = 30

    let stored: String
    private(set) var cursor: FeedCursor
    private var skipped = 0
    private var firstSkip: Date?

    init(stored: FeedCursor) {
        self.stored = stored.text
        cursor = stored
    }

    /// A position that has passed no event neither lags nor expires, and so is never due.
    mutating func skip(_ batch: FeedWindow.Batch, now: Date) {
        cursor = batch.next
        skipped += batch.events.count
        firstSkip = firstSkip ?? batch.events.map { min($0.time, now) }.min()
    }

    func isDueForStoring(now: Date) -> Bool {
        skipped >= Self.eventLimit || firstSkip.map { $0 + Self.delay <= now } == true
    }
}
