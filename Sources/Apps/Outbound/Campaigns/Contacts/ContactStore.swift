import AppCore
import Database
import Foundation
import JSONDocuments

/// The contacts of the lists. An instance writes one batch.
///
/// Campaigns read a list by its batches, which are numbered in the order of their commits.
struct ContactStore {
    enum Selection {
        case list(String)
        case member(Int, of: String)
        case contact(Int)
        case keys([String], of: String)
        /// The contacts of earlier batches that have an address of an uncallable one in this batch.
        case predecessors(ofBatch: Int, in: String)
        /// The contacts of all lists that have one of these addresses.
        case addresses([String], savedBy: Date)

        fileprivate var condition: SQL {
            switch self {
            case .list(let list): "list = \(list)"
            case .member(let id, let list): "list = \(list) AND id = \(id)"
            case .contact(let id): "id = \(id)"
            case .keys(let keys, let list): "list = \(list) AND key = ANY(\(keys)::text[])"
            case .predecessors(let batch, let list):
                """
                id IN (SELECT id FROM contacts, unnest(addresses) AS address WHERE list = \(list) AND batch <> \(batch)
                    AND address IN (SELECT unnest(addresses) FROM contacts JOIN contact_results ON contact = id
                        WHERE batch = \(batch) AND NOT is_callable))
                """
            case .addresses(let addresses, let time):
                "addresses && \(addresses)::text[] AND (saved_at > \(time)) IS NOT TRUE"
            }
        }
    }

    /// The limit for a statement over a whole list.
    static let bulkTime = Duration.seconds(600)

    private let list: String
    private let batch: Int
    private let transaction: Transaction

    init(list: String, in transaction: Transaction) async throws {
        self.list = list
        self.transaction = transaction
        batch = try await transaction.query(
            "INSERT INTO contact_batches (list, size, growth) VALUES (\(list), 0, 0) RETURNING id")[0].get("id")
    }

    /// Adds contacts, or replaces the values of those with the same keys.
    /// Returns nil for each whose key the batch already has.
    /// - Parameter time: when the values arrived, so that an earlier erasure leaves them. Nil for a copy.
    func save(
        _ contacts: [ContactReader.Contact], first isFirst: Bool, at time: Date?
    ) async throws -> [(id: Int, isNew: Bool)?] {
        var seen: Set<String> = []
        let distinct = contacts.filter { seen.insert($0.key).inserted }
        let rows = try await transaction.query(
            """
            INSERT INTO contacts AS old (list, key, batch, is_first, cells, addresses, saved_at)
            SELECT \(list), key, \(batch), \(isFirst), cells::jsonb, string_to_array(addresses, ' '),
                \(time)::timestamptz
            FROM unnest(\(distinct.map(\.key))::text[],
                \(distinct.map { JSONValue.object($0.values.map { .init($0, .text($1)) }).encodedText })::text[],
                \(distinct.map { $0.addresses.joined(separator: " ") })::text[]) AS given (key, cells, addresses)
            ON CONFLICT (list, key) DO UPDATE
            SET batch = excluded.batch, is_first = excluded.is_first, cells = excluded.cells,
                addresses = excluded.addresses, saved_at = excluded.saved_at
            WHERE old.batch <> excluded.batch RETURNING id, key, xmax = 0 AS is_new
            """, timeout: .seconds(60))
        var saved: [String: (id: Int, isNew: Bool)] = [:]
        for row in rows { saved[try row.get("key")] = try (row.get("id"), row.get("is_new")) }
        try await transaction.query(
            """
            UPDATE contact_batches
            SET size = size + \(saved.count), growth = growth + \(saved.values.count(where: \.isNew))
            WHERE id = \(batch)
            """)
        let withdrawn = contacts.filter { !$0.isCallable }.map(\.key)
        if !withdrawn.isEmpty { try await Self.setCallable(false, for: .keys(withdrawn, of: list), in: transaction) }
        return contacts.map { saved.removeValue(forKey: $0.key) }
    }

    /// Without a key, a row that has become withdrawn is a new contact. This stops the one that it was before.
    func stopPredecessors() async throws {
        try await Self.setCallable(false, for: .predecessors(ofBatch: batch, in: list), in: transaction)
    }

    /// A query for ``RepeatedAddresses``.
    var listWithBatch: SQL { "SELECT key, addresses, batch = \(batch) AS is_new FROM contacts WHERE list = \(list)" }

    /// Lets campaigns start quickly after a large import. Call it after the last `save`.
    func recordLeaders(of list: ContactList) async throws {
        try await BatchLeaders.record(batch: batch, of: list, in: transaction)
    }

