import AppCore
import Database
import Foundation
import JSONDocuments

/// A row of `trigger_runs` with the columns that an attempt needs.
struct PendingRun {
    private struct Stored: Decodable {
        let id: Int
        let key: String
        let trigger: String
        let item: String
        let division: String
        let event: JSONValue
        let queuedAt: Date
        let dueAt: Date
        let attempts: Int
        let redeliveries: Int
        let snapshot: JSONValue?
    }

    let id: Int
    /// The idempotency key. It derives from the event and the trigger.
    let key: String
    let trigger: String
    let event: ItemEvent
    let queuedAt: Date
    let dueAt: Date
    let attempts: Int
    let redeliveries: Int
    /// Nil until the item has been read.
    let variables: JSONValue?

    init(_ row: Row) throws {
        let stored = try row.decode(Stored.self)
        guard let type = stored.event["type"]?.text.flatMap(Trigger.Event.init) else {
            throw UnreadableData(reason: "This release does not know the event type of trigger run \(stored.id).")
        }
        let event = ItemEvent(type: type, item: stored.item, division: stored.division, data: stored.event)
        self.event = event
        id = stored.id
        key = stored.key
        trigger = stored.trigger
        queuedAt = stored.queuedAt
        dueAt = stored.dueAt
        attempts = stored.attempts
        redeliveries = stored.redeliveries
        variables = stored.snapshot.map { event.variables(snapshot: $0, key: stored.key) }
    }
}

/// The reason why an attempt failed.
struct RunFailure: Error, CustomStringConvertible {
    let description: String
    /// Whether the run is retried. Otherwise it becomes a dead letter at once.
    let isTemporary: Bool

    init(_ description: String, isTemporary: Bool = false) {
        self.description = description
        self.isTemporary = isTemporary
    }
}

extension String {
    /// The start of the text, without the NUL characters that PostgreSQL refuses.
    var storable: String { String(unicodeScalars.filter { $0 != "\0" }.prefix(1_000)) }
}
