import AppCore
import Database
import Foundation
import TandemSDK

/// Measures the stored data, and counts what a period would delete.
struct DataInventory: Sendable {
    private typealias Size = (rows: Int, bytes: Int)

    /// Larger tables have PostgreSQL's estimate of their rows.
    private static let countedBytes = 1 << 20
    /// The most rows of one table that a preview counts.
    private static let previewLimit = 200_000

    let services: Services

    /// Lists the applications' data even if the cluster does not respond.
    func overview() async throws -> RetentionOverview {
        async let clusterReading = try? ClusterPeriods(services)
        async let held = try? services.retentionClient.heldCustomers().count
        let periods = try await RetentionPeriods(in: services.database)
        let sizes = try await tableSizes()
        let cluster = await clusterReading
        var items: [RetainedData] = []
        for kind in services.storedData {
            let tables = kind.tables.map { table in
                let size = sizes[table.name] ?? (0, 0)
                return RetainedTable(name: table.name, rows: size.rows, bytes: size.bytes, bound: table.bound)
            }
            var item = RetainedData(
                id: kind.id, title: kind.title, description: kind.description,
                days: periods.days(of: kind) ?? cluster?.days(of: kind.id), minimumDays: kind.period?.minimum,
                suggestedDays: kind.period?.standard,
                deletedBefore: try await RetentionPeriods.horizon(of: tables.map(\.name), in: services.database),
                databaseBytes: tables.reduce(0) { $0 + $1.bytes }, fileBytes: try await fileBytes(of: kind),
                clusterBytes: cluster?.bytes(of: kind.id) ?? 0, tables: tables)
            if cluster != nil, ClusterPeriods.adjustable.contains(kind.id) {
                item.minimumDays = 1
                item.suggestedDays = ClusterPeriods.standardDays
            }
            items.append(item)
        }
        return RetentionOverview(
            items: items.sorted { $0.title < $1.title }, heldCustomers: await held, includesCluster: cluster != nil)
    }

    func preview(_ kind: DataKind, days: Int) async throws -> RetentionPreview {
        var preview = RetentionPreview(before: services.now - TimeInterval(days) * 86_400)
        guard kind.period != nil else {
            preview.records = try await ClusterPeriods.dueCount(of: kind.id, days: days, services)
            return preview
        }
        let holds = try await LegalHolds(services)
        for rule in kind.rules where rule.fixedDays == nil {
            let row = try await measure(
                """
                SELECT count(*), count(*) FILTER (WHERE is_held) AS held FROM (
                    SELECT \(sql: holds.cover(rule.links)) AS is_held FROM \(identifier: rule.table)
                    WHERE \(sql: rule.isDue(preview.before)) LIMIT \(Self.previewLimit)) AS due
                """)
            let count: Int = try row.get("count")
            let held: Int = try row.get("held")
            preview.records = (preview.records ?? 0) + count - held
            preview.heldRecords = (preview.heldRecords ?? 0) + held
            if count == Self.previewLimit { preview.isCapped = true }
        }
        return preview
    }

    private func tableSizes() async throws -> [String: Size] {
        let tables = try await services.database.query(
            """
            SELECT relname, pg_total_relation_size(oid) AS bytes, pg_relation_size(oid) AS heap,
                reltuples::bigint AS estimate
            FROM pg_class WHERE relkind = 'r' AND relnamespace = quote_ident(current_schema())::regnamespace
                AND relname = ANY(\(services.tables))
            """)
        var sizes: [String: Size] = [:]
        for table in tables {
            let name: String = try table.get("relname")
            let heap: Int = try table.get("heap")
            var rows: Int = heap == 0 ? 0 : try table.get("estimate")
            if heap > 0, heap <= Self.countedBytes || rows <= 0 {
                rows = try await services.database.query("SELECT count(*) FROM \(identifier: name)")[0].get("count")
            }
            sizes[name] = (rows, try table.get("bytes"))
        }
        return sizes
    }

    private func fileBytes(of kind: DataKind) async throws -> Int {
        guard !kind.files.isEmpty else { return 0 }
        return try await measure(
            "SELECT coalesce(sum(bytes), 0) AS bytes FROM (\(sql: kind.files.joined(" UNION ALL "))) AS file"
        ).get("bytes")
    }

    private func measure(_ query: SQL) async throws -> Row {
        try await services.database.transaction { try await $0.query(query, timeout: RetentionSweep.queryTime)[0] }
    }
}