    /// Returns those of the keys that the list has.
    static func known(_ keys: [String], of list: String, in transaction: Transaction) async throws -> Set<String> {
        // Without statistics of the list, the planner would read all of it. Only the index of keys needs no sort.
        try await transaction.query("SET LOCAL enable_sort = off")
        try await transaction.query("SET LOCAL enable_incremental_sort = off")
        let rows = try await transaction.query(
            """
            SELECT key FROM unnest(\(keys)::text[]) AS wanted, LATERAL (
                SELECT list, key FROM contacts WHERE (list, key) >= (\(list), wanted) ORDER BY list, key LIMIT 1) AS next
            WHERE list = \(list) AND key = wanted
            """)
        return Set(try rows.map { try $0.get("key") })
    }

    /// Numbers the batch. Call it last, because it makes the list's other batches wait for the commit.
    func close(_ services: Services) async throws {
        try await transaction.lock("contacts/\(list)")
        try await transaction.query(
            """
            UPDATE contact_batches
                SET position = (SELECT coalesce(max(position), 0) + 1 FROM contact_batches WHERE list = \(list))
            WHERE id = \(batch)
            """)
        try await LeaderMerge.schedule(list, services, in: transaction)
    }

    static func count(of list: String, in database: some SQLExecutor) async throws -> Int {
        try await database.query("SELECT count(*) FROM contacts WHERE list = \(list)")[0].get("count")
    }

    /// Returns the number of contacts without reading them. It misses deletions by an earlier release's instances.
    static func size(of list: String, in database: some SQLExecutor) async throws -> Int {
        let known: Int? = try await database.query(
            sum(of: list)
        ).first?.get("sum")
        if let known { return known }
        return try await count(of: list, in: database)
    }

    /// Moves the growth of all batches to one, so that `size` reads few rows.
    static func addUpSize(of list: String, in batch: Int, _ transaction: Transaction) async throws {
        try await transaction.query(
            """
            UPDATE contact_batches SET growth = CASE WHEN id <> \(batch) THEN 0
                ELSE coalesce((\(sql: sum(of: list))), (SELECT count(*) FROM contacts WHERE list = \(list))) END
            WHERE id = ANY(ARRAY(SELECT id FROM \(sql: growing(list))) || \(batch)::bigint)
            """, timeout: bulkTime)
    }

    private static func sum(of list: String) -> SQL {
        "SELECT sum(growth) FROM \(sql: growing(list)) HAVING every(growth IS NOT NULL)"
    }

    private static func growing(_ list: String) -> SQL {
        "contact_batches WHERE list = \(list) AND (growth <> 0 OR growth IS NULL)"
    }

    static func first(_ selection: Selection, in database: Database) async throws -> ListContact? {
        try await database.query(
            "SELECT \(sql: ListContact.columns) FROM contact_rows WHERE \(sql: selection.condition)"
        ).first?.decode(ListContact.self)
    }

    /// Leaves out the contacts that cannot be read.
    static func page(
        of list: String, after cursor: Int, matching search: ContactSearch?, limit: Int, _ services: Services
    ) async throws -> ItemList<ListContact> {
        let rows = try await services.database.query(pageQuery(list, cursor, search, limit + 1))
        return try ItemList(rows: rows, limit: limit, services)
    }

    /// Throws at a contact that cannot be read.
    static func exportPage(
        of list: String, after cursor: Int, limit: Int, in database: Database
    ) async throws -> [ListContact] {
        try await database.query(pageQuery(list, cursor, nil, limit)).decode(ListContact.self)
    }

    private static func pageQuery(_ list: String, _ cursor: Int, _ search: ContactSearch?, _ limit: Int) -> SQL {
        """
        SELECT \(sql: ListContact.columns) FROM contact_rows
        WHERE list = \(list) AND id > \(cursor) AND \(sql: ContactSearch.condition(search)) ORDER BY id LIMIT \(limit)
        """
    }

    static func setCallable(_ isCallable: Bool, for selection: Selection, in database: some SQLExecutor) async throws {
        try await database.query(
            """
            INSERT INTO contact_results (contact, is_callable) SELECT id, \(isCallable) FROM contacts
            WHERE \(sql: selection.condition)
            ON CONFLICT (contact) DO UPDATE SET is_callable = excluded.is_callable
            """)
    }

    /// Deletes contacts with their progress. Their attempts stay, for reports, daily limits and late opt-outs.
    @discardableResult
    static func delete(_ selection: Selection, in transaction: Transaction) async throws -> Int {
        try await transaction.query(
            """
            WITH gone AS (DELETE FROM contacts WHERE \(sql: selection.condition) RETURNING list),
            counted AS (INSERT INTO contact_batches (list, growth) SELECT list, -count(*) FROM gone GROUP BY list)
            SELECT count(*) FROM gone
            """, timeout: bulkTime)[0].get("count")
    }
}
