import Database
import FileStorage

/// The tables and files that a backup of the applications covers.
struct BackupScope: Sendable {
    /// The state of backups and restores and their repair, ``ErasureDigests``, and the file store. These tables are
    /// never backed up as rows or replaced.
    static let ownMigrations = Migrations(
        feature: "backups",
        [
            """
            CREATE TABLE backups (id text PRIMARY KEY, snapshot text NOT NULL, used_at timestamptz NOT NULL);
            CREATE TABLE restores (
                id text PRIMARY KEY,
                versions json NOT NULL,
                state text NOT NULL DEFAULT 'loading' CHECK (state IN ('loading', 'running', 'done', 'failed')),
                error text
            );
            CREATE TABLE restore_batches (
                restore text NOT NULL REFERENCES restores ON DELETE CASCADE,
                number integer NOT NULL,
                table_name text NOT NULL,
                content text NOT NULL,
                PRIMARY KEY (restore, number)
            );
            """,
            "ALTER TABLE restores ADD COLUMN fingerprint text; " + ErasureDigests.schema + InputsInFlight.schema,
            "ALTER TABLE restores ADD taken_at timestamptz, ADD cluster_survived boolean NOT NULL DEFAULT false;",
            [DatabaseStore.schema, BackupRuns.schema, DatabaseRollbacks.schema, ReplacedFiles.schema].joined(),
            """
            ALTER TABLE restores ADD erasures_known_at timestamptz;
            ALTER TABLE database_rollbacks ADD erasures_known_at timestamptz;
            """,
            "ALTER TABLE database_rollbacks ADD awaits_revocations boolean",
        ])
    private static let ownTables = [
        "migrations", "backups", "restores", "restore_batches", "erasure_digests", "file_chunks", "backup_runs",
        "database_heartbeats", "database_rollbacks", "rollback_findings", "replaced_files", "routed_inputs",
    ]
    /// Tables that have rows even in an installation that was never used.
    private static let housekeepingTables = ["feed_positions", "feed_deferred", "jobs", "revocations"]

    let migrations: [Migrations]
    /// The tables whose rows are backed up. An operator's own tables in the same schema are not among them.
    private let savedTables: Set<String>
    private let automaticTables: [String]
    let fileTables: [String]

    init(_ features: [any Feature.Type], _ migrations: [Migrations]) {
        self.migrations = migrations
        let transient = [RequestLog.table] + features.flatMap { $0.transientTables + $0.progressTables }
        savedTables = Set(DataKind.all(of: features).flatMap(\.tables).map(\.name))
            .subtracting(Self.ownTables + transient)
        automaticTables = Self.housekeepingTables + features.flatMap { $0.automaticTables }
        fileTables = features.flatMap { $0.fileTables }
    }

    func tables(in transaction: Transaction) async throws -> [String] {
        try await transaction.tables().filter(savedTables.contains)
    }

    /// Returns the tables whose data a restore would replace.
    func tablesInUse(in transaction: Transaction) async throws -> [String] {
        var used: [String] = []
        for table in try await tables(in: transaction) where !automaticTables.contains(table) {
            if try await !transaction.query("SELECT FROM \(identifier: table) LIMIT 1").isEmpty { used.append(table) }
        }
        return used
    }

    /// Returns the next keys of stored files, in the database's order.
    func fileKeys(after cursor: String, limit: Int, in transaction: Transaction) async throws -> [String] {
        var keys: [String] = []
        for table in fileTables {
            keys = try await transaction.query(
                """
                (SELECT id FROM \(identifier: table) WHERE id > \(cursor) ORDER BY id LIMIT \(limit))
                UNION SELECT unnest(\(keys)::text[]) ORDER BY id LIMIT \(limit)
                """
            ).map { try $0.get("id") }
        }
        return keys
    }

    /// Whether the main store should have the file: a row refers to it, and has no `is_archived` set.
    func expectsFile(_ key: String, in database: Database) async throws -> Bool {
        let rows: [SQL] = fileTables.map {
            "SELECT FROM \(identifier: $0) file WHERE id = \(key) AND NOT to_jsonb(file.*) @> '{\"is_archived\": true}'"
        }
        return try await !database.query(rows.joined(" UNION ALL ")).isEmpty
    }

    /// A restored row is outside input, and the file store trusts its keys.
    static func isFileKey(_ key: String) -> Bool {
        (1...200).contains(key.utf8.count) && key.allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" }
    }

    /// Whether a row refers to the file. Inside a transaction, that row then cannot be erased until the end.
    func hasFile(_ key: String, in database: some SQLExecutor) async throws -> Bool {
        guard Self.isFileKey(key) else { return false }
        for table in fileTables
        where try await !database.query("SELECT FROM \(identifier: table) WHERE id = \(key) FOR KEY SHARE").isEmpty {
            return true
        }
        return false
    }
}
