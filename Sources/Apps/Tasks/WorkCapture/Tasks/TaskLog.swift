import AppCore
import Database
import JSONDocuments

/// The routes that read captured tasks and resolve held ones.
struct TaskLog: Sendable {
    struct HeldTaskAction: APIModel {
        enum Action: String, Choice {
            case retry, release, discard
        }

        static let rules = ["tasks": FieldRule(.identifier, note: "By default all held tasks.", count: 1...500)]
        let action: Action
        let tasks: [String]?
    }

    struct HeldTaskCount: APIModel {
        let count: Int
        /// Whether the request stopped at its limit, and should be repeated.
        let hasMore: Bool
    }

    private static let actionLimit = 5_000

    let intake: TaskIntake

    var routes: [Route] {
        let filters: [Schema.Field] = [
            .optional("capturePoint", .identifier), .optional("externalTag", .text(1...TaskShape.tagLimit)),
            .optional("state", .choice(CapturedTask.State.allCases.map(\.rawValue))),
            .optional("degraded", .choice(["true"]), "Only tasks with a failed look-up or table."),
            .optional("import", .identifier, "Only the rows of this import, in the file's order."),
        ]
        let itemReaders = Access<Principal>(.roles([.admin, .supervisor, .agent, .integration, .reporting])) {
            try await $0.principal()
        }
        return [
            Route(
                .get, "/captured-tasks", "List captured tasks, newest first", access: .permission(.captureTasks),
                query: filters + Route.paging, handler: list),
            Route(
                .get, "/captured-tasks/{id}", "Read a captured task", access: .permission(.captureTasks), handler: read),
            Route(
                .get, "/workitems/{id}/capture", "List the task from which a work item was captured, if any",
                access: itemReaders, handler: readOfItem),
            Route(
                .post, "/capture-points/{id}/held-tasks", "Retry, release or discard held tasks",
                access: .permission(.captureTasks), handler: resolve),
        ]
    }

    private func tasks(where condition: SQL) async throws -> [CapturedTask] {
        try await intake.services.database.query("SELECT * FROM captured_tasks WHERE \(sql: condition)")
            .map(CapturedTask.init)
    }

    private func list(_ call: Call, _ user: Principal) async throws -> ItemList<CapturedTask> {
        var conditions = [user.visibleRows]
        let columns = ["capturePoint": "point", "externalTag": "tag", "state": "state", "degraded": "is_degraded"]
        for (name, column) in columns {
            if let value = call.query[name] { conditions.append("\(raw: column) = \(value)") }
        }
        let cursor = try call.descendingCursor()
        if let id = call.query["import"] {
            conditions.append("batch = (SELECT batch FROM capture_imports WHERE id = \(Int(id)))")
            conditions.append("id > \(cursor == .max ? 0 : cursor) ORDER BY id")
        } else {
            conditions.append("id < \(cursor) ORDER BY id DESC")
        }
        let found = try await tasks(where: "\(sql: conditions.joined(" AND ")) LIMIT \(call.limit + 1)")
        return ItemList(found, limit: call.limit, cursor: \.id)
    }

    private func read(_ call: Call, _ user: Principal) async throws -> CapturedTask {
        guard let task = try await tasks(where: "id = \(Int(call["id"])) AND \(sql: user.visibleRows)").first else {
            throw Problem.notFound("such task")
        }
        return task
    }

    /// The cluster decides who may see the item.
    private func readOfItem(_ call: Call, _ user: Principal) async throws -> ItemList<CapturedTask> {
        _ = try await call.services.cluster.client(for: user).json("workitems/\(call["id"])")
        return ItemList(
            try await tasks(where: "conversation = \(call["id"]) AND state = 'created' ORDER BY id LIMIT 1"))
    }

    private func resolve(_ call: Call, _ user: Principal, _ request: HeldTaskAction) async throws -> HeldTaskCount {
        _ = try await intake.point(call, user)
        let (id, services) = (call["id"], call.services)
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
                WHERE id IN (\(sql: held) AND \(sql: chosen) ORDER BY due_at, id LIMIT \(Self.actionLimit)) RETURNING batch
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
}
