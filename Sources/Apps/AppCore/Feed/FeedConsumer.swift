import Database
import TandemSDK

/// A reader of the cluster's event feed whose effect is in the database. It runs on one instance at a time.
package protocol FeedConsumer: Sendable {
    /// The name of its stored position and in its metrics. It never changes.
    var name: String { get }
    /// The pause after a batch that was not full. Events collect meanwhile and share one transaction.
    var batchInterval: Duration { get }

    /// Runs when this instance first becomes the consumer.
    func prepare() async throws
    /// Catches up without the feed: on the first start, and after the stored position has expired. It must be safe to repeat.
    /// The new position is taken before this call, so later events can describe changes that it has already seen.
    /// - Parameter database: the consumer's own connection, which loses the lock if it is idle for a minute.
    func resynchronize(in database: Database) async throws
    /// Applies a batch. The transaction also stores the position, so each event takes effect exactly once.
    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws
}

extension FeedConsumer {
    package func prepare() async throws {}
}
