/// The schema of one feature: SQL scripts that are numbered from 1 by their position. Only append to the list.
package struct Migrations: Sendable {
    private struct TablesBusy: Error {
        let reason: String
    }

    private struct Pending {
        let migrations: Migrations
        var scripts: [MigrationScript]
    }

    private static let attemptLimit = 10
    /// The SQLSTATE codes of a lock timeout and a deadlock.
    private static let conflictCodes = ["55P03", "40P01"]
    /// A table of more bytes gets its index from ``BackgroundIndexes``, if the script allows that.
    private static let smallTable = 4 << 20

    package let feature: String
    package let scripts: [String]

    package init(feature: String, _ scripts: [String]) {
        self.feature = feature
        self.scripts = scripts
    }

    /// Applies all missing scripts in one transaction, under a lock that all instances share.
    ///
    /// Other instances keep working: the transaction gives way to theirs, and starts again.
    /// - Throws: ``DatabaseError/unexpected(_:)`` if a newer release has migrated the database or the server is
    ///   unsuitable, and ``DatabaseError/unavailable(_:)`` if the tables stay busy. Nothing changes then.
    package static func apply(_ features: [Migrations], to database: Database) async throws {
        try await database.checkRequirements()
        var pause = RetryPause(first: .milliseconds(500), longest: .seconds(8))
        for attempt in 1...attemptLimit {
            do {
                try await database.transaction { try await applyBesideTraffic(features, in: $0) }
                break
            } catch let busy as TablesBusy {
                guard attempt < attemptLimit else {
                    throw DatabaseError.unavailable("the migrations wait for a backup or transaction: \(busy.reason)")
                }
                try await Task.sleep(for: pause.next())
            }
        }
        let indexes = features.flatMap(\.scripts).filter(MigrationScript.isBackgroundIndex)
        database.indexes.request(indexes.map(MigrationScript.init))
    }

    /// Migrates tables that are not in use. Also lifts the time limit of statements for the rest of the transaction.
    package static func apply(_ features: [Migrations], in transaction: Transaction) async throws {
        try await run(missing(of: features, in: transaction), in: transaction)
    }

    private static func applyBesideTraffic(_ features: [Migrations], in transaction: Transaction) async throws {
        var pending = try await missing(of: features, in: transaction)
        let indexed: [String] = pending.flatMap(\.scripts).compactMap(\.backgroundIndex?.table)
        let large: [String?] = try await transaction.query(
            "SELECT name FROM unnest(\(indexed)::text[]) name WHERE pg_relation_size(to_regclass(name)) > \(smallTable)"
        ).map { try $0.optional("name") }
        for index in pending.indices { pending[index].scripts.removeAll { large.contains($0.backgroundIndex?.table) } }
        do {
            var tables = pending.flatMap(\.scripts).flatMap(\.lockedTables)
            if !pending.isEmpty { tables += try await tablesWithoutIdentity(in: transaction) }
            try await lock(tables, in: transaction)
            try await transaction.run("SET LOCAL statement_timeout = 0; SET LOCAL lock_timeout = '100ms'")
            try await run(pending, in: transaction)
        } catch DatabaseError.refused(let code, let message) where conflictCodes.contains(code) {
            throw TablesBusy(reason: message)
        }
    }

    /// Takes all locks within half a second. PostgreSQL looks for a deadlock after a wait of one second, so it never
    /// aborts a request that waits behind them.
    private static func lock(_ tables: [String], in transaction: Transaction) async throws {
        let existing = try await transaction.tables().filter(Set(tables).contains).joined(separator: ", ")
        guard !existing.isEmpty else { return }
        do {
            // The first mode delays no request, and waits long enough for autovacuum to give way.
            try await transaction.run(
                """
                SET LOCAL lock_timeout = '5s'; LOCK \(existing) IN SHARE UPDATE EXCLUSIVE MODE;
                SET LOCAL statement_timeout = '500ms'; LOCK \(existing) IN ACCESS EXCLUSIVE MODE
                """)
        } catch DatabaseError.unavailable {
            throw TablesBusy(reason: "one of the tables \(existing) is in use")
        }
    }

    private static func run(_ pending: [Pending], in transaction: Transaction) async throws {
        for step in pending {
            for script in step.scripts {
                if let name = script.extensionName { try await createExtension(name, in: transaction) }
                try await transaction.run(script.textInTransaction)
            }
            try await transaction.query(
                """
                INSERT INTO migrations VALUES (\(step.migrations.feature), \(step.migrations.scripts.count))
                ON CONFLICT (feature) DO UPDATE SET version = excluded.version
                """)
        }
        if !pending.isEmpty { try await setReplicaIdentities(in: transaction) }
    }

    /// Once an operator publishes a table for logical replication, PostgreSQL refuses to update or delete its rows
    /// unless it has a primary key or this setting.
    private static func setReplicaIdentities(in transaction: Transaction) async throws {
        for table in try await tablesWithoutIdentity(in: transaction) {
            try await transaction.query("ALTER TABLE \(identifier: table) REPLICA IDENTITY FULL")
        }
    }

    private static func tablesWithoutIdentity(in transaction: Transaction) async throws -> [String] {
        try await transaction.query(
            """
            SELECT relname AS name FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
            WHERE nspname = current_schema() AND relkind = 'r' AND relpersistence = 'p' AND relreplident = 'd'
                AND pg_has_role(relowner, 'USAGE')
                AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = pg_class.oid AND indisprimary)
            """
        ).map { try $0.get("name") }
    }

    private static func createExtension(_ name: String, in transaction: Transaction) async throws {
        do {
            try await transaction.query("CREATE EXTENSION IF NOT EXISTS \(identifier: name)")
        } catch DatabaseError.refused(let code, let message) where !conflictCodes.contains(code) {
            throw DatabaseError.unexpected(
                "PostgreSQL refused the extension \(name): \(message). Nothing changed. Allow it (on Azure, in "
                    + "azure.extensions), or have an administrator run CREATE EXTENSION \(name) in this database.")
        }
    }

    /// Waits for the migrations of other instances.
    private static func missing(of features: [Migrations], in transaction: Transaction) async throws -> [Pending] {
        try await transaction.limitStatements(to: .zero)
        try await transaction.run(
            """
            SELECT pg_advisory_xact_lock(hashtextextended('migrations', 0));
            CREATE TABLE IF NOT EXISTS migrations (feature text PRIMARY KEY, version integer NOT NULL)
            """)
        let versions = try await versions(in: transaction)
        if let reason = unknownVersion(among: versions, features) {
            throw DatabaseError.unexpected(
                "The database belongs to a newer release: \(reason). Nothing changed. Run the newer release.")
        }
        return features.compactMap { feature in
            let scripts = feature.scripts.dropFirst(versions[feature.feature, default: 0]).map(MigrationScript.init)
            return scripts.isEmpty ? nil : Pending(migrations: feature, scripts: scripts)
        }
    }

    /// Returns the number of applied scripts of each feature.
    package static func versions(in transaction: Transaction) async throws -> [String: Int] {
        let rows = try await transaction.query("SELECT feature, version FROM migrations")
        return Dictionary(uniqueKeysWithValues: try rows.map { (try $0.get("feature"), try $0.get("version")) })
    }

    /// Describes a version that is newer than this program, if there is one.
    package static func unknownVersion(among versions: [String: Int], _ features: [Migrations]) -> String? {
        for (name, version) in versions.sorted(by: <) {
            let known = features.first { $0.feature == name }?.scripts.count ?? 0
            if version > known { return "\(name) is at version \(version), and this program knows \(known)" }
        }
        return nil
    }
}
