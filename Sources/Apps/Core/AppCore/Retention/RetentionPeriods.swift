import Database
import Foundation

/// The periods in force: those that are stored as documents, and otherwise the defaults.
package struct RetentionPeriods: Sendable {
    /// The path of the configuration kind that holds the periods.
    package static let path = "retention-periods"
    /// It runs before the migrations of `accounts`, which are recorded only in an upgrade or an older backup.
    package static let schema = """
        CREATE TABLE retention_defaults (installed_at timestamptz PRIMARY KEY);
        INSERT INTO retention_defaults SELECT now() WHERE NOT EXISTS (SELECT FROM migrations WHERE feature = 'accounts');
        CREATE TABLE retention_horizons (table_name text PRIMARY KEY, time timestamptz NOT NULL);
        """
    /// Stores "for ever" for the data that a release without periods never deleted, unless it has a period by now.
    package static let keptData = """
        INSERT INTO configuration (kind, id, version, document, search_text)
        SELECT 'retention-periods', id, 0, '{}', id FROM unnest(ARRAY[
            'automation-statistics', 'call-statistics', 'campaign-attempts', 'configuration-audit', 'consent-history',
            'crm-entries', 'do-not-contact-checks', 'document-trash', 'document-versions', 'failed-jobs',
            'former-workspaces', 'number-orders', 'performance', 'recording-audit', 'report-details', 'report-totals',
            'schedules', 'search-audit', 'team-chat']) AS id
        WHERE NOT EXISTS (SELECT FROM retention_defaults) ON CONFLICT DO NOTHING
        """

    /// Nil if the data comes from a release without retention periods.
    package let installedAt: Date?
    private var chosen: [String: Int?] = [:]

    package init(in database: some SQLExecutor) async throws {
        installedAt = try await database.query("SELECT min(installed_at) FROM retention_defaults")[0].optional("min")
        let rows = try await database.query(
            "SELECT id, document->>'days' AS days FROM configuration WHERE kind = \(Self.path)")
        for row in rows { chosen.updateValue(try row.optional("days", as: Int.self), forKey: try row.get("id")) }
    }

    /// Returns nil if the kind's data is not deleted by age.
    package func days(of kind: DataKind) -> Int? { chosen[kind.id] ?? kind.period?.standard }

    /// Returns an expression for the time before which a table lacks rows. It is `-infinity` if none were deleted.
    package static func horizon(of table: String) -> SQL {
        "coalesce((SELECT time FROM retention_horizons WHERE table_name = \(table)), '-infinity')"
    }

    /// Returns the latest time before which one of the tables lacks rows.
    package static func horizon(of tables: [String], in database: some SQLExecutor) async throws -> Date? {
        try await database.query("SELECT max(time) FROM retention_horizons WHERE table_name = ANY(\(tables))")[0]
            .optional("max")
    }

    package static func advanceHorizon(of tables: [String], to time: Date, in transaction: Transaction) async throws {
        try await transaction.query(
            """
            INSERT INTO retention_horizons AS old SELECT unnest(\(tables)::text[]), \(time)
            ON CONFLICT (table_name) DO UPDATE SET time = greatest(old.time, excluded.time)
            """)
    }
}
