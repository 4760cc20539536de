import AppCore
import Database

/// Stores each event under its person: the primary record of its customer, or its conversation while that is anonymous.
package enum JourneyEventStore {
    /// Properties are suggested from this many recent events of each type.
    private static let sampleSize = 2_000
    /// The person of the row `event`.
    private static let person: SQL = """
        (SELECT coalesce((SELECT merged_into FROM journey_customers WHERE id = linked), linked, event.conversation)
         FROM coalesce((SELECT customer FROM journey_conversations WHERE id = event.conversation),
             event.customer) linked)
        """

    /// Adds events and returns how many were new. Those of erased conversations are dropped.
    /// Events of the same millisecond count in the order in which they were recorded.
    @discardableResult
    package static func record(_ events: [AnalysisEvent], in transaction: Transaction) async throws -> Int {
        guard !events.isEmpty else { return 0 }
        try await lock(exclusively: false, in: transaction)
        return try await insert(events, in: transaction)
    }

    /// Works like ``record(_:in:)`` for a caller that holds the lock.
    @discardableResult
    static func insert(_ events: [AnalysisEvent], in transaction: Transaction) async throws -> Int {
        guard !events.isEmpty else { return 0 }
        let erased = try await ErasedConversations.among(events.compactMap(\.conversation), in: transaction)
        let kept = events.filter { !erased.contains($0.conversation ?? "") }
        return try await transaction.query(
            """
            INSERT INTO journey_events (person, customer, conversation, division, type, time, properties, source_key)
            SELECT \(sql: person), customer, conversation, division, type, time,
                coalesce((SELECT progress->'context' FROM journey_conversations WHERE id = conversation),
                    '{}') || properties,
                md5(key)::uuid
            FROM json_to_recordset(\(kept.jsonText())) AS event(
                customer text, conversation text, division text, type text, time timestamptz, properties jsonb,
                    key text)
            ON CONFLICT DO NOTHING RETURNING id
            """
        ).count
    }

    /// Links, merges and erasures take the lock exclusively, so that they miss no event that is being added.
    /// Its name includes the schema, because a restore must not block the live tables.
    static func lock(exclusively: Bool, in transaction: Transaction) async throws {
        let function = exclusively ? "pg_advisory_xact_lock" : "pg_advisory_xact_lock_shared"
        try await transaction.query("SELECT \(raw: function)(hashtextextended('journeys ' || current_schema(), 0))")
    }

    static func conversations(
        _ ids: [String], in database: some SQLExecutor
    ) async throws -> [String: ConversationProgress] {
        var found: [String: ConversationProgress] = [:]
        for row in try await database.query("SELECT id, progress FROM journey_conversations WHERE id = ANY(\(ids))") {
            found[try row.get("id")] = try row.json("progress", as: ConversationProgress.self)
        }
        return found
    }

    static func knownCustomers(_ ids: [String], in database: some SQLExecutor) async throws -> Set<String> {
        let rows = try await database.query("SELECT id FROM journey_customers WHERE id = ANY(\(ids))")
        return Set(try rows.map { try $0.get("id") })
    }

    static func recentProperties(visibleTo user: Principal, _ services: Services) async throws -> [AnalysisProperty] {
        try await services.database.query(
            """
            SELECT kind AS type, key AS name, to_json((array_agg(value ORDER BY uses DESC, value))[:20]) AS "values"
            FROM (
                SELECT kind, key, value, count(*) AS uses
                FROM unnest(\(AnalysisEvent.Kind.allCases.map(\.rawValue))::text[]) kind,
                    LATERAL (
                        SELECT * FROM journey_events WHERE type = kind ORDER BY time DESC LIMIT \(sampleSize)) recent,
                    jsonb_each_text(properties)
                WHERE \(user.seesAllDivisions) OR division = ANY(\(user.divisions)) GROUP BY 1, 2, 3) counted
            GROUP BY kind, key ORDER BY sum(uses) DESC, key LIMIT 500
            """
        ).decodeReadable(key: "name", services)
    }

    /// Stores conversations and customers, and moves their events to the right person. Needs the exclusive lock.
    /// - Parameters:
    ///   - primaries: the customer that each one is merged into; empty for none.
    ///   - replacing: false keeps existing rows.
    ///   - movesEvents: false if no customer and no conversation's customer has changed.
    static func link(
        _ conversations: [ConversationProgress], primaries: [String: String], replacing: Bool, movesEvents: Bool = true,
        in transaction: Transaction
    ) async throws {
        let erased = try await ErasedConversations.among(conversations.map(\.id), in: transaction)
        let kept = conversations.filter { !erased.contains($0.id) }
        try await transaction.query(
            """
            WITH customers AS (
                INSERT INTO journey_customers SELECT key, nullif(value, '') FROM json_each_text(\(primaries.jsonText()))
                ON CONFLICT (id) DO UPDATE SET merged_into = excluded.merged_into WHERE \(replacing))
            INSERT INTO journey_conversations
            SELECT item->>'id', item->>'customer', item FROM jsonb_array_elements(\(kept.jsonText())) item
            ON CONFLICT (id) DO UPDATE SET customer = excluded.customer, progress = excluded.progress WHERE \(replacing)
            """)
        guard movesEvents else { return }
        let customers = Array(primaries.keys)
        try await transaction.query(
            """
            UPDATE journey_events event SET person = \(sql: person)
            WHERE person <> \(sql: person) AND (customer = ANY(\(customers)) OR conversation = ANY(
                \(kept.map(\.id))::text[] || ARRAY(SELECT id FROM journey_conversations
                    WHERE customer = ANY(\(customers)))))
            """)
    }
}
