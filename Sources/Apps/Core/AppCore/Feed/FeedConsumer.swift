import Database
import TandemSDK

/// A reader of the cluster's event feed whose effect is in the database. It runs on one instance at a time.
package protocol FeedConsumer: Sendable {
    /// The name of its stored position and in its metrics. It never changes.
    var name: String { get }
    /// The types that ``apply(_:in:)`` receives. Other events cost no statement.
    var eventTypes: EventSelection { get }
    /// The pause after a batch that was not full. Events collect meanwhile and share one transaction.
    var batchInterval: Duration { get }
    /// While this holds, events have no effect, and the position passes them at once, so no restart presents them again.
    var idleCondition: SQL? { get }
    /// Whether a failing event is retried until it succeeds. By default ``FeedRetryPolicy`` drops it after a day.
    var needsEveryEvent: Bool { get }

    /// Runs when this instance first becomes the consumer.
    func prepare() async throws
    /// Catches up without the feed: on the first start, and after the stored position has expired. It must be safe to
    /// repeat. The new position is taken before this call, so later events can describe changes that it has already
    /// seen.
    /// - Parameter database: the pool that all consumers share.
    func resynchronize(in database: Database) async throws
    /// Whether an event may wait until three ``batchInterval``s after the last batch, unless another starts one.
    func canWait(_ event: TandemEvent) -> Bool
    /// Returns false if these events would have no effect, which saves their transaction. It must not write.
    func isAffected(by events: [TandemEvent], in database: Database) async throws -> Bool
    /// Applies a batch. The transaction also stores the position, so each event takes effect exactly once.
    /// If it throws, ``DeferredEvents`` applies parts of the batch, and the failing events later.
    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws
    /// Names the record that an event is about. While an event fails, the later ones of its record wait.
    func record(of event: TandemEvent) -> String
    /// Runs in the transaction that drops an event.
    func didDrop(_ event: TandemEvent, in transaction: Transaction) async throws
}

extension FeedConsumer {
    package var idleCondition: SQL? { nil }
    package var needsEveryEvent: Bool { false }
    package func prepare() async throws {}
    package func canWait(_ event: TandemEvent) -> Bool { false }
    package func isAffected(by events: [TandemEvent], in database: Database) async throws -> Bool { true }
    package func didDrop(_ event: TandemEvent, in transaction: Transaction) async throws {}

    /// One conversation must not hold up all events of its queue.
    package func record(of event: TandemEvent) -> String {
        event.subject.hasPrefix("queue/") ? event.namedRecord("conversation") ?? event.subject : event.subject
    }
}
