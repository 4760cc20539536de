import Alerts
import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Adds and removes exports. Every change to an export's parts first locks its row.
struct ExportStore: Sendable {
    static let lifetime: TimeInterval = 14 * 86_400
    static let page = "/reports/exports"
    private static let expiryKind = "reportExports.expire"

    let services: Services

    static func alertKey(_ id: String) -> String { "report-exports/\(id)" }

    /// Queues an export and records it in the audit.
    @discardableResult
    func add(
        _ request: NewReportExport, id: String, schedule: String? = nil, as user: Principal, in transaction: Transaction
    ) async throws -> ReportExport {
        let (now, document) = (services.now, try request.json())
        // This copy leaves out the caller's bearer token.
        let rights = Principal(
            id: user.id, name: user.name, clusterRoles: user.clusterRoles, divisions: user.divisions,
            permissions: user.permissions)
        let rows = try await transaction.query(
            """
            INSERT INTO report_exports (id, owner, rights, request, schedule, created_at)
            VALUES (\(id), \(user.id), \(String(decoding: try TandemJSON.encode(rights), as: UTF8.self)),
                \(document.encodedText), \(schedule), \(now))
            RETURNING *
            """)
        try await services.jobs.schedule(ExportRun.kind, key: id, at: now, in: transaction)
        try await services.jobs.schedule(Self.expiryKind, key: id, at: now + Self.lifetime, in: transaction)
        try await AuditLog.record(
            kind: "report-exports", id: id, before: nil, after: document, by: user, at: now, in: transaction)
        return try ReportExport(rows[0])
    }

    /// Gives the matching exports a state without a file, which also stops their runs. Returns whether any matched.
    @discardableResult
    func end(
        where condition: SQL, as state: ReportExport.State, error: String? = nil, in transaction: Transaction
    ) async throws -> Bool {
        let rows = try await transaction.query(
            """
            UPDATE report_exports SET state = \(state.rawValue), error = \(error), run = NULL, size = NULL,
                file_name = NULL
            WHERE \(sql: condition) RETURNING id
            """)
        for row in rows { try await discardFile(row.get("id"), in: transaction) }
        return !rows.isEmpty
    }

    func delete(_ id: String) async throws {
        try await services.database.transaction { transaction in
            try await transaction.query("DELETE FROM report_exports WHERE id = \(id)")
            try await discardFile(id, in: transaction)
            try await services.jobs.delete(Self.expiryKind, keys: [id], in: transaction)
        }
    }

    /// Hides a user's exports at once, and deletes them after the commit.
    func expireAll(of owner: String, in transaction: Transaction) async throws {
        let rows = try await transaction.query(
            "UPDATE report_exports SET owner = '' WHERE owner = \(owner) RETURNING id")
        for row in rows {
            let id: String = try row.get("id")
            try await services.jobs.schedule(Self.expiryKind, key: id, at: services.now, in: transaction)
        }
    }

    /// The contents go before the commit, so that a repetition after a failure still finds their rows.
    func discardFile(_ id: String, in transaction: Transaction) async throws {
        try await transaction.query("DELETE FROM report_export_conversations WHERE export = \(id)")
        try await AlertInbox(services).resolve(Self.alertKey(id), in: transaction)
        for part in try await transaction.query("DELETE FROM report_export_parts WHERE export = \(id) RETURNING id") {
            try await services.files.delete(part.get("id"))
        }
    }

    var expiryJob: JobKind {
        JobKind(Self.expiryKind, .atLeastOnce(attempts: 100)) { job in
            try await delete(job.key)
            return .done
        }
    }
}
