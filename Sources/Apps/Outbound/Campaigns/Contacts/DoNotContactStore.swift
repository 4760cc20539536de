import AppCore
import Channels
import Database
import Foundation

/// The entries of one do-not-contact list. An entry's id is the digest of its address.
struct DoNotContactStore {
    struct NewEntry: Sendable {
        let id: String
        /// Nil for an erased address that comes from an export.
        let address: String?
        var expiry: Date?
    }

    /// Its signals name a `list`: `added` with an entry's `id` and `expiry`, `imported`, and `removed`.
    static let topic = "do-not-contact"
    /// More additions at once are signalled as an import.
    private static let signalLimit = 10

    let list: String
    let database: any SQLExecutor

    func entries(
        matching search: ContactSearch?, after cursor: String, limit: Int, _ services: Services
    ) async throws -> ItemList<DoNotContactEntry> {
        let matches: SQL =
            switch search {
            case nil: "true"
            case .addresses(let addresses): "id = ANY(\(addresses.map(\.digest)))"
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

    /// Returns a query with the columns `id`, `time` and `expires_at`.
    static func entries(of list: String) -> SQL {
        "SELECT id, time, expires_at FROM do_not_contact WHERE list = \(list)"
    }

    /// Returns the lists that block each address.
    /// - Parameter since: leaves out the entries from before this time.
    static func listings(
        of addresses: [String], since: Date? = nil, now: Date, in database: any SQLExecutor
    ) async throws -> [(address: String, list: String)] {
        var byID: [String: [String]] = [:]
        for address in addresses { for form in forms(of: address) { byID[form.digest, default: []].append(address) } }
        let rows = try await database.query(
            """
            SELECT id, list FROM do_not_contact WHERE id = ANY(\(Array(byID.keys)))
                AND (expires_at IS NULL OR expires_at > \(now)) AND time >= coalesce(\(since), time)
            """)
        return try rows.flatMap { row in
            let list: String = try row.get("list")
            return byID[try row.get("id"), default: []].map { (address: $0, list: list) }
        }
    }

    /// An Argentine mobile has a 9 after the calling code, which its ten national digits do not show.
    static func forms(of address: String) -> [String] {
        guard address.hasPrefix("+54"), !ContactReader.isEmail(address) else { return [address] }
        return [address, "+54\(address.suffix(10))", "+549\(address.suffix(10))"]
    }

    /// Throws at an entry that cannot be read.
    func exportPage(after cursor: String, limit: Int) async throws -> [DoNotContactEntry] {
        try await database.query(
            "SELECT * FROM do_not_contact WHERE list = \(list) AND id > \(cursor) ORDER BY id LIMIT \(limit)"
        ).decode(DoNotContactEntry.self)
    }

    func add(_ entries: [(address: String, expiry: Date?)], source: String, _ services: Services) async throws {
        let changed = try await save(
            entries.map { NewEntry(id: $0.address.digest, address: $0.address, expiry: $0.expiry) }, source: source,
            now: services.now, hub: services.hub)
        try await Revocable.doNotContact.note(changed.keys.map { "\(list) \($0)" }, services.hub, in: database)
    }

    /// Returns whether each entry that changed is new, by id. One that exists keeps the later of the two expiries.
    /// The caller notes them as revocations.
    func save(_ entries: [NewEntry], source: String, now: Date, hub: Hub) async throws -> [String: Bool] {
        let changed = try await changes(
            """
            INSERT INTO do_not_contact AS old
            SELECT id, \(list), address, nullif(expiry, 'infinity'), \(source), \(now) FROM \(sql: Self.table(entries))
            ON CONFLICT (id, list) DO UPDATE
            SET expires_at = excluded.expires_at, source = excluded.source, time = excluded.time
            WHERE old.expires_at < coalesce(excluded.expires_at, 'infinity') RETURNING id, xmax = 0 AS is_new
            """)
        guard changed.count <= Self.signalLimit else {
            try await hub.publish(Signal("imported", on: Self.topic, ["list": list]), onCommitOf: database)
            return changed
        }
        for (id, same) in Dictionary(grouping: entries.filter { changed[$0.id] != nil }, by: \.id) {
            let expiry = same.map { $0.expiry ?? .distantFuture }.max() ?? .distantFuture
            let details = ["list": list, "id": id, "expiry": "\(expiry.timeIntervalSince1970)"]
            try await hub.publish(Signal("added", on: Self.topic, details), onCommitOf: database)
        }
        return changed
    }

    /// Returns what `save` would.
    func predict(_ entries: [NewEntry]) async throws -> [String: Bool] {
        try await changes(
            """
            SELECT given.id, old.id IS NULL AS is_new FROM \(sql: Self.table(entries))
            LEFT JOIN LATERAL
                (SELECT * FROM do_not_contact WHERE id = given.id AND list = \(list) LIMIT 1) AS old ON true
            WHERE old.id IS NULL OR old.expires_at < expiry
            """)
    }

    private func changes(_ statement: SQL) async throws -> [String: Bool] {
        var changes: [String: Bool] = [:]
        for row in try await database.query(statement) { changes[try row.get("id")] = try row.get("is_new") as Bool }
        return changes
    }

    private static func table(_ entries: [NewEntry]) -> SQL {
        """
        (SELECT id, nullif(max(address), '') AS address, max(expiry::timestamptz) AS expiry
        FROM unnest(\(entries.map(\.id))::text[], \(entries.map { $0.address ?? "" })::text[],
            \(entries.map { $0.expiry?.sqlText ?? "infinity" })::text[]) AS entry (id, address, expiry)
        GROUP BY id) AS given
        """
    }

    /// Returns whether the entry existed.
    func delete(_ id: String, hub: Hub) async throws -> Bool {
        try await hub.publish(Signal("removed", on: Self.topic, ["list": list]), onCommitOf: database)
        return try await !Revocable.doNotContact.note(
            after: "DELETE FROM do_not_contact WHERE list = \(list) AND id = \(id) RETURNING list || ' ' || id AS key",
            hub, in: database
        ).isEmpty
    }

    static func deleteAll(of list: String, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM do_not_contact WHERE list = \(list)", timeout: ContactStore.bulkTime)
    }
}
