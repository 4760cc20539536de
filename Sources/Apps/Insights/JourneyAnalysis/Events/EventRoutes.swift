import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Receives events from other systems, and lists the properties that filters can use.
struct EventRoutes: Sendable {
    private struct AnalysisEventInput: APIModel {
        static let rules = [
            "id": FieldRule(.text(1...200), note: "Your id of the event. A repetition is ignored."),
            "time": FieldRule(.time, note: "By default, now."), "customer": FieldRule(.identifier),
            "conversation": FieldRule(.identifier),
            "properties": FieldRule(.text(0...200), standard: [:], count: 0...20),
        ]
        let id: String
        let type: AnalysisEvent.Kind
        let time: String?
        let customer: String?
        let conversation: String?
        let properties: [String: String]
    }

    private struct AnalysisEventBatch: APIModel {
        static let rules = [
            "division": FieldRule(
                .identifier, note: "For events without a conversation. By default, your only division."),
            "events": FieldRule(count: 1...500),
        ]
        let division: String?
        let events: [AnalysisEventInput]
    }

    private struct AnalysisEventReceipt: APIModel {
        let stored: Int
        let repeated: Int
    }

    private struct AnalysisProperty: APIModel {
        let type: AnalysisEvent.Kind
        let name: String
        let values: [String]
    }

    private struct Customer: Decodable {
        let mergedInto: String?
    }

    /// How far a sender's clock may be ahead.
    private static let clockTolerance: TimeInterval = 300
    /// Requests to the cluster at once, for ids that the feed has not named.
    private static let lookupLimit = 16
    /// Properties are suggested from this many recent events of each type.
    private static let sampleSize = 2_000

    let services: Services

    var routes: [Route] {
        [
            Route(
                .post, "/analysis-events/batch", "Add events for journey analysis, all or none",
                access: .permission(.recordJourneyEvents), handler: record),
            Route(
                .get, "/analysis-events/properties", "List the properties of recent events, with common values",
                access: .permission(.editJourneys), handler: properties),
        ]
    }

    @Sendable private func record(
        _ call: Call, _ user: Principal, _ batch: AnalysisEventBatch
    ) async throws -> AnalysisEventReceipt {
        func sees(_ division: String) -> Bool { user.seesAllDivisions || user.divisions.contains(division) }
        let division = batch.division ?? (user.seesAllDivisions || user.divisions.count != 1 ? "" : user.divisions[0])
        guard sees(division) || batch.events.allSatisfy({ $0.conversation != nil }) else {
            throw Problem.invalid("/division", "must be one of your divisions")
        }
        let (customerIDs, conversationIDs) = (
            batch.events.compactMap(\.customer), batch.events.compactMap(\.conversation)
        )
        try await lookUp(customers: customerIDs, conversations: conversationIDs, as: user)
        return try await services.database.transaction { transaction in
            try await JourneyEventStore.lock(exclusively: false, in: transaction)
            let customers = try await known(customerIDs, in: transaction)
            let conversations = try await JourneyEventStore.conversations(conversationIDs, in: transaction)
                .filter { $1.division.isEmpty || sees($1.division) }
            let now = services.now
            var problems: [FieldProblem] = []
            let events: [AnalysisEvent] = batch.events.enumerated().map { index, input in
                func require(_ holds: Bool, _ field: String, _ detail: String) {
                    if !holds { problems.append(FieldProblem("/events/\(index)/\(field)", detail)) }
                }
                let time: Date = input.time.map { (try? TandemJSON.date(from: $0)) ?? .distantPast } ?? now
                let conversation = input.conversation.flatMap { conversations[$0] }
                require(
                    time >= JourneyData.oldestTime(at: now) && time <= now + Self.clockTolerance, "time",
                    "must be an RFC 3339 time within the last \(JourneyData.retentionDays) days")
                require(
                    input.customer != nil || input.conversation != nil, "customer", "is required without a conversation"
                )
                require(input.customer.map(customers.contains) ?? true, "customer", "is not a known customer")
                require(
                    input.conversation == nil || conversation != nil, "conversation",
                    "is not a conversation that you may see")
                return AnalysisEvent(
                    input.type, at: time, division: conversation?.division ?? division,
                    conversation: input.conversation,
                    customer: input.customer, properties: input.properties,
                    key: "\(user.id.utf8.count) \(user.id) \(input.id)")
            }
            guard problems.isEmpty else { throw Problem.invalid(problems) }
            let stored = try await JourneyEventStore.record(events, in: transaction)
            return AnalysisEventReceipt(stored: stored, repeated: events.count - stored)
        }
    }

