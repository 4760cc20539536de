import AppCore
import Database
import Expressions
import Foundation
import JSONDocuments

/// Adds and reads captured tasks, and resolves held ones.
struct TaskStore: Sendable {
    struct Filter {
        let point: String?
        let tag: String?
        let state: CapturedTask.State?
        let onlyDegraded: Bool
        /// Selects the rows of one import, in the file's order.
        let importID: String?
    }

    /// The values of one statement, with an element for each row.
    private struct Insertion: Sendable {
        let lines: [String]
        let tags: [String]
        let names: [String]
        let inputs: [String]
        let notations: [String]
        let contacts: [String]
    }

    private static let rowsPerStatement = 1_000
    private static let actionLimit = 5_000

    let services: Services

    /// Stores the rows and schedules their job, unless the batch exists. A row without a tag gets one.
    func add(
        _ file: TaskFile, as batch: String, at id: String, _ point: CapturePoint, in transaction: Transaction
    ) async throws {
        try await transaction.lock("capture \(batch)")
        guard try await transaction.query("SELECT FROM captured_tasks WHERE batch = \(batch) LIMIT 1").isEmpty else {
            return
        }
        let shape = TaskShape(columns: point.columns)
        let targets = Array(zip(file.columns, shape.targets(of: file.columns, chosen: file.mapping)))
        @Sendable func values(_ field: String, of rows: ArraySlice<TaskFile.Row>) -> [String] {
            let columns = targets.filter { $1.contains(field) }.map(\.0)
            return rows.map { row in
                TextTemplate.text(of: row.input.cells().first { columns.contains($0.name) }?.value ?? .null).trimmed
            }
        }
        let customerFields = Set(targets.flatMap { $0.1 }).filter { $0.hasPrefix("customer.") }.sorted()
        let keyColumns = Set(
            targets.filter { $1.contains { $0 == TaskShape.tag || customerFields.contains($0) } }.map(\.0))
        let mask = try await services.cardMask()
        let now = services.now
        // Masking can take seconds. A single task must not wait for imports.
        let threads: FileWork = file.rows.count > 1 ? .imports : .forSize(TaskFile.rowBytesLimit)
        for start in stride(from: 0, to: file.rows.count, by: Self.rowsPerStatement) {
            let given = try await threads.run { () throws -> Insertion in
                var rows = file.rows[start...].prefix(Self.rowsPerStatement)
                for index in rows.indices { rows[index].input = mask.json(rows[index].input, except: keyColumns) }
                let lines: [String] = rows.map { String($0.line) }
                let notations: [String] = try rows.map { try $0.notation.jsonText() }
                let identifiers: [[String]] = customerFields.map { values($0, of: rows) }
                let contacts = (0..<rows.count).map { index -> String in
                    let fields = zip(customerFields, identifiers).map { JSONValue.Member($0, .text($1[index])) }
                    return CustomerMatcher.contact(in: .object(fields))?.encodedText ?? ""
                }
                return Insertion(
                    lines: lines, tags: values(TaskShape.tag, of: rows), names: values("name", of: rows),
                    inputs: rows.map(\.input.encodedText), notations: notations, contacts: contacts)
            }
            try await transaction.query(
                """
                INSERT INTO captured_tasks (batch, line, point, worktype, division, tag, name, input, notation,
                    received_at, due_at, contact)
                SELECT \(batch), line, \(id), \(point.worktype), \(point.division),
                    coalesce(nullif(left(tag, \(TaskShape.tagLimit)), ''),
                        \("task-\(batch.prefix(20))-")::text || line),
                    nullif(left(name, 500), ''), input, notation, \(now), \(now), nullif(contact, '')::jsonb
                FROM unnest(\(given.lines)::int[], \(given.tags)::text[], \(given.names)::text[],
                    \(given.inputs)::json[], \(given.notations)::json[], \(given.contacts)::text[])
                    given(line, tag, name, input, notation, contact)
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

    /// Returns a batch's tasks once none is pending, or after the timeout.
    func results(of batch: String, waitingUpTo timeout: Duration) async throws -> [CapturedTask] {
        let database = services.database
        let deadline = ContinuousClock.now + timeout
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
        return try await rows(where: "batch = \(batch) ORDER BY id").map(CapturedTask.init)
    }

    /// - Parameter cursor: the last id of the previous page, or `Int.max` for the first page.
    func page(_ filter: Filter, cursor: Int, limit: Int, for user: Principal) async throws -> ItemList<CapturedTask> {
        var conditions = [user.visibleRows]
        if let point = filter.point { conditions.append("point = \(point)") }
        if let tag = filter.tag { conditions.append("tag = \(tag)") }
        if let state = filter.state { conditions.append("state = \(state.rawValue)") }
        if filter.onlyDegraded { conditions.append("is_degraded") }
        if let id = filter.importID {
            conditions.append("batch = (SELECT batch FROM capture_imports WHERE id = \(Int(id)))")
            conditions.append("id > \(cursor == .max ? 0 : cursor) ORDER BY id")
        } else {
            conditions.append("id < \(cursor) ORDER BY id DESC")
        }
        let found = try await rows(where: "\(sql: conditions.joined(" AND ")) LIMIT \(limit + 1)")
        return try ItemList(rows: found, limit: limit, services) { try CapturedTask($0) }
    }

    func find(_ id: Int, for user: Principal) async throws -> CapturedTask? {
        try await rows(where: "id = \(id) AND \(sql: user.visibleRows)").first.map(CapturedTask.init)
    }

    /// Returns the task that created a work item, or none.
    func origin(ofItem item: String) async throws -> [CapturedTask] {
        try await rows(where: "conversation = \(item) AND state = 'created' ORDER BY id LIMIT 1").map(CapturedTask.init)
    }

    func resolveHeld(at id: String, _ request: HeldTaskAction, as user: Principal) async throws -> HeldTaskCount {
        let resumed: SQL = "state = 'pending', is_acknowledged = true, due_at = \(services.now)"
        let change: SQL =
            switch request.action {
            case .retry: "\(sql: resumed), is_released = false, is_degraded = false, fields = NULL, steps = '[]'"
            case .release: "\(sql: resumed), is_released = true"
            case .discard: TaskRetention.discarded
            }
        let held: SQL = "SELECT id FROM captured_tasks WHERE point = \(id) AND state = 'held'"
        let chosen: SQL = request.tasks.map { "id::text = ANY(\($0))" } ?? "true"
        return try await services.database.transaction { transaction in
            let alert = HeldTaskAlert(point: id, services: services)
            try await alert.lock(in: transaction)
            let rows = try await transaction.query(
                """
                UPDATE captured_tasks SET \(sql: change), errors = '[]'
                WHERE id IN (\(sql: held) AND \(sql: chosen) ORDER BY due_at, id LIMIT \(Self.actionLimit))
                RETURNING batch
                """)
            try await alert.resolveIfNoneHeld(in: transaction)
            if !rows.isEmpty {
                try await TaskWorker.wake(Set(rows.map { try $0.get("batch") }), services, in: transaction)
                let record = try request.json().setting("count", to: .integer(Int64(rows.count)))
                _ = try await AuditLog.record(
                    kind: "held-tasks", id: id, before: nil, after: record, by: user, at: services.now, in: transaction)
            }
            return HeldTaskCount(count: rows.count, hasMore: rows.count == Self.actionLimit)
        }
    }

    private func rows(where condition: SQL) async throws -> [Row] {
        try await services.database.query("SELECT * FROM captured_tasks WHERE \(sql: condition)")
    }
}
