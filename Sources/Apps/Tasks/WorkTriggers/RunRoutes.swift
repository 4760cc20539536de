import AppCore
import Database
import JSONDocuments

/// The run log and its dead letters. A user sees the runs on the items of their divisions.
struct RunRoutes: Sendable {
    private struct TriggerRunSelection: APIModel {
        static let rules = [
            "trigger": FieldRule(.text(1...100), note: "Without any field, all runs are selected."),
            "item": FieldRule(.text(1...256), note: "A work item's id or external tag."),
            "run": FieldRule(.text(1...18)),
        ]
        let trigger: String?
        let item: String?
        var run: String?

        func problems() -> [FieldProblem] {
            UInt(run ?? "0") == nil ? [FieldProblem("/run", "must be the id of a run, such as 17")] : []
        }

        func sql(for user: Principal) -> SQL {
            var parts = [RunRoutes.isVisible(to: user)]
            if let trigger { parts.append("trigger = \(trigger)") }
            if let item { parts.append("(item = \(item) OR external_tag = \(item))") }
            if let run { parts.append("id = \(run)") }
            return parts.joined(" AND ")
        }
    }

    private struct TriggerRunCount: APIModel {
        let count: Int
    }

    let store: RunStore

    var routes: [Route] {
        let (read, manage) = (Access.permission(.readTriggers), Access.permission(.manageTriggers))
        let filters: [Schema.Field] = [
            .optional("trigger", .text(1...100)), .optional("item", .text(1...256), "An id or external tag."),
            .optional("state", .choice(TriggerRun.State.allCases.map(\.rawValue))),
        ]
        return [
            Route(
                .get, "/trigger-runs", "List the runs of triggers, newest first", access: read,
                query: filters + Route.paging, handler: list),
            Route(.get, "/trigger-runs/{id}", "Read a trigger's run", access: read, handler: one),
            Route(.get, "/trigger-backlogs", "Count pending runs and dead letters", access: read, handler: backlogs),
            Route(
                .post, "/trigger-runs/redeliver", "Queue dead letters again, and retry pending runs at once",
                access: manage, handler: redeliver),
            Route(.post, "/trigger-runs/discard", "Discard dead letters", access: manage, handler: discard),
        ]
    }

    private static func isVisible(to user: Principal) -> SQL {
        user.seesAllDivisions ? "true" : "division = ANY(\(user.divisions + [""]))"
    }

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> ItemList<TriggerRun> {
        var condition = TriggerRunSelection(trigger: call.query["trigger"], item: call.query["item"]).sql(for: user)
        if let state = call.query["state"] { condition = "\(sql: condition) AND state = \(state)" }
        let rows = try await call.services.database.query(
            """
            SELECT \(sql: TriggerRun.columns) FROM trigger_runs
            WHERE \(sql: condition) AND id < \(try call.descendingCursor()) ORDER BY id DESC LIMIT \(call.limit + 1)
            """)
        return ItemList(try rows.map { try TriggerRun($0) }, limit: call.limit, cursor: \.id)
    }

    @Sendable private func one(_ call: Call, _ user: Principal) async throws -> TriggerRun {
        let rows = try await call.services.database.query(
            "SELECT * FROM trigger_runs WHERE id = \(Int(call["id"])) AND \(sql: Self.isVisible(to: user))")
        guard let row = rows.first else { throw Problem.notFound("trigger run '\(call["id"])'") }
        return try TriggerRun(row)
    }

    @Sendable private func backlogs(_ call: Call, _ user: Principal) async throws -> ItemList<TriggerBacklog> {
        ItemList(try await TriggerBacklog.read(where: Self.isVisible(to: user), in: call.services.database))
    }

    @Sendable private func redeliver(
        _ call: Call, _ user: Principal, _ input: TriggerRunSelection
    ) async throws -> TriggerRunCount {
        try await call.services.database.transaction { transaction in
            let retried = try await store.retryNow(where: input.sql(for: user), in: transaction)
            let queued = try await store.redeliver(where: input.sql(for: user), in: transaction)
            try await store.reconcileAlerts(in: transaction)
            return TriggerRunCount(count: retried + queued)
        }
    }

    @Sendable private func discard(
        _ call: Call, _ user: Principal, _ input: TriggerRunSelection
    ) async throws -> TriggerRunCount {
        try await call.services.database.transaction { transaction in
            let rows = try await transaction.query(
                """
                WITH changed AS (
                    UPDATE trigger_runs SET state = 'discarded' WHERE state = 'dead' AND \(sql: input.sql(for: user)) RETURNING id)
                SELECT count(*) FROM changed
                """)
            try await store.reconcileAlerts(in: transaction)
            return TriggerRunCount(count: try rows[0].get("count"))
        }
    }
}