    private func known(_ customers: [String], in database: some SQLExecutor) async throws -> Set<String> {
        Set(
            try await database.query("SELECT id FROM journey_customers WHERE id = ANY(\(customers))").map {
                try $0.get("id")
            })
    }

    /// Copies from the cluster what is older than the store, or too new for it. No erasure would reach an unchecked id.
    private func lookUp(customers: [String], conversations: [String], as user: Principal) async throws {
        let (cluster, database) = (services.cluster.client(for: user), services.database)
        let primaries = try await Self.read(Set(customers).subtracting(known(customers, in: database))) {
            try await cluster.get(["customers", $0], as: Customer.self).mergedInto ?? ""
        }
        let stored = try await JourneyEventStore.conversations(conversations, in: database)
        let found = try await Self.read(Set(conversations).subtracting(stored.keys)) {
            try await cluster.conversation($0)
        }
        guard !primaries.isEmpty || !found.isEmpty else { return }
        let progress: [ConversationProgress] = found.values.filter { !$0.isErased }.map {
            var context = ["mediaType": $0.mediaType, "direction": $0.direction]
            context["channel"] = $0.attributes["channel"]
            return ConversationProgress(id: $0.id, division: $0.division, customer: $0.customerId, context: context)
        }
        try await database.transaction { transaction in
            try await JourneyEventStore.lock(exclusively: true, in: transaction)
            try await JourneyEventStore.link(progress, primaries: primaries, replacing: false, in: transaction)
        }
    }

    /// Leaves out the ids that get 404.
    private static func read<Value: Sendable>(
        _ ids: Set<String>, with get: @escaping @Sendable (String) async throws -> Value
    ) async throws -> [String: Value] {
        try await withThrowingTaskGroup(of: (String, Value?).self) { group in
            var found: [String: Value] = [:]
            for (index, id) in ids.enumerated() {
                if index >= lookupLimit, let (id, value) = try await group.next() { found[id] = value }
                group.addTask {
                    do { return (id, try await get(id)) } catch let error as TandemError where error.status == 404 {
                        return (id, nil)
                    }
                }
            }
            for try await (id, value) in group { found[id] = value }
            return found
        }
    }

    @Sendable private func properties(_ call: Call, _ user: Principal) async throws -> ItemList<AnalysisProperty> {
        let rows = try await services.database.query(
            """
            SELECT json_build_object('type', kind, 'name', key, 'values', (array_agg(value ORDER BY uses DESC, value))[:20]) AS item
            FROM (
                SELECT kind, key, value, count(*) AS uses
                FROM unnest(\(AnalysisEvent.Kind.allCases.map(\.rawValue))::text[]) kind,
                    LATERAL (SELECT * FROM journey_events WHERE type = kind ORDER BY time DESC LIMIT \(Self.sampleSize)) recent,
                    jsonb_each_text(properties)
                WHERE \(user.seesAllDivisions) OR division = ANY(\(user.divisions)) GROUP BY 1, 2, 3) counted
            GROUP BY kind, key ORDER BY sum(uses) DESC, key LIMIT 500
            """)
        return ItemList(try rows.map { try $0.json("item") })
    }
}
