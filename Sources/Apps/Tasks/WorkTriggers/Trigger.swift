import AppCore
import Database
import JSONDocuments

/// An action that runs once for each matching event of a work item.
struct Trigger: ConfigurationKind {
    enum Event: String, Choice {
        case created, changed, statusChanged, dueSoon, due, escalated, breached, expired, completed, cancelled
    }

    static let info = KindInfo(
        path: "triggers", title: "Triggers", singular: "trigger",
        description: "Call another system or run a flow when a task changes.", read: .readTriggers,
        write: .manageTriggers, isShared: false)
    static let dependentFields = ["attributes/*", "inputs/*"]
    static let rules: [String: FieldRule] = [
        "name": FieldRule(.text(1...200)),
        "description": FieldRule(.text(0...2_000)),
        "division": FieldRule(.identifier, note: "Only this division's items. Without one, those of all divisions."),
        "enabled": FieldRule(note: "A trigger that is off ignores new events.", standard: true),
        "events": FieldRule(count: 1...10, unique: ""),
        "worktypes": FieldRule(
            .identifier, note: "Without any, all task types.", count: 0...100, unique: "", references: "worktypes"),
        "condition": FieldRule(.text(1...4_000), note: "An expression over item, event and now."),
        "url": FieldRule(.text(1...2_000), note: "Receives a signed POST. Give one of url, dataAction and flow."),
        "secret": FieldRule(
            .text(1...200), title: "Signing secret", note: "Required with url. Leave it out to keep the current one.",
            widget: .signingSecret, isSecret: true),
        "attributes": FieldRule(
            .text(1...64), note: "Sent to the url in place of the changed attributes.", count: 0...100, unique: ""),
        "dataAction": FieldRule(.identifier, references: "data-actions"),
        "flow": FieldRule(.identifier, note: "A published flow of the kind workItem.", references: "flows"),
        "inputs": FieldRule(.text(0...4_000), note: "Templates for the data action or flow.", count: 0...50),
        "retryHours": FieldRule(
            .integer(0...168), note: "A call that still fails after this time becomes a dead letter.", standard: 72),
    ]
    /// The most triggers. All are read for each batch of the feed that has a work item's event.
    private static let limit = 500

    let name: String
    var description: String?
    var division: String?
    var enabled = true
    let events: [Event]
    var worktypes: [String]?
    var condition: String?
    /// For a worktype's completion call, this can also be the id of a webhook.
    var url: String?
    var secret: String?
    var attributes: [String]?
    var dataAction: String?
    var flow: String?
    var inputs: [String: String]?
    var retryHours = 72

    func matches(_ event: ItemEvent) -> Bool {
        guard enabled, events.contains(event.type), division == nil || division == event.division else { return false }
        return worktypes.map { $0.isEmpty || $0.contains(event.worktype) } ?? true
    }

    static func didChange(
        _ id: String, from old: Trigger?, to new: Trigger?, _ services: Services, in transaction: Transaction
    ) async throws {
        let store = RunStore(services: services)
        // The change may have fixed the cause of a failure. After a deletion, other runs move up in their lanes.
        try await store.retryNow(RunFilter(trigger: id), in: transaction)
        guard let new else {
            try await transaction.query("DELETE FROM trigger_runs WHERE trigger = \(id)")
            return try await store.reconcileAlerts(in: transaction)
        }
        guard new.url == nil || new.secret != nil else { throw Problem.invalid("/secret", "is required with a url") }
        guard old == nil, try await ConfigurationStore<Trigger>(services).count(in: transaction) > limit
        else {
            return
        }
        throw Problem.conflict("There can be at most \(limit) triggers. Delete one first.")
    }
}
