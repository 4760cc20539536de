import AppCore
import Database
import Foundation
import JSONDocuments

/// One trigger's reaction to one event.
struct TriggerRun: APIModel {
    enum State: String, Choice {
        case pending, succeeded, skipped, dead, discarded
    }

    struct Step: Codable {
        let step: String
        let detail: String?
    }

    static let rules = [
        "key": FieldRule(note: "The idempotency key, the same in every attempt and redelivery."),
        "trigger": FieldRule(note: "A trigger's id, or worktype:ID for a worktype's completion call."),
        "path": FieldRule(note: "The steps that a flow entered. Not in lists."),
        "variables": FieldRule(.text(0...10_000_000), note: "item and event, in JSON. Not in lists."),
    ]
    /// The columns for a list.
    static let columns: SQL = """
        id, key, trigger, trigger_name, item, item_name, external_tag, division, event, state, queued_at, due_at,
        attempts, redeliveries, result, ended_at, NULL AS snapshot, NULL AS path
        """

    let id: String
    let key: String
    let trigger: String
    let triggerName: String
    let item: String
    let itemName: String?
    let externalTag: String?
    let event: Trigger.Event
    let state: State
    let queuedAt: Date
    let attempts: Int
    let result: String?
    let nextAttemptAt: Date?
    let endedAt: Date?
    let path: [Step]?
    let variables: String?

    init(_ row: Row) throws {
        let run = try PendingRun(row)
        id = String(run.id)
        key = run.key
        trigger = run.trigger
        item = run.event.item
        event = run.event.type
        queuedAt = run.queuedAt
        attempts = run.attempts
        variables = run.variables?.encodedText
        (triggerName, result, endedAt) = try (row.get("trigger_name"), row.optional("result"), row.optional("ended_at"))
        (itemName, externalTag) = try (row.optional("item_name"), row.optional("external_tag"))
        state = State(rawValue: try row.get("state")) ?? .pending
        nextAttemptAt = state == .pending && run.attempts > 0 ? run.dueAt : nil
        path = try row.optional("path", as: String.self).map { _ in try row.json("path") }
    }
}

/// The unfinished runs of one trigger.
struct TriggerBacklog: APIModel {
    let trigger: String
    let pending: Int
    let dead: Int

    static func read(where condition: SQL, in database: Database) async throws -> [TriggerBacklog] {
        try await database.query(
            """
            SELECT trigger, count(*) - count(ended_at) AS pending, count(ended_at) AS dead FROM trigger_runs
            WHERE state IN ('pending', 'dead') AND \(sql: condition) GROUP BY trigger ORDER BY trigger
            """
        ).map { try TriggerBacklog(trigger: $0.get("trigger"), pending: $0.get("pending"), dead: $0.get("dead")) }
    }

    static func metric(in database: Database) async throws -> MetricFamily {
        var family = MetricFamily("tandem_apps_trigger_runs", "Pending runs and dead letters, of all instances.")
        for backlog in try await read(where: "true", in: database) {
            family.add(backlog.pending, ["trigger": backlog.trigger, "state": "pending"])
            family.add(backlog.dead, ["trigger": backlog.trigger, "state": "dead"])
        }
        return family
    }
}
