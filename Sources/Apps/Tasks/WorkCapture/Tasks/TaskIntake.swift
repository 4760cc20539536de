import AppCore
import Cryptography
import Foundation
import Imports
import JSONDocuments
import Tables

/// Stores the tasks of a request. It needs only the database.
struct TaskIntake: Sendable {
    static let timeZone = Schema.Field.optional("timeZone", .text(1...64), "Of times without an offset.")
    private static let batchLimits = TableLimits(
        bytes: 1 << 20, rows: 1_000, columns: TaskFile.columnLimit)
    private static let usualWait = 10

    let points: ConfigurationStore<CapturePoint>
    let services: Services

    var tasks: TaskStore { TaskStore(services: services) }

    var routes: [Route] {
        let wait = Schema.Field.optional(
            "waitSeconds", .integer(0...50), standard: .integer(Int64(Self.usualWait)), "How long to wait for results.")
        return [
            Route(
                .post, "/capture-points/{id}/tasks", "Capture a task", access: .permission(.captureTasks),
                query: [wait], input: .json(.map(.free(1...TaskFile.columnNameLimit), .anything, maximum: 200)),
                statuses: [201, 200, 202], handler: captureOne),
            Route(
                importing: "/capture-points/{id}/batch",
                "Capture up to 1,000 tasks from a table, NDJSON or a JSON list",
                access: .permission(.captureTasks), query: [wait, Self.timeZone], handler: captureMany),
        ]
    }

    /// Returns the capture point of the path, with the notation of the query.
    func point(_ call: Call, _ user: Principal) async throws -> CapturePoint {
        var point = try user.visible(await points.document(call["id"]))
        point.dateOrder = call.query["dateOrder"].flatMap { .init(rawValue: $0) } ?? point.dateOrder
        point.decimalMark = call.query["decimalMark"].flatMap { .init(rawValue: $0) } ?? point.decimalMark
        point.timeZone = call.query["timeZone"] ?? point.timeZone
        guard TimeZone(identifier: point.timeZone) != nil else {
            throw Problem.malformed("The query parameter 'timeZone' must be a zone such as Europe/Berlin.")
        }
        return point
    }

    /// Returns the id that the rows of a request share. A repetition with its `Idempotency-Key` gets the same one.
    func batch(_ call: Call, _ user: Principal, content: [UInt8]) -> String {
        guard let key = call.idempotencyKey else { return Signer.randomID() }
        let scope = Array("\(user.id)\n\(call.request.uri.path)\n\(key)\n".utf8)
        return Secrets.hex(Array(Secrets.sha256(scope + content).prefix(16)))
    }

    private func captureOne(_ call: Call, _ user: Principal) async throws -> CapturedTask {
        let point = try await point(call, user)
        let body = try await call.json(limit: TaskFile.rowBytesLimit)
        let batch = batch(call, user, content: body.encoded)
        let file = try TaskFile(task: body, for: point)
        try await services.database.transaction { try await tasks.add(file, as: batch, at: call["id"], point, in: $0) }
        guard let task = try await results(of: batch, call).first else {
            throw Problem.conflict("The task was erased with its customer.")
        }
        guard task.state != .failed else {
            throw Problem.invalid(
                task.errors.map { FieldProblem($0.field.map { "/" + $0.replacing(".", with: "/") } ?? "", $0.detail) })
        }
        call.status = task.item == nil ? 202 : task.state == .created ? 201 : 200
        return task
    }

    private func captureMany(_ call: Call, _ user: Principal, _ run: ImportRun) async throws -> ItemList<CapturedTask>?
    {
        let point = try await point(call, user)
        let upload = try await TaskUpload(call, at: point, limits: Self.batchLimits, run)
        guard !run.isDryRun else {
            try await upload.predict()
            return nil
        }
        let batch = batch(call, user, content: upload.bytes)
        try await run.transaction { try await tasks.add(upload.file, as: batch, at: call["id"], point, in: $0) }
        let results = try await results(of: batch, call)
        try await upload.report(results: results)
        return ItemList(results)
    }

    private func results(of batch: String, _ call: Call) async throws -> [CapturedTask] {
        let wait = call.query["waitSeconds"].flatMap { Int($0) } ?? Self.usualWait
        return try await tasks.results(of: batch, waitingUpTo: .seconds(wait))
    }
}
