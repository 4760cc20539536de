import AppCore
import Database
import JSONDocuments

/// Writes one batch of contacts. Campaigns read a list by its batches, which are numbered in the order of their commits.
struct ContactStore {
    /// The limit for a statement over a whole list.
    static let bulkTime = Duration.seconds(600)

    private let list: String
    private let batch: Int
    private let transaction: Transaction

    init(list: String, in transaction: Transaction) async throws {
        self.list = list
        self.transaction = transaction
        batch = try await transaction.query("INSERT INTO contact_batches (list) VALUES (\(list)) RETURNING id")[0].get(
            "id")
    }

    /// Adds contacts, or replaces the values of those with the same keys. Returns nil for each whose key the batch already has.
    func save(_ contacts: [ContactReader.Contact], first isFirst: Bool) async throws -> [(id: Int, isNew: Bool)?] {
        var seen: Set<String> = []
        let distinct = contacts.filter { seen.insert($0.key).inserted }
        let rows = try await transaction.query(
            """
            INSERT INTO contacts AS old (list, key, batch, is_first, cells, addresses)
            SELECT \(list), key, \(batch), \(isFirst), cells::jsonb, string_to_array(addresses, ' ')
            FROM unnest(\(distinct.map(\.key))::text[], \(distinct.map { JSONValue.object($0.values.map { .init($0, .text($1)) }).encodedText })::text[],
                \(distinct.map { $0.addresses.joined(separator: " ") })::text[]) AS given (key, cells, addresses)
            ON CONFLICT (list, key) DO UPDATE
            SET batch = excluded.batch, is_first = excluded.is_first, cells = excluded.cells, addresses = excluded.addresses
            WHERE old.batch <> excluded.batch RETURNING id, key, xmax = 0 AS is_new
            """, timeout: .seconds(60))
        var saved: [String: (id: Int, isNew: Bool)] = [:]
        for row in rows { saved[try row.get("key")] = try (row.get("id"), row.get("is_new")) }
        return contacts.map { saved.removeValue(forKey: $0.key) }
    }

    /// Numbers the batch. Call it last, because it makes the list's other batches wait for the commit.
    func close() async throws {
        try await transaction.lock("contacts/\(list)")
        try await transaction.query(
            """
            UPDATE contact_batches SET position = (SELECT coalesce(max(position), 0) + 1 FROM contact_batches WHERE list = \(list))
            WHERE id = \(batch)
            """)
    }

    static func setCallable(_ isCallable: Bool, where condition: SQL, in database: some SQLExecutor) async throws {
        try await database.query(
            """
            INSERT INTO contact_results (contact, is_callable) SELECT id, \(isCallable) FROM contacts WHERE \(sql: condition)
            ON CONFLICT (contact) DO UPDATE SET is_callable = excluded.is_callable
            """)
    }

    /// Deletes contacts with their progress. Their attempts stay, for reports, daily limits and late opt-outs.
    @discardableResult
    static func delete(where condition: SQL, in transaction: Transaction) async throws -> Int {
        try await transaction.query(
            """
            WITH gone AS (DELETE FROM contacts WHERE \(sql: condition) RETURNING id) SELECT count(*) FROM gone
            """, timeout: bulkTime)[0].get("count")
    }
}
