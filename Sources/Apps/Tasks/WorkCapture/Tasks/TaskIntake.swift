import AppCore
import Cryptography
import Database
import Expressions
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
    private static let rowsPerStatement = 1_000
    private static let usualWait = 10

    let points: ConfigurationStore<CapturePoint>
    let services: Services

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

    /// Stores the rows and schedules their job, unless the batch exists. A row without a tag gets one.
    func store(
        _ file: TaskFile, as batch: String, at id: String, _ point: CapturePoint, in transaction: Transaction
    ) async throws {
        try await transaction.lock("capture \(batch)")
        guard try await transaction.query("SELECT FROM captured_tasks WHERE batch = \(batch) LIMIT 1").isEmpty else {
            return
        }
        let targets = zip(file.columns, TaskShape(columns: point.columns).targets(of: file.columns))
        func values(_ field: String, of rows: ArraySlice<JSONValue>) -> [String] {
            let columns = targets.filter { $1.contains(field) }.map(\.0)
            return rows.map { row in
                TextTemplate.text(of: row.cells().first { columns.contains($0.name) }?.value ?? .null).trimmed
            }
        }
        let customerFields = Set(targets.flatMap { $0.1 }).filter { $0.hasPrefix("customer.") }.sorted()
        let (notation, now) = (try file.notation.storedJSON(), services.now)
        for start in stride(from: 0, to: file.rows.count, by: Self.rowsPerStatement) {
            let rows = file.rows[start...].prefix(Self.rowsPerStatement)
            let lines: [String] = file.lines[rows.indices].map { String($0) }
            let identifiers: [[String]] = customerFields.map { values($0, of: rows) }
            let contacts = (0..<rows.count).map { index -> String in
                let fields = zip(customerFields, identifiers).map { JSONValue.Member($0, .text($1[index])) }
                return CustomerMatcher.contact(in: .object(fields))?.jsonText ?? ""
            }
            try await transaction.query(
                """
                INSERT INTO captured_tasks (batch, line, point, worktype, division, tag, name, input, notation,
                    received_at, due_at, contact)
                SELECT \(batch), line, \(id), \(point.worktype), \(point.division),
                    coalesce(nullif(left(tag, \(TaskShape.tagLimit)), ''), \("task-\(batch.prefix(20))-")::text || line),
                    nullif(left(name, 500), ''), input, \(notation), \(now), \(now), nullif(contact, '')::jsonb
                FROM unnest(\(lines)::int[], \(values(TaskShape.tag, of: rows))::text[],
                    \(values("name", of: rows))::text[], \(rows.map(\.jsonText))::json[], \(contacts)::text[])
                    given(line, tag, name, input, contact)
                """)
        }
        if file.rows.count > Self.rowsPerStatement {
            // With old statistics the planner expects no pending rows, and can scan them all for each task.
            try await transaction.query(
                "ANALYZE (SKIP_LOCKED) captured_tasks (id, batch, state, tag, due_at)", timeout: .seconds(50))
        }
        if !customerFields.isEmpty { try await CustomerMatcher(services: services).wake(batch, in: transaction) }
        try await TaskWorker.wake([batch], services, in: transaction)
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
        let database = services.database
        try await database.transaction { try await store(file, as: batch, at: call["id"], point, in: $0) }
        let deadline = ContinuousClock.now + .seconds(call.query["waitSeconds"].flatMap { Int($0) } ?? Self.usualWait)
        let pending: SQL = "batch = \(batch) AND state = 'pending'"
        var pause = Duration.milliseconds(10)
        while .now < deadline,
            try await !database.query("SELECT FROM captured_tasks WHERE \(sql: pending) LIMIT 1").isEmpty
        {
            try await Task.sleep(for: pause)
            pause = min(pause * 3 / 2, .milliseconds(200))
        }
        // The sender will not learn of a later failure, so such a task is held instead.
        try await database.query("UPDATE captured_tasks SET is_acknowledged = true WHERE \(sql: pending)")
        return try await database.query("SELECT * FROM captured_tasks WHERE batch = \(batch) ORDER BY id")
            .map(CapturedTask.init)
    }
}
