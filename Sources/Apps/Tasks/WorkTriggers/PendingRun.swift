import AppCore
import Database
import Foundation
import JSONDocuments

/// A row of `trigger_runs` with the columns that an attempt needs.
struct PendingRun {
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
        (id, key, trigger) = try (row.get("id"), row.get("key"), row.get("trigger"))
        (queuedAt, dueAt) = try (row.get("queued_at"), row.get("due_at"))
        (attempts, redeliveries) = try (row.get("attempts"), row.get("redeliveries"))
        let data = try row.document("event")
        event = ItemEvent(
            type: Trigger.Event(rawValue: data["type"]?.text ?? "") ?? .changed, item: try row.get("item"),
            division: try row.get("division"), data: data)
        let isRead = try row.optional("snapshot", as: String.self) != nil
        variables = isRead ? event.variables(snapshot: try row.document("snapshot"), key: key) : nil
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
