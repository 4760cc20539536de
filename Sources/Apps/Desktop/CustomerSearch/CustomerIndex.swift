import AppCore
import Database
import Foundation
import TandemSDK

/// Maintains the index. Events carry only ids, so it reads each changed customer from the cluster.
///
/// Every writer takes one lock before it reads. An older read can therefore not overwrite a newer one or an erasure.
struct CustomerIndex: FeedConsumer {
    private struct Identified: Decodable {
        let customerId: String
        let unverified: Bool?
    }

    static let lock = "customer index"
    private static let rebuildCheckInterval = Duration.seconds(2)
    private static let rebuildSignal = Signal("due", on: "customer-index")
    private static let catchUpLimit = Duration.seconds(2)
    /// Longer, because an officer must supply the addresses that this read misses.
    private static let lastReadLimit = Duration.seconds(10)

    let name = "customerSearch"
    let eventTypes: EventSelection = ["customer", "conversation.identified"]
    let batchInterval = Duration.milliseconds(500)
    let needsEveryEvent = true
    let services: Services

    private var cluster: TandemClient { services.cluster.client(forChannel: "customer-search") }
    private var erasedCustomers: ErasedCustomers { ErasedCustomers(services: services) }

    private static func isBuilt(in database: Database) async throws -> Bool {
        try await !database.query("SELECT FROM customer_index_scan WHERE position IS NULL").isEmpty
    }

    /// Applies the changes that the consumer has not reached yet, which is safe to repeat.
    /// - Returns: whether the index now has every change from before the call.
    func catchUp() async throws -> Bool {
        guard try await Self.isBuilt(in: services.database) else { return false }
        // The consumer meets the same failures, and reports them.
        let isCurrent = try? await withTimeLimit(Self.catchUpLimit) {
            guard let events = try await unappliedEvents(services) else { return false }
            guard !events.isEmpty else { return true }
            try await services.database.transaction { transaction in
                try await transaction.query("SET LOCAL lock_timeout = '1s'")
                try await apply(events, in: transaction)
            }
            return true
        }
        return isCurrent ?? false
    }

    func apply(_ events: [TandemEvent], in transaction: Transaction) async throws {
        let links = try events.filter { $0.typeValue == .conversationIdentified }
            .map { (link: try $0.data(as: Identified.self), division: $0.division ?? "") }
        let contacts = links.filter { $0.link.unverified != true }.map { ($0.link.customerId, $0.division) }
        // Only the cluster knows whether an unverified conversation is the customer's first, and so gives it a
        // division.
        let claimed = Set(links.filter { $0.link.unverified == true }.map(\.link.customerId))
        let subjects = Set(events.filter { $0.type.hasPrefix("com.tandem.customer.") }.map(\.subject))
        let changed = Array(claimed.union(subjects.map { String($0.trimmingPrefix("customer/")) }))
        guard !contacts.isEmpty || !changed.isEmpty else { return }
        try await transaction.lock(Self.lock)
        try await add(contacts, in: transaction)
        if !changed.isEmpty { try await update(changed, after: events, in: transaction) }
        try await noteActivity(in: events, transaction)
    }

    /// Records when each customer last made contact or was changed.
    private func noteActivity(in events: [TandemEvent], _ transaction: Transaction) async throws {
        let ids = try events.map {
            $0.typeValue == .conversationIdentified
                ? try $0.data(as: Identified.self).customerId : String($0.subject.trimmingPrefix("customer/"))
        }
        try await transaction.query(
            """
            UPDATE customer_index SET active_at = latest.time FROM (
                SELECT customer, max(time) AS time
                FROM unnest(\(ids)::text[], \(events.map(\.time.sqlText))::timestamptz[]) AS event (customer, time)
                GROUP BY customer
            ) AS latest WHERE id = customer AND (active_at IS NULL OR active_at < latest.time)
            """)
    }

