/// The schema of one feature: SQL scripts that are numbered from 1 by their position. Only append to the list.
package struct Migrations: Sendable {
    package let feature: String
    package let scripts: [String]

    package init(feature: String, _ scripts: [String]) {
        self.feature = feature
        self.scripts = scripts
    }

    /// Applies all missing scripts in one transaction, under a lock that all instances share.
    /// - Throws: ``DatabaseError/unexpected(_:)`` if a newer release has migrated the database; nothing changes then.
    package static func apply(_ features: [Migrations], to database: Database) async throws {
        try await database.transaction { try await apply(features, in: $0) }
    }

    /// Also lifts the time limit of statements for the rest of the transaction.
    package static func apply(_ features: [Migrations], in transaction: Transaction) async throws {
        try await transaction.run("SET LOCAL statement_timeout = 0")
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
        for feature in features where feature.scripts.count > versions[feature.feature, default: 0] {
            for script in feature.scripts.dropFirst(versions[feature.feature, default: 0]) {
                try await transaction.run(script)
            }
            try await transaction.query(
                """
                INSERT INTO migrations VALUES (\(feature.feature), \(feature.scripts.count))
                ON CONFLICT (feature) DO UPDATE SET version = excluded.version
                """)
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
