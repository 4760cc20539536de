import AppCore
import Database
import Foundation
import Hummingbird
import JSONDocuments
import TextFiles

/// Files whose tasks are captured in the background.
struct ImportRoutes: Sendable {
    struct CaptureImport: APIModel {
        let id: String
        let capturePoint: String
        let name: String
        let author: String
        let receivedAt: Date
        let total: Int
        /// The number of rows in each state that occurs.
        let counts: [String: Int]
    }

    private static let (rowLimit, byteLimit) = (100_000, 20 << 20)
    private static let errorColumn = "Import error"
    private static let downloadPage = 500
    /// Parsed rows take about ten times the memory of their file.
    private static let budget = TransferBudget(total: 4 * byteLimit, perClient: 3 * byteLimit)

    let intake: TaskIntake

    private var database: Database { intake.services.database }

    var routes: [Route] {
        let access = Access.permission(.captureTasks)
        return [
            Route(
                .post, "/capture-points/{id}/preview", "Show how a file would be read", access: access,
                query: TaskIntake.notationQuery, input: .bytes, handler: preview),
            Route(
                .post, "/capture-points/{id}/imports", "Capture a file's tasks in the background", access: access,
                query: TaskIntake.notationQuery + [.optional("name", .text(1...255), "The file's name.")],
                input: .bytes, statuses: [202], handler: start),
            Route(
                .get, "/capture-imports", "List imports, newest first", access: access, query: Route.paging,
                handler: list),
            Route(.get, "/capture-imports/{id}", "Read an import's progress", access: access, handler: read),
            Route(
                .post, "/capture-imports/{id}/stop", "Discard an import's pending rows", access: access, handler: stop),
            Route(
                .get, "/capture-imports/{id}/failed-rows", "Download the failed rows with their errors", access: access,
                output: .bytes, handler: download),
        ]
    }

    private func preview(_ call: Call, _ user: Principal) async throws -> CapturePreview {
        let point = try await intake.point(call, user)
        let reservation = try Self.budget.reserve(Self.byteLimit, for: user.id)
        defer { withExtendedLifetime(reservation) {} }
        let file = try await TaskFile.parse(call.bytes(limit: Self.byteLimit), for: point, rowLimit: Self.rowLimit)
        guard let classifier = try await Classifier(call["id"], point, call.services) else {
            throw Problem.conflict(CapturePoint.missingWorktype)
        }
        return try await CapturePreview(file, classifier)
    }

    private func start(_ call: Call, _ user: Principal) async throws -> CaptureImport {
        let point = try await intake.point(call, user)
        let reservation = try Self.budget.reserve(Self.byteLimit, for: user.id)
        defer { withExtendedLifetime(reservation) {} }
        let bytes = try await call.bytes(limit: Self.byteLimit)
        let file = try await TaskFile.parse(bytes, for: point, rowLimit: Self.rowLimit)
        let batch = intake.batch(call, user, content: bytes)
        try await database.transaction { transaction in
            try await intake.store(file, as: batch, at: call["id"], point, in: transaction)
            try await transaction.query(
                """
                INSERT INTO capture_imports (batch, point, division, name, author, columns, delimiter, received_at)
                VALUES (\(batch), \(call["id"]), \(point.division), \(call.query["name"] ?? "tasks"), \(user.name),
                    \(file.columns.storedJSON()), \(file.delimiter), \(call.services.now))
                ON CONFLICT DO NOTHING
                """)
        }
        return try Self.view(await one(where: "batch = \(batch)"))
    }

    private func rows(where condition: SQL) async throws -> [Row] {
        try await database.query(
            """
            SELECT *, (
                SELECT coalesce(json_object_agg(state, count), '{}')
                FROM (SELECT state, count(*) FROM captured_tasks WHERE batch = file.batch GROUP BY state) states
            ) AS counts FROM capture_imports file WHERE \(sql: condition)
            """)
    }

    private func one(where condition: SQL) async throws -> Row {
        guard let row = try await rows(where: condition).first else { throw Problem.notFound("such import") }
        return row
    }

    private func found(_ call: Call, _ user: Principal) async throws -> Row {
        try await one(where: "id = \(Int(call["id"])) AND \(sql: user.visibleRows)")
    }

    private static func view(_ row: Row) throws -> CaptureImport {
        let counts: [String: Int] = try row.json("counts")
        return try CaptureImport(
            id: row.get("id"), capturePoint: row.get("point"), name: row.get("name"), author: row.get("author"),
            receivedAt: row.get("received_at"), total: counts.values.reduce(0, +), counts: counts)
    }

    private func list(_ call: Call, _ user: Principal) async throws -> ItemList<CaptureImport> {
        let page = try await rows(
            where:
                "id < \(call.descendingCursor()) AND \(sql: user.visibleRows) ORDER BY id DESC LIMIT \(call.limit + 1)")
        return ItemList(try page.map(Self.view), limit: call.limit, cursor: \.id)
    }

    private func read(_ call: Call, _ user: Principal) async throws -> CaptureImport {
        try Self.view(await found(call, user))
    }

    /// A row with stored fields may have its item already, so it continues.
    private func stop(_ call: Call, _ user: Principal) async throws -> CaptureImport {
        let batch: String = try await found(call, user).get("batch")
        let discard: SQL = """
            UPDATE captured_tasks SET \(sql: TaskRetention.discarded)
            WHERE batch = \(batch) AND state = 'pending' AND fields IS NULL
            """
        try await database.transaction { _ = try await $0.query(discard, timeout: .seconds(50)) }
        return try await read(call, user)
    }

    /// Streams the rows in the import's own format, so that they can be corrected and imported again.
    private func download(_ call: Call, _ user: Principal) async throws -> Response {
        let file = try await found(call, user)
        let (batch, delimiter): (String, String?) = (try file.get("batch"), try file.optional("delimiter"))
        let columns = try file.json("columns", as: [String].self).filter { $0 != Self.errorColumn } + [Self.errorColumn]
        @Sendable func record(_ cells: [String]) -> String {
            cells.map(CSVCell.quoted).joined(separator: delimiter ?? "") + "\r\n"
        }
        let body = ResponseBody { writer in
            if delimiter != nil { try await writer.write(ByteBuffer(string: "\u{FEFF}" + record(columns))) }
            var cursor: Int? = 0
            while let after = cursor {
                let rows = try await database.query(
                    """
                    SELECT id, line, input, errors FROM captured_tasks
                    WHERE batch = \(batch) AND state = 'failed' AND id > \(after) ORDER BY id LIMIT \(Self.downloadPage)
                    """)
                for row in rows {
                    let errors = try row.json("errors", as: [CapturedTask.Mistake].self).map(\.text)
                    let note = "Line \(try row.get("line", as: Int.self)): \(errors.joined(separator: "; "))"
                    let input = try row.document("input")
                    let task = input.setting(Self.errorColumn, to: .text(note))
                    let cells: [String] = columns.map { task[$0]?.text ?? "" }
                    let line = delimiter == nil ? "\(input.text ?? task.jsonText)\n" : record(cells)
                    try await writer.write(ByteBuffer(string: line))
                }
                cursor = try rows.last?.get("id")
            }
            try await writer.finish(nil)
        }
        let (ending, type) = delimiter == nil ? ("ndjson", "application/x-ndjson") : ("csv", "text/csv; charset=utf-8")
        return Response(file: "failed-rows-\(call["id"]).\(ending)", type: type, body: body)
    }
}