    private func update(_ changed: [String], after events: [TandemEvent], in transaction: Transaction) async throws {
        let time = services.now
        let records = try await cluster.customerRecords(changed)
        let gone = Array(Set(changed).subtracting(records.map(\.id)))
        try await erase(customers: gone, erasedAt: Self.erasureTimes(in: events), in: transaction)
        try await store(records, readAt: time, in: transaction)
        if records.count < changed.count { try await erasedCustomers.noteChanges(in: events, in: transaction) }
    }

    /// Only starts the rebuild, which then runs beside the feed and survives a restart.
    func resynchronize(in database: Database) async throws {
        try await database.transaction { transaction in
            try await transaction.lock(Self.lock)
            try await transaction.query("DELETE FROM customer_index_scan")
            try await erasedCustomers.noteGap(in: transaction)
        }
        services.hub.publish(Self.rebuildSignal)
    }

    func rebuildWhenNeeded() async {
        let loop = services.scheduler.loop("customer index", every: Self.rebuildCheckInterval, followsClock: true)
        await loop.woken(by: Self.rebuildSignal.topic, on: services.hub).run {
            do {
                while try await !Self.isBuilt(in: services.database), !Task.isCancelled {
                    try await services.database.transaction { try await rebuildPage(in: $0) }
                }
                loop.setNextInterval(Loop.restInterval)
            } catch TandemError.refused(let problem) where problem.isBelowVersionFloor {}
        }
    }

    private func rebuildPage(in transaction: Transaction) async throws {
        try await transaction.lock(Self.lock)
        let scan = try await transaction.query("SELECT position FROM customer_index_scan").first
        let position = try scan?.optional("position", as: String.self)
        if scan != nil, position == nil { return }
        let time = services.now
        let page = try await cluster.customerRecords(after: position)
        // The copy of an erased customer stays until its event arrives.
        let covered = try await transaction.query(
            """
            SELECT id FROM customer_index WHERE id > \(position ?? "") AND id <= \(page.nextCursor ?? "~")
                AND NOT EXISTS (SELECT FROM customer_index_erased WHERE id = customer_index.id AND isfinite(read_at))
            """)
        let existing = page.items.map(\.id) + (page.unreadable ?? [])
        try await remove(Array(Set(covered.map { try $0.get("id") }).subtracting(existing)), in: transaction)
        do {
            try await transaction.savepoint { try await store(page.items, readAt: time, in: $0) }
        } catch  where !FeedRetryPolicy.isOutage(error) {
            let events = try page.items.map {
                try TandemEvent(missed: "customer.updated", subject: "customer/\($0.id)", at: services.now)
            }
            try await DeferredEvents(self, services).applyOrDefer(events, in: transaction)
        }
        try await transaction.query("DELETE FROM customer_index_scan")
        try await transaction.query("INSERT INTO customer_index_scan VALUES (\(page.nextCursor))")
    }

    private func store(_ records: [CustomerRecord], readAt time: Date, in transaction: Transaction) async throws {
        let ids = records.map(\.id)
        let primaries = records.map { $0.mergedInto ?? $0.id }
        let texts = records.map { SearchText.document([$0.name ?? ""] + $0.identifiers) }

        try await transaction.query(
            """
            INSERT INTO customer_index
            SELECT id, primary_id, text, divisions::text[], identifiers::text[], \(time)::timestamptz
            FROM unnest(\(ids)::text[], \(primaries)::text[], \(texts)::text[],
                \(records.map(\.divisions.sqlText))::text[],
                \(records.map(\.identifiers.sqlText))::text[])
                AS record (id, primary_id, text, divisions, identifiers)
            ON CONFLICT (id) DO UPDATE
            SET primary_id = excluded.primary_id, text = excluded.text, divisions = excluded.divisions,
                identifiers = excluded.identifiers, read_at = excluded.read_at
            """)
        try await erasedCustomers.remove(ids, in: transaction)
        try await add(records.flatMap { record in record.contactDivisions.map { (record.id, $0) } }, in: transaction)
    }

