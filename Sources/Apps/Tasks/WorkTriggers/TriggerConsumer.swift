import Alerts
import AppCore
import Database
import JSONDocuments
import TandemSDK

/// Stores a run for each event of a work item and each trigger that names it.
struct TriggerConsumer: FeedConsumer {
    /// The most changed attributes that are remembered for an item, removed ones included.
    private static let nameLimit = 500

    let name = "triggers"
    let eventTypes: EventSelection = ["workitem"]
    let batchInterval = Duration.milliseconds(250)
    let triggers: TriggerLibrary
    let store: RunStore

    func apply(_ batch: [TandemEvent], in transaction: Transaction) async throws {
        var events = batch.compactMap { ItemEvent($0) }
        guard !events.isEmpty else { return }
        try await addChangedAttributes(to: &events, in: transaction)
        var all = try await triggers.stored.readableDocuments(in: transaction) { id in
            let alert = Alert(
                key: "triggers/unreadable/\(id)/\(TandemJSON.text(of: store.services.now).prefix(10))",
                severity: .critical, title: "Trigger \(id) cannot be read",
                detail: "It misses its events. The log of tandem-apps names the invalid field.",
                link: "/automation/triggers", audience: .permission(.manageTriggers, division: nil))
            try await AlertInbox(store.services).raise(alert, in: transaction)
        }
        for worktype in Set(events.filter { $0.type == .completed }.map(\.worktype)) {
            let id = TriggerLibrary.completionPrefix + worktype
            if let completion = try await triggers.trigger(id) { all.append((id, completion)) }
        }
        for event in events {
            for (id, trigger) in all where trigger.matches(event) && (event.isTerminal || event.cause?.trigger != id) {
                let lane = try await triggers.lane(of: trigger, in: transaction)
                try await store.add(event, trigger: id, named: trigger.name, lane: lane, in: transaction)
            }
        }
    }

    /// Missed events cannot be reconstructed, so the administrators get an alert.
    func resynchronize(in database: Database) async throws {
        let hasRuns = try await !database.query("SELECT FROM trigger_runs LIMIT 1").isEmpty
        guard try await triggers.stored.count(in: database) > 0 || hasRuns else { return }
        let alert = Alert(
            key: "triggers/gap/\(TandemJSON.text(of: store.services.now).prefix(13))", severity: .warning,
            title: "Triggers may have missed events",
            detail: "The event feed was interrupted by a restore or a long outage. Compare your source systems with "
                + "the task list.", link: "/automation/triggers", audience: .permission(.manageTriggers, division: nil))
        try await AlertInbox(store.services).raise(alert, in: database)
    }

    /// Gives each event but `changed` the names of all attributes that have changed since the item's creation.
    private func addChangedAttributes(to events: inout [ItemEvent], in transaction: Transaction) async throws {
        var names: [String: [JSONValue]] = [:]
        let items = events.map(\.item)
        for row in try await transaction.query("DELETE FROM trigger_changes WHERE item = ANY(\(items)) RETURNING *") {
            names[try row.get("item")] = try row.document("attributes").list
        }
        for (index, event) in events.enumerated() {
            let known = names[event.item] ?? []
            if event.type != .changed {
                events[index].data = event.data.setting("attributes", to: .list(known))
            } else if let changed = event.data["attributes"]?.list, !changed.isEmpty {
                names[event.item] = (known.filter { !changed.contains($0) } + changed).suffix(Self.nameLimit)
            }
            if event.isTerminal { names[event.item] = nil }
        }
        let lists = names.values.map { JSONValue.list($0).encodedText }
        try await transaction.query(
            "INSERT INTO trigger_changes SELECT * FROM unnest(\(Array(names.keys))::text[], \(lists)::json[])")
    }
}
