import AppCore
import Channels
import Database
import Foundation

/// The entries of one do-not-contact list. An entry's id is the digest of its address.
struct DoNotContactStore {
    let list: String
    let database: any SQLExecutor

    func entries(
        matching search: ContactSearch?, after cursor: String, limit: Int, _ services: Services
    ) async throws -> ItemList<DoNotContactEntry> {
        let matches: SQL =
            switch search {
            case nil: "true"
            case .address(let address): "id = \(address.digest)"
            case .text(let text): "address ILIKE \(SQL.containing(text))"
            }
        let rows = try await database.query(
            """
            SELECT * FROM do_not_contact WHERE list = \(list) AND id > \(cursor) AND \(sql: matches)
            ORDER BY id LIMIT \(limit + 1)
            """
        )
        return try ItemList(rows: rows, limit: limit, services)
    }

    /// Adds addresses. An entry that exists keeps the later of the two expiries.
    func add(_ entries: [(address: String, expiry: Date?)], source: String, now: Date) async throws {
        try await database.query(
            """
            INSERT INTO do_not_contact AS old
            SELECT id, \(list), address, nullif(max(expiry::timestamptz), 'infinity'), \(source), \(now)
            FROM unnest(\(entries.map(\.address.digest))::text[], \(entries.map(\.address))::text[],
                \(entries.map { $0.expiry?.sqlText ?? "infinity" })::text[]) AS entry (id, address, expiry)
            GROUP BY id, address
            ON CONFLICT (id, list) DO UPDATE
            SET expires_at = excluded.expires_at, source = excluded.source, time = excluded.time
            WHERE old.expires_at < coalesce(excluded.expires_at, 'infinity')
            """)
    }

    /// Returns whether the entry existed.
    func delete(_ id: String) async throws -> Bool {
        try await !database.query("DELETE FROM do_not_contact WHERE list = \(list) AND id = \(id) RETURNING 1").isEmpty
    }

    static func deleteAll(of list: String, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM do_not_contact WHERE list = \(list)", timeout: ContactStore.bulkTime)
    }
}