    private func add(_ contacts: [(customer: String, division: String)], in transaction: Transaction) async throws {
        guard !contacts.isEmpty else { return }
        try await transaction.query(
            """
            INSERT INTO customer_index_divisions
            SELECT * FROM unnest(\(contacts.map(\.customer))::text[], \(contacts.map(\.division))::text[])
            ON CONFLICT DO NOTHING
            """)
    }
}

extension CustomerIndex: PersonalData {
    func erase(customers: [String], in transaction: Transaction) async throws {
        try await erase(customers: customers, erasedAt: [:], in: transaction)
    }

    func erase(customers: [String], erasedAt times: [String: Date], in transaction: Transaction) async throws {
        guard !customers.isEmpty else { return }
        try await transaction.lock(Self.lock)
        // Below version floor 3 the cluster retains no identifiers, and the index has the only copy.
        let erased = ErasedIdentifiers(services)
        let retained = try await erased.retained(of: customers).map(\.id)
        let rows = try await transaction.query(
            "SELECT id, unnest(identifiers) FROM customer_index WHERE id = ANY(\(customers)) AND id <> ALL(\(retained))"
        )
        var copies: [String: [String]] = [:]
        for row in rows { copies[try row.get("id"), default: []].append(try row.get("unnest")) }
        for (id, identifiers) in copies {
            if let time = times[id] { try await erased.erase(identifiers, of: id, at: time, in: transaction) }
        }
        try await erasedCustomers.add(customers, retained: retained, in: transaction)
        // A lagging index finds a customer gone before the event that has the time. The copy waits for that event.
        try await remove(customers.filter { copies[$0] == nil || times[$0] != nil }, in: transaction)
    }

    private static func erasureTimes(in events: [TandemEvent]) -> [String: Date] {
        let erasures = events.filter { $0.typeValue == .customerErased }
        return Dictionary(
            erasures.map { (String($0.subject.trimmingPrefix("customer/")), $0.time) }, uniquingKeysWith: min)
    }

    /// Reads the customer and the changes to any merged record. If that fails, ``hasFinished(_:)`` notices what is
    /// missed.
    func willErase(customer: String) async {
        guard (try? await ErasedIdentifiers(services).areRetained) == false else { return }
        _ = try? await withTimeLimit(Self.lastReadLimit) {
            try await services.database.transaction { transaction in
                try await transaction.query("SET LOCAL lock_timeout = '8s'")
                try await transaction.lock(Self.lock)
                let time = services.now
                try await store(cluster.customerRecords([customer]), readAt: time, in: transaction)
            }
        }
        _ = try? await catchUp()
    }

    /// Applies the customers' last events, which show whether the index's copy was current.
    func hasFinished(_ erasure: AwaitedErasure) async throws -> Bool {
        let records = try await erasedCustomers.erasedByCopy(among: erasure.customers).map { "customer/\($0)" }
        let events = records.isEmpty ? [] : try await unappliedEvents(of: records, services)
        if let events, !events.isEmpty { try await services.database.transaction { try await apply(events, in: $0) } }
        guard try await !erasedCustomers.reportMissed(in: erasure), events != nil else { return false }
        return try await MentionSearch(services: services).hasFinished(erasure)
    }

    private func remove(_ customers: [String], in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM customer_index WHERE id = ANY(\(customers))")
        try await transaction.query("DELETE FROM customer_index_divisions WHERE id = ANY(\(customers))")
    }

    func export(customers: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "searchIndex": """
            SELECT json_build_object('customer', id, 'text', trim(text)) AS item FROM customer_index
            WHERE id = ANY(\(customers)) ORDER BY id LIMIT \(limit)
            """
        ]
    }

    // The index stores nothing by conversation.
    func conversations(after cursor: String, limit: Int) -> SQL { "SELECT '' AS conversation WHERE false" }
    func erase(_ conversations: [String], in transaction: Transaction) {}
    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> { [:] }
}
