import AppCore
import Database
import Foundation

/// Erases, expires and exports what was tracked.
/// The counts of visits and offers stay for reports, without their visitor.
struct VisitorData: AddressKeyedData {
    static let expiryName = "engagement.expire"
    private static let expiredAtOnce = 500

    let services: Services

    func conversations(after cursor: String, limit: Int) -> SQL {
        "SELECT conversation FROM web_visit_conversations WHERE conversation > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func customers(after cursor: String, limit: Int) -> SQL? {
        "SELECT record AS customer FROM web_visitors WHERE record > \(cursor) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        try await erase(where: Self.visitors(of: conversations), in: transaction)
    }

    func expire(_ conversations: [String], in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM web_visit_conversations WHERE conversation = ANY(\(conversations))")
    }

    func erase(customers: [String], in transaction: Transaction) async throws {
        try await erase(
            where: Self.visitors(ofCustomers: customers), keeping: "record = ANY(\(customers))", in: transaction)
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "visitsBeforeChats": Self.export(
                "\(sql: Self.visitors(of: conversations)) AND customer IS NULL", limit: limit)
        ]
    }

    func storedIdentifiers(in transaction: Transaction) -> SQL {
        "SELECT email AS identifier FROM web_visitors UNION SELECT phone FROM web_visitors WHERE phone IS NOT NULL"
    }

    func erase(identifiers: [String], receivedBy time: Date, in transaction: Transaction) async throws {
        let isNew: SQL = "(SELECT min(began) FROM web_visits WHERE visitor = web_visitors.id) > \(time)"
        let isNamed: SQL = "(email = ANY(\(identifiers)) OR phone = ANY(\(identifiers)))"
        try await erase(where: "\(sql: isNamed) AND (\(sql: isNew)) IS NOT TRUE", in: transaction)
    }

    /// An address that a visitor has typed proves nothing, so the export does not search by it.
    func export(_ subject: DataSubject, limit: Int) -> KeyValuePairs<String, SQL> {
        let visitors: SQL = """
            web_visitors.id IN (
                SELECT id FROM web_visitors WHERE \(sql: Self.visitors(of: subject.conversations))
                    AND customer IS NOT NULL
                UNION SELECT id FROM web_visitors
                WHERE \(sql: Self.visitors(ofCustomers: subject.customers))
                    AND (\(subject.includesUnverified) OR customer IS NULL))
            """
        return ["siteVisits": Self.export(visitors, limit: limit)]
    }

    /// Deletes visitors, and has the cluster erase their records.
    /// - Parameters:
    ///   - keeping: selects those whose records stay, or are being erased already.
    ///   - isExpiry: leaves the tasks and callbacks of their flows to the cluster's retention.
    @discardableResult
    func erase(
        where condition: SQL, keeping: SQL = "false", isExpiry: Bool = false, in transaction: Transaction
    ) async throws -> Int {
        let rows = try await transaction.query(
            """
            DELETE FROM web_visitors WHERE id IN (SELECT id FROM web_visitors WHERE \(sql: condition)
                ORDER BY key FOR UPDATE)
            RETURNING id, key, expires_at, CASE WHEN NOT (\(sql: keeping)) THEN record END AS record
            """)
        guard !rows.isEmpty else { return 0 }
        let ids: [String] = try rows.map { try $0.get("id") }
        try await anonymize(where: "visitor = ANY(\(ids))", in: transaction)
        try await VisitorWork(services).remove(of: ids, erasing: !isExpiry, in: transaction)
        // Their browsers may still hold events.
        let now = services.now
        let keys: [String] = try rows.filter { try $0.get("expires_at", as: Date.self) > now }.map { try $0.get("key") }
        try await transaction.query(
            """
            INSERT INTO web_erased_visitors SELECT unnest(\(keys)::text[]), \(now)::timestamptz
            ON CONFLICT (key) DO UPDATE SET time = excluded.time
            """)
        for case let record? in try rows.map({ try $0.optional("record", as: String.self) }) {
            try await services.jobs.schedule(VisitorRecords.eraseName, key: record, at: services.now, in: transaction)
        }
        return rows.count
    }

    /// The journey of an identified visitor stays with its customer, under the cluster's retention.
    var expiryJob: JobKind {
        JobKind(Self.expiryName, every: 3_600, isPerKey: true) { _ in
            let now = services.now
            let next: Date? = try await services.database.query(
                """
                WITH outdated AS (DELETE FROM web_erased_visitors WHERE time < \(now - LateRequests.longestAge))
                SELECT least((SELECT min(expires_at) FROM web_visitors),
                    (SELECT \(now + 3_600)::timestamptz FROM web_erased_visitors LIMIT 1),
                    (SELECT min(expires_at) FROM web_visits WHERE state IS NOT NULL)) AS next
                """)[0].optional("next")
            guard let next else { return .done }
            guard next <= now, try await expire(at: now) == Self.expiredAtOnce else { return .recur }
            return .again(at: now)
        }
    }

    /// Returns the number of visitors or of visits, whichever is greater.
    private func expire(at now: Date) async throws -> Int {
        let isHeld = try await LegalHolds(services).cover([
            .customer(), .customer("record"), .identifier("email"), .identifier("phone"),
            .condition { Self.visitors(of: $0.conversations) },
        ])
        let limit = Self.expiredAtOnce
        return try await services.database.transaction { transaction in
            let visitors = try await erase(
                where: """
                    expires_at <= \(now) AND id IN (
                        SELECT id FROM web_visitors WHERE expires_at <= \(now) AND NOT \(sql: isHeld) LIMIT \(limit))
                    """, keeping: "is_merged", isExpiry: true, in: transaction)
            let visits = try await anonymize(
                where: """
                    id IN (
                        SELECT id FROM web_visits old WHERE state IS NOT NULL AND expires_at <= \(now)
                            AND NOT EXISTS (SELECT FROM web_visitors WHERE id = old.visitor AND \(sql: isHeld))
                        LIMIT \(limit))
                    """, in: transaction)
            return max(visitors, visits)
        }
    }

    @discardableResult
    private func anonymize(where condition: SQL, in transaction: Transaction) async throws -> Int {
        try await transaction.query(
            """
            WITH visits AS (UPDATE web_visits SET visitor = NULL, state = NULL WHERE \(sql: condition) RETURNING id),
                events AS (DELETE FROM web_events WHERE visit IN (SELECT id FROM visits)),
                flows AS (DELETE FROM web_flow_runs WHERE visit IN (SELECT id FROM visits)),
                links AS (DELETE FROM web_visit_conversations WHERE visit IN (SELECT id FROM visits))
            SELECT FROM visits
            """
        ).count
    }

    private static func visitors(of conversations: [String]) -> SQL {
        """
        web_visitors.id IN (SELECT visitor FROM web_visit_conversations JOIN web_visits ON web_visits.id = visit
            WHERE conversation = ANY(\(conversations)))
        """
    }

    private static func visitors(ofCustomers ids: [String]) -> SQL {
        "(record = ANY(\(ids)) OR customer = ANY(\(ids)))"
    }

    private static func export(_ visitors: SQL, limit: Int) -> SQL {
        """
        SELECT json_build_object(
            'site', visit.site, 'name', name, 'email', email, 'phone', phone, 'startedAt', began,
            'attributes', state::json->'attributes',
            'segments', segments, 'outcomes', outcomes, 'scores', state::json->'scores',
            'flowRuns', ARRAY(
                SELECT json_build_object('actionMap', action_map, 'time', queued_at, 'state', run.state)
                FROM web_flow_runs run WHERE run.visit = visit.id ORDER BY queued_at),
            'events', ARRAY(
                SELECT json_build_object('time', time, 'type', type, 'attributes', attributes) FROM web_events
                WHERE web_events.visit = visit.id ORDER BY web_events.id)) AS item
        FROM web_visitors JOIN web_visits AS visit ON visit.visitor = web_visitors.id
        WHERE \(sql: visitors) ORDER BY began LIMIT \(limit)
        """
    }
}
