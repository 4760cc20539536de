import Database
import Foundation

/// The table of the newest state of every ``Revocable`` decision.
///
/// It goes back in time with the other tables. So a copy's entry with a higher number is exactly a lost decision.
/// Copies are batches, encrypted under the same key as the ``ErasureDigests``, which a backup has and a key file lacks.
package struct Revocations: Sendable {
    /// Entries in the order of their query.
    struct Batch {
        let sealed: String
        let rows: [Row]
    }

    static let schema = """
        CREATE TABLE revocations (
            kind text, key text, state jsonb, number bigint NOT NULL, is_sent boolean NOT NULL DEFAULT false,
            is_lost boolean NOT NULL DEFAULT false, address text, PRIMARY KEY (kind, key));
        CREATE INDEX ON revocations (number) WHERE NOT is_sent;
        CREATE INDEX ON revocations (kind) WHERE is_lost;
        CREATE INDEX ON revocations (number) WHERE kind IN ('session', 'token');
        INSERT INTO jobs (kind, key, run_at) VALUES ('revocations.backfill', '', now());
        """
    /// Sessions and access tokens have expired by then.
    static let expiry = ExpiryRule("revocations", fixedDays: 31, heldBy: []) {
        "kind IN ('session', 'token') AND number < \(number(at: $0))"
    }
    static let bulkTime = Duration.seconds(3_600)
    private static let batchRows = 500
    /// Only a single entry can exceed it.
    private static let batchBytes = 64 << 10
    private static let backfillPeriod: TimeInterval = 90 * 86_400
    private static let owner = "revocations"

    let services: Services

    package init(_ services: Services) { self.services = services }

    private var kinds: [Revocable] {
        [.newDocument, .document, .organization()]
            + services.providers(of: (any RevocationSource.Type).self).flatMap { $0.revocables }
    }

    static func number(at time: Date) -> Int { Int(time.timeIntervalSince1970 * 1_000) }

    /// Notes the decisions from before this table existed, under the numbers of their own times.
    var backfill: JobKind {
        JobKind("revocations.backfill", .atLeastOnce(attempts: .max), ownSlots: 1, timeLimit: 3_600) { _ in
            for kind in kinds {
                guard let history = kind.history else { continue }
                let statement: SQL = """
                    INSERT INTO revocations (kind, key, state, number)
                    SELECT \(kind.name)::text, noted.key, (\(sql: kind.state))::jsonb,
                        extract(epoch FROM noted.time) * 1000
                    FROM (SELECT key, max(time) AS time FROM (\(sql: history)) AS history
                        WHERE time > \(services.now - Self.backfillPeriod) GROUP BY key) AS noted
                    ON CONFLICT DO NOTHING
                    """
                _ = try await services.database.transaction { try await $0.query(statement, timeout: Self.bulkTime) }
            }
            return .done
        }
    }

    // MARK: Copies

    /// Returns the next batch for the key file, and the cursor after it; nil at the end.
    func page(after cursor: String, in database: any SQLExecutor) async throws -> (sealed: String, cursor: String)? {
        let kind = String(cursor.prefix { $0 != " " })
        let key = String(cursor.dropFirst(kind.count + 1))
        let addresses: [SQL] = kinds.map { "WHEN \($0.name) THEN (\(sql: $0.address))::text" }
        let batch = try await batch(
            "(kind, key) > (\(kind), \(key)) ORDER BY kind, key",
            address: "CASE noted.kind \(sql: addresses.joined(" ")) END", in: database)
        guard let last = batch.rows.last else { return nil }
        return (batch.sealed, "\(try last.get("kind", as: String.self)) \(try last.get("key", as: String.self))")
    }

    /// Returns the newest entries that the cluster lacks, so that an import does not delay a later decision.
    func unsent(since time: Date) async throws -> Batch {
        try await batch(
            "NOT is_sent AND number >= \(Self.number(at: time)) ORDER BY number DESC", address: "NULL",
            in: services.database)
    }

    /// Leaves out the rows that a transaction is changing again.
    func markSent(_ batch: Batch) async throws -> Int {
        func column(_ name: String) throws -> [String] { try batch.rows.map { try $0.get(name) } }
        return try await services.database.query(
            """
            UPDATE revocations SET is_sent = true WHERE (kind, key) IN (
                SELECT kind, key FROM revocations
                JOIN unnest(\(column("kind"))::text[], \(column("key"))::text[], \(column("number"))::bigint[])
                    AS sent (kind, key, number) USING (kind, key, number) FOR UPDATE OF revocations SKIP LOCKED)
            RETURNING 1
            """
        ).count
    }

    private func batch(_ selection: SQL, address: SQL, in database: any SQLExecutor) async throws -> Batch {
        let rows = try await database.query(
            """
            SELECT kind, key, number, json_build_array(kind, key, number, state, \(sql: address))::text AS entry
            FROM revocations AS noted WHERE \(sql: selection) LIMIT \(Self.batchRows)
            """)
        var entries: [String] = []
        var bytes = 0
        for row in rows {
            let entry: String = try row.get("entry")
            bytes += entry.utf8.count
            if bytes > Self.batchBytes, !entries.isEmpty { break }
            entries.append(entry)
        }
        let text = "[\(entries.joined(separator: ","))]"
        return Batch(
            sealed: Self.box(services.signer.fingerprint).seal(text, for: Self.owner),
            rows: Array(rows.prefix(entries.count)))
    }

    // MARK: Lost decisions

    /// Adds the entries of a copy that are newer than the table's, and marks them as lost.
    /// - Parameter fingerprint: that of a backup from an installation with another secret.
    /// - Returns: false if the batch cannot be decrypted.
    @discardableResult
    func merge(
        _ sealed: String, isFromCluster: Bool, fingerprint: String? = nil, in database: any SQLExecutor
    ) async throws -> Bool {
        let keys = [services.signer.fingerprint, fingerprint].compactMap(\.self)
        guard let entries = keys.lazy.compactMap({ Self.box($0).open(sealed, for: Self.owner) }).first else {
            return false
        }
        try await database.query(
            """
            INSERT INTO revocations AS old (kind, key, number, state, address, is_sent, is_lost)
            SELECT entry->>0, entry->>1, (entry->>2)::bigint, nullif(entry->3, 'null'), entry->>4,
                \(isFromCluster)::boolean, true
            FROM jsonb_array_elements(\(entries)::text::jsonb) AS entry ORDER BY 1, 2
            ON CONFLICT (kind, key) DO UPDATE SET number = excluded.number, state = excluded.state, is_lost = true,
                is_sent = excluded.is_sent, address = coalesce(excluded.address, old.address)
            WHERE old.number < excluded.number OR (old.is_lost AND old.number = excluded.number)
            """)
        return true
    }

    /// Applies the entries that are marked as lost.
    func reapplyLost(in transaction: Transaction) async throws -> [RepairFinding] {
        guard try await !transaction.query("SELECT FROM revocations WHERE is_lost LIMIT 1").isEmpty else { return [] }
        var findings: [RepairFinding] = []
        for kind in kinds {
            let lost: SQL = "SELECT key, state, address FROM revocations WHERE is_lost AND kind = \(kind.name)"
            findings += try await kind.reapply(lost, services, transaction)
        }
        try await transaction.query(
            "UPDATE revocations SET is_lost = false, address = NULL WHERE is_lost", timeout: Self.bulkTime)
        return findings
    }

    private static func box(_ fingerprint: String) -> SecretBox {
        SecretBox(signer: Signer(key: Array(fingerprint.utf8)))
    }
}
