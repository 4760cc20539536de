import Alerts
import AppCore
import Database
import Foundation
import Hummingbird
import JSONDocuments
import Reporting

/// The routes for the caller's own exports.
struct ExportRoutes: Sendable {
    /// Limits for each user. Scheduled exports do not count.
    private static let unfinishedLimit = 5
    private static let storedLimit = 200
    private static let transfers = TransferBudget(total: 32 * ExportRun.partSize, perClient: 6 * ExportRun.partSize)

    let store: ExportStore

    private var services: Services { store.services }

    var routes: [Route] {
        let (path, access) = ("/report-exports", Access.permission(.readReports))
        return [
            Route(.post, path, "Start exporting a report", access: access, statuses: [202], handler: create),
            Route(.get, path, "List your exports, newest first", access: access, query: Route.paging, handler: list),
            Route(.get, "\(path)/{id}", "Read an export's state and progress", access: access, handler: read),
            Route(.delete, "\(path)/{id}", "Delete an export and its file", access: access, handler: delete),
            Route(.post, "\(path)/{id}/cancel", "Stop an export, unless it has ended", access: access, handler: cancel),
            Route(.get, "\(path)/{id}/file", "Download an export", access: access, output: .bytes, handler: download),
        ]
    }

    private func create(_ call: Call, _ user: Principal, _ request: NewReportExport) async throws -> ReportExport {
        try await request.query.validateForExport(as: user, services)
        let (id, document) = (call.createdID(for: user), try request.json().encodedText)
        return try await services.database.transaction { transaction in
            try await transaction.lock("report exports of \(user.id)")
            let earlier = try await transaction.query(
                "SELECT *, request = \(document) AS is_same FROM report_exports WHERE id = \(id)")
            if let row = earlier.first {
                guard try row.get("is_same") else { throw Problem.keyReused }
                return try ReportExport(row)
            }
            let counts = try await transaction.query(
                """
                SELECT count(*) AS stored, count(*) FILTER (WHERE state IN ('queued', 'running')) AS unfinished
                FROM report_exports WHERE owner = \(user.id) AND schedule IS NULL
                """)[0]
            guard try counts.get("unfinished") < Self.unfinishedLimit else {
                throw Problem.conflict("You have \(Self.unfinishedLimit) exports in progress. Wait, or cancel one.")
            }
            guard try counts.get("stored") < Self.storedLimit else {
                throw Problem.conflict("You have \(Self.storedLimit) exports, which is the limit. Delete some of them.")
            }
            return try await store.add(request, id: id, as: user, in: transaction)
        }
    }

    private func list(_ call: Call, _ user: Principal) async throws -> ItemList<ReportExport> {
        let rows = try await services.database.query(
            """
            SELECT * FROM report_exports WHERE \(sql: isVisible(to: user)) AND number < \(try call.descendingCursor())
            ORDER BY number DESC LIMIT \(call.limit + 1)
            """)
        let cursor: String = try rows.prefix(call.limit).last?.get("number") ?? ""
        return ItemList(try rows.map(ReportExport.init), limit: call.limit) { _ in cursor }
    }

    private func read(_ call: Call, _ user: Principal) async throws -> ReportExport {
        try await ReportExport(row(call, user))
    }

    private func delete(_ call: Call, _ user: Principal) async throws -> NoContent {
        try await store.delete(read(call, user).id)
        return NoContent()
    }

    private func cancel(_ call: Call, _ user: Principal) async throws -> ReportExport {
        let condition: SQL = "id = \(call["id"]) AND owner = \(user.id) AND state IN ('queued', 'running')"
        _ = try await services.database.transaction { try await store.end(where: condition, as: .cancelled, in: $0) }
        return try await read(call, user)
    }

    private func download(_ call: Call, _ user: Principal) async throws -> Response {
        let row = try await row(call, user)
        let export = try ReportExport(row)
        guard let name = export.fileName, let size = export.size else {
            throw Problem.conflict("The export has no file, because its state is \(export.state).")
        }
        guard try user.seesAllReports(of: row.json("rights")) else {
            throw Problem.forbidden("The file was made with rights that you no longer have. Export the report again.")
        }
        let reservation = try Self.transfers.reserve(min(size, ExportRun.partSize), for: user.id)
        let keys: [String] = try await services.database.query(
            "SELECT id FROM report_export_parts WHERE export = \(export.id) ORDER BY start"
        ).map { try $0.get("id") }
        if call.request.method == .get { try await recordDownload(export.id, name: name, by: user) }
        let body = ResponseBody(contentLength: size) { [files = services.files] writer in
            defer { withExtendedLifetime(reservation) {} }
            var sent = 0
            for key in keys {
                guard let part = try await files.get(key) else { break }
                try await writer.write(ByteBuffer(bytes: part))
                sent += part.count
            }
            // The file was deleted meanwhile. Closing the connection shows the client that its copy is incomplete.
            guard sent == size else { throw Problem.notFound("file of the export '\(export.id)'") }
            try await writer.finish(nil)
        }
        return Response(file: name, type: export.format.contentType, body: body)
    }

    private func recordDownload(_ id: String, name: String, by user: Principal) async throws {
        try await services.database.transaction { transaction in
            try await AuditLog.record(
                kind: "report-downloads", id: id, before: nil, after: ["name": .text(name)], by: user, at: services.now,
                in: transaction)
            try await AlertInbox(services).resolve(ExportStore.alertKey(id), in: transaction)
        }
    }

    private func isVisible(to user: Principal) -> SQL {
        "owner = \(user.id) AND created_at > \(services.now - ExportStore.lifetime)"
    }

    private func row(_ call: Call, _ user: Principal) async throws -> Row {
        let rows = try await services.database.query(
            "SELECT * FROM report_exports WHERE id = \(call["id"]) AND \(sql: isVisible(to: user))")
        guard let row = rows.first else { throw Problem.notFound("export '\(call["id"])'") }
        return row
    }
}

extension Principal {
    /// Whether these rights show every row that the same user's `earlier` rights showed.
    fileprivate func seesAllReports(of earlier: Principal) -> Bool {
        guard has(.readAllReports) || !earlier.has(.readAllReports) else { return false }
        return seesAllDivisions || !earlier.seesAllDivisions && earlier.divisions.allSatisfy(divisions.contains)
    }
}
