import AppCore
import Database
import Foundation
import JSONDocuments
import Reporting
import TandemSDK

/// Starts, lists, reads and deletes runs. A run is visible to the users who see all of its divisions.
struct WhatIfRoutes: Sendable {
    private static let unfinishedLimit = 5
    /// A user's further runs replace their oldest.
    private static let storedLimit = 100

    let services: Services

    var routes: [Route] {
        let access = Access.permission(.runWhatIfs)
        let queue = Schema.Field.optional("queue", .identifier, "Limits total, intervals and deviation to this queue.")
        return [
            Route(
                .post, "/what-ifs", "Replay a recorded day with changes", access: access, statuses: [202],
                handler: start),
            Route(.get, "/what-ifs", "List what-ifs, newest first", access: access, query: Route.paging, handler: list),
            Route(.get, "/what-ifs/{id}", "Read a what-if and its progress", access: access, handler: read),
            Route(
                .get, "/what-ifs/{id}/results", "Read a what-if's results over the finished seeds", access: access,
                query: [queue], handler: results),
            Route(.delete, "/what-ifs/{id}", "Cancel and delete a what-if", access: access, handler: delete),
        ]
    }

    @Sendable private func start(_ call: Call, _ user: Principal, _ request: WhatIfRequest) async throws -> WhatIfRun {
        let (day, now) = (try LocalDay(request.date, in: request.timeZone), services.now)
        guard day.start < now else { throw Problem.invalid("/date", "must not be in the future") }
        let documents = try await CentreSetup.documents(from: services.cluster.client(for: user))
        let setup = CentreSetup(documents, division: request.division)
        guard !setup.queues.isEmpty else { throw Problem.invalid("/division", "has no queue that you can see") }
        // Applying the changes to an empty day validates them.
        let changed = try DayModel(setup, RecordedWork(), until: 0, seed: 0).applying(request.changes, on: day).setup
        let named = request.changes.compactMap { setup.agents[$0.agent ?? ""]?["division"]?.text }
        let divisions = setup.divisions.union(changed.divisions).union(named).sorted()
        let (body, key) = (try request.json().encodedText, call.request.headers[.named("Idempotency-Key")])
        guard key?.utf8.count ?? 0 <= 255 else { throw Problem.malformed("Idempotency-Key is longer than 255 bytes.") }
        return try await services.database.transaction { transaction in
            try await transaction.lock("what-ifs of \(user.id)")
            if let run = try await runs("owner = \(user.id) AND request_key = \(key)", user, in: transaction).first {
                guard try run.request.json().encodedText == body else {
                    throw Problem.invalid("", "differs from the earlier request with this Idempotency-Key")
                }
                return run
            }
            try await makeSpace(for: user, in: transaction)
            let rows = try await transaction.query(
                """
                INSERT INTO what_ifs (owner, owner_name, divisions, created_at, starts_at, ends_at, request, request_key)
                VALUES (\(user.id), \(user.name), \(divisions), \(now), \(day.start), \(min(day.end, now)), \(body), \(key))
                RETURNING \(sql: WhatIfRun.columns)
                """)
            let run = try WhatIfRun(rows[0], for: user)
            try await transaction.query("INSERT INTO what_if_setups VALUES (\(run.id), \(documents.encodedText))")
            try await services.jobs.schedule(ReplayJob.name, key: run.id, at: now, in: transaction)
            return run
        }
    }

    private func makeSpace(for user: Principal, in transaction: Transaction) async throws {
        let unfinished = try await transaction.query(
            "SELECT FROM what_ifs WHERE owner = \(user.id) AND state IN ('queued', 'running')")
        guard unfinished.count < Self.unfinishedLimit else {
            throw Problem.conflict("You have \(Self.unfinishedLimit) unfinished what-ifs. Wait for one, or delete one.")
        }
        try await transaction.query(
            """
            DELETE FROM what_ifs
            WHERE id IN (SELECT id FROM what_ifs WHERE owner = \(user.id) ORDER BY id DESC OFFSET \(Self.storedLimit - 1))
            """)
    }

    private func runs(_ condition: SQL, _ user: Principal, in database: any SQLExecutor) async throws -> [WhatIfRun] {
        try await database.query(
            """
            SELECT \(sql: WhatIfRun.columns) FROM what_ifs
            WHERE (\(user.seesAllDivisions) OR divisions <@ \(user.divisions)) AND \(sql: condition)
            """
        ).map { try WhatIfRun($0, for: user) }
    }

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> ItemList<WhatIfRun> {
        let page: SQL = "id < \(try call.descendingCursor()) ORDER BY id DESC LIMIT \(call.limit + 1)"
        return ItemList(try await runs(page, user, in: services.database), limit: call.limit, cursor: \.id)
    }

    @Sendable private func read(_ call: Call, _ user: Principal) async throws -> WhatIfRun {
        guard let run = try await runs("id = \(Int(call["id"]))", user, in: services.database).first else {
            throw Problem.notFound("what-if '\(call["id"])'")
        }
        return run
    }

    @Sendable private func results(_ call: Call, _ user: Principal) async throws -> WhatIfResults {
        try await WhatIfResults(of: read(call, user), queue: call.query["queue"], in: services.database)
    }

    @Sendable private func delete(_ call: Call, _ user: Principal) async throws -> NoContent {
        let run = try await read(call, user)
        guard run.canDelete else {
            throw Problem.forbidden("Only its author or an administrator can delete a what-if.")
        }
        try await services.database.query("DELETE FROM what_ifs WHERE id = \(run.id)")
        return NoContent()
    }
}

extension JSONValue {
    var encodedText: String { String(decoding: encoded, as: UTF8.self) }
}
