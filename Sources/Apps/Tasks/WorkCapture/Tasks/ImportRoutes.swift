import AppCore
import Foundation
import Hummingbird
import JSONDocuments
import TextFiles

/// Files whose tasks are captured in the background.
struct ImportRoutes: Sendable {
    private static let rowLimit = 100_000
    private static let byteLimit = 20 << 20
    private static let errorColumn = "Import error"
    /// Parsed rows take about ten times the memory of their file.
    private static let budget = TransferBudget(total: 4 * byteLimit, perClient: 3 * byteLimit)

    let intake: TaskIntake

    private var imports: ImportStore { ImportStore(services: intake.services) }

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
        return try await CaptureImport(
            imports.add(file, named: call.query["name"] ?? "tasks", as: batch, at: call["id"], point, by: user))
    }

    private func list(_ call: Call, _ user: Principal) async throws -> ItemList<CaptureImport> {
        try await imports.page(before: call.descendingCursor(), limit: call.limit, for: user)
    }

    private func read(_ call: Call, _ user: Principal) async throws -> CaptureImport {
        try await CaptureImport(imports.file(call["id"], for: user))
    }

    private func stop(_ call: Call, _ user: Principal) async throws -> CaptureImport {
        try await imports.discardPendingRows(of: imports.file(call["id"], for: user))
        return try await read(call, user)
    }

    /// Streams the rows in the import's own format, so that they can be corrected and imported again.
    private func download(_ call: Call, _ user: Principal) async throws -> Response {
        let file = try await imports.file(call["id"], for: user)
        let delimiter = file.delimiter
        let columns = file.columns.filter { $0 != Self.errorColumn } + [Self.errorColumn]
        @Sendable func record(_ cells: [String]) -> String {
            cells.map(CSVCell.quoted).joined(separator: delimiter ?? "") + "\r\n"
        }
        let body = ResponseBody { writer in
            if delimiter != nil { try await writer.write(ByteBuffer(string: "\u{FEFF}" + record(columns))) }
            var cursor: Int? = 0
            while let after = cursor {
                let rows = try await imports.failedRows(of: file, after: after)
                for row in rows {
                    let note = "Line \(row.line): \(row.errors.map(\.text).joined(separator: "; "))"
                    let task = row.input.setting(Self.errorColumn, to: .text(note))
                    let cells: [String] = columns.map { task[$0]?.text ?? "" }
                    let line = delimiter == nil ? "\(row.input.text ?? task.encodedText)\n" : record(cells)
                    try await writer.write(ByteBuffer(string: line))
                }
                cursor = rows.last?.id
            }
            try await writer.finish(nil)
        }
        let (ending, type) = delimiter == nil ? ("ndjson", "application/x-ndjson") : ("csv", "text/csv; charset=utf-8")
        return Response(file: "failed-rows-\(call["id"]).\(ending)", type: type, body: body)
    }
}
