import AppCore
import Database
import Foundation
import JSONDocuments
import JourneyEvents
import TandemSDK

/// Fills the event store from the cluster's feed, and follows links to customers and merges.
struct JourneyConsumer: FeedConsumer {
    private typealias Step = (id: String, change: ConversationProgress.Change, event: TandemEvent)

    private static let taskEvents: [String: AnalysisEvent.Kind] = [
        "workitem.created": .taskStartEvent, "workitem.statusChanged": .taskStatusEvent,
        "workitem.completed": .taskEndEvent, "workitem.cancelled": .taskEndEvent, "workitem.expired": .taskEndEvent,
    ]

    let name = "journeys"
    let eventTypes = EventSelection(
        ["customer", "queue.handled", "queue.outboundHandled"] + Self.taskEvents.keys.sorted()
            + ConversationProgress.Change.allCases.map { "conversation.\($0.rawValue)" })
    let batchInterval = Duration.seconds(1)
    let services: Services

    func apply(_ feed: [TandemEvent], in transaction: Transaction) async throws {
        var changes: [Step] = []
        var primaries: [String: String] = [:]
        var updates: [TandemEvent] = []
        var events: [AnalysisEvent] = []
        var erased: [String] = []
        for event in feed {
            let name = event.type.trimmingPrefix("com.tandem.").dropLast(".v1".count)
            switch name {
            case "customer.created", "customer.unmerged": primaries[event.entityKey] = ""
            case "customer.merged": primaries[event.entityKey] = event.payload["primary"]?.text
            case "customer.updated": updates.append(event)
            case "customer.erased": erased.append(event.entityKey)
            case "queue.handled", "queue.outboundHandled": events += Self.afterContactWork(event)
            case _ where name.hasPrefix("workitem."): events += Self.task(event, named: String(name))
            default:
                guard let change = ConversationProgress.Change(rawValue: String(name.trimmingPrefix("conversation.")))
                else { continue }
                changes.append((event.entityKey, change, event))
            }
        }
        if !changes.isEmpty || !primaries.isEmpty {
            try await advance(changes, primaries: primaries, adding: events, in: transaction)
        } else {
            try await JourneyEventStore.record(events, in: transaction)
        }
        try await JourneyEventStore.record(contactUpdates(updates, in: transaction), in: transaction)
        // The erasure's own consumer may be ahead of this one.
        if !erased.isEmpty { try await JourneyData().erase(customers: erased, in: transaction) }
    }

    /// Stores the progress of conversations and the merges, with their events and the given ones.
    private func advance(
        _ steps: [Step], primaries: [String: String], adding others: [AnalysisEvent], in transaction: Transaction
    ) async throws {
        try await JourneyEventStore.lock(exclusively: true, in: transaction)
        let stored = try await JourneyEventStore.conversations(steps.map(\.id), in: transaction)
        var changed: [String: ConversationProgress] = [:]
        var events = others
        var corrections: [AnalysisEvent] = []
        for (id, change, event) in steps {
            var progress = changed[id] ?? stored[id] ?? ConversationProgress(id: id, division: "")
            guard change != .messagePosted || progress.awaitsMessage else { continue }
            progress.division = event.division ?? ""
            let caused = progress.apply(change, event.payload, at: event.time)
            if change.isCorrection { corrections += caused } else { events += caused }
            changed[id] = progress
        }
        if !changed.isEmpty || !primaries.isEmpty {
            try await JourneyEventStore.link(
                Array(changed.values), primaries: primaries, replacing: true,
                movesEvents: !primaries.isEmpty || changed.contains { $1.customer != stored[$0]?.customer },
                in: transaction)
        }
        try await JourneyEventStore.insert(events, onRepeat: .supersede, in: transaction)
        try await JourneyEventStore.insert(corrections, onRepeat: .addProperties, in: transaction)
    }

    /// Missed events cannot be reconstructed, so results report the gap.
    /// Customers are looked up again when they are next used.
    func resynchronize(in database: Database) async throws {
        try await database.query("DELETE FROM journey_customers WHERE merged_into IS NULL")
        try await database.query("INSERT INTO journey_feed_starts VALUES (\(services.now))")
    }

    /// An item that expires while an agent has it does not end yet.
    private static func task(_ event: TandemEvent, named name: String) -> [AnalysisEvent] {
        guard let type = taskEvents[name], event.payload["terminal"]?.flag != false else { return [] }
        var properties = event.payload.texts("worktype", "queue", "workbin", "status", "category", "source")
        properties["mediaType"] = "workitem"
        properties["agent"] = event.payload["assignee"]?.text
        if type == .taskEndEvent { properties["outcome"] = String(name.trimmingPrefix("workitem.")) }
        return [
            AnalysisEvent(
                type, at: event.time, division: event.division ?? "", conversation: event.entityKey,
                properties: properties)
        ]
    }

    private static func afterContactWork(_ event: TandemEvent) -> [AnalysisEvent] {
        guard let seconds = event.payload["afterContactWorkSeconds"]?.number, seconds > 0,
            let conversation = event.payload["conversation"]?.text
        else { return [] }
        var properties = ["queue": event.entityKey, "seconds": "\(Int(seconds))"]
        for name in ["agent", "mediaType"] { properties[name] = event.payload[name]?.text }
        return [
            AnalysisEvent(
                .afterCallWorkEvent, at: event.time - seconds, division: event.division ?? "",
                conversation: conversation,
                properties: properties)
        ]
    }

    /// A customer's feed events have no division, so each takes that of the customer's latest event.
    private func contactUpdates(_ updates: [TandemEvent], in transaction: Transaction) async throws -> [AnalysisEvent] {
        guard !updates.isEmpty else { return [] }
        let rows = try await transaction.query(
            """
            SELECT (SELECT division FROM journey_events WHERE person = updated ORDER BY time DESC LIMIT 1)
            FROM unnest(\(updates.map(\.entityKey))::text[]) WITH ORDINALITY AS list(updated, place) ORDER BY place
            """)
        return try zip(updates, rows).map { event, row in
            let changed: [String] = event.payload["changed"]?.list?.compactMap(\.text) ?? []
            return AnalysisEvent(
                .contactUpdateEvent, at: event.time, division: try row.optional("division") ?? "",
                customer: event.entityKey,
                properties: ["changed": changed.joined(separator: " ")])
        }
    }
}

extension TandemEvent {
    fileprivate var entityKey: String { String(subject.drop { $0 != "/" }.dropFirst()) }
    fileprivate var payload: JSONValue { document["data"] ?? .null }
}
