import AppCore
import Cryptography
import Foundation
import JSONDocuments

/// Stores the tasks of a request. It needs only the database.
struct TaskIntake: Sendable {
    static let notationQuery: [Schema.Field] = [
        .optional("dateOrder", .choice(WrittenDate.Order.allCases.map(\.rawValue))),
        .optional("decimalMark", .choice(WrittenNumber.Mark.allCases.map(\.rawValue))),
        .optional("timeZone", .text(1...64)),
    ]
    private static let batchLimits = (rows: 1_000, bytes: 1 << 20)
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
                .post, "/capture-points/{id}/batch", "Capture up to 1,000 tasks from CSV, NDJSON or a JSON list",
                access: .permission(.captureTasks), query: [wait] + Self.notationQuery, input: .bytes,
                handler: captureMany),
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
        guard let key = call.request.headers[.named("Idempotency-Key")] else { return Signer.randomID() }
        let scope = Array("\(user.id)\n\(call.request.uri.path)\n\(key)\n".utf8)
        return Secrets.hex(Array(Secrets.sha256(scope + content).prefix(16)))
    }

    private func captureOne(_ call: Call, _ user: Principal) async throws -> CapturedTask {
        let point = try await point(call, user)
        let body = try await call.json(limit: TaskFile.rowBytesLimit)
        let batch = batch(call, user, content: body.encoded)
        guard let task = try await capture(TaskFile(task: body, for: point), as: batch, point, call).first else {
            throw Problem.conflict("The task was erased with its customer.")
        }
        guard task.state != .failed else {
            throw Problem.invalid(
                task.errors.map { FieldProblem($0.field.map { "/" + $0.replacing(".", with: "/") } ?? "", $0.detail) })
        }
        call.status = task.item == nil ? 202 : task.state == .created ? 201 : 200
        return task
    }

    private func captureMany(_ call: Call, _ user: Principal) async throws -> ItemList<CapturedTask> {
        let point = try await point(call, user)
        let bytes = try await call.bytes(limit: Self.batchLimits.bytes)
        let file = try await TaskFile.parse(bytes, for: point, rowLimit: Self.batchLimits.rows)
        return ItemList(try await capture(file, as: batch(call, user, content: bytes), point, call))
    }

    private func capture(
        _ file: TaskFile, as batch: String, _ point: CapturePoint, _ call: Call
    ) async throws -> [CapturedTask] {
        try await services.database.transaction {
            try await tasks.add(file, as: batch, at: call["id"], point, in: $0)
        }
        let wait = call.query["waitSeconds"].flatMap { Int($0) } ?? Self.usualWait
        return try await tasks.results(of: batch, waitingUpTo: .seconds(wait))
    }
}
