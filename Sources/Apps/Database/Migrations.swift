/// The schema of one feature: SQL scripts that are numbered from 1 by their position. Only append to the list.
package struct Migrations: Sendable {
    /// The time limit of one script, and of the wait for another instance that is migrating.
    private static let timeout = Duration.seconds(3_600)

    let feature: String
    let scripts: [String]

    package init(feature: String, _ scripts: [String]) {
        self.feature = feature
        self.scripts = scripts
    }

    /// Applies all missing scripts in one transaction, under a lock that all instances share.
    /// - Throws: ``DatabaseError/unexpected(_:)`` if a newer release has migrated the database; nothing changes then.
    package static func apply(_ features: [Migrations], to database: Database) async throws {
        try await database.transaction { transaction in
            @Sendable func run(_ script: String) async throws {
                try await transaction.connection.perform { try $0.execute(script, timeout: timeout) }
            }
            try await run("SET LOCAL statement_timeout = 0")
            try await run(
                """
                SELECT pg_advisory_xact_lock(hashtextextended('migrations', 0));
                CREATE TABLE IF NOT EXISTS migrations (feature text PRIMARY KEY, version integer NOT NULL)
                """)
            var versions: [String: Int] = [:]
            for row in try await transaction.query("SELECT feature, version FROM migrations") {
                let (name, version): (String, Int) = (try row.get("feature"), try row.get("version"))
                let known = features.first { $0.feature == name }?.scripts.count ?? 0
                guard version <= known else {
                    throw DatabaseError.unexpected(
                        "The database belongs to a newer release: \(name) is at version \(version), and this program "
                            + "knows \(known). Nothing changed. Run the newer release.")
                }
                versions[name] = version
            }
            for feature in features where feature.scripts.count > versions[feature.feature, default: 0] {
                for script in feature.scripts.dropFirst(versions[feature.feature, default: 0]) { try await run(script) }
                try await transaction.query(
                    """
                    INSERT INTO migrations VALUES (\(feature.feature), \(feature.scripts.count))
                    ON CONFLICT (feature) DO UPDATE SET version = excluded.version
                    """)
            }
        }
    }
}
