import AppCore
import ConfigurationBatches
import Foundation
import JSONDocuments
import Reporting
import TandemSDK

/// Starts, lists, reads and deletes runs.
struct WhatIfRoutes: Sendable {
    let store: WhatIfStore

    private var services: Services { store.services }

    var routes: [Route] {
        let access = Access.permission(.runWhatIfs)
        let queue = Schema.Field.optional("queue", .identifier, "Limits total, intervals and deviation to this queue.")
        return [
            Route(
                .post, "/what-ifs", "Replay a recorded day with changes", access: access, statuses: [202],
                handler: start),
            Route(
                .post, "/proposal-replays", "Replay a recorded day with unsaved configuration", access: access,
                input: .json(ProposalReplayRequest.schema), statuses: [202], handler: startProposal),
            Route(.get, "/what-ifs", "List what-ifs, newest first", access: access, query: Route.paging, handler: list),
            Route(.get, "/what-ifs/{id}", "Read a what-if and its progress", access: access, handler: read),
            Route(
                .get, "/what-ifs/{id}/results", "Read a what-if's results over the finished seeds", access: access,
                query: [queue], handler: results),
            Route(.delete, "/what-ifs/{id}", "Cancel and delete a what-if", access: access, handler: delete),
        ]
    }

    @Sendable private func start(_ call: Call, _ user: Principal, _ given: WhatIfRequest) async throws -> WhatIfRun {
        let zone = try await services.timeZoneName(preferring: given.timeZone)
        var request = given
        request.timeZone = zone
        let day = try LocalDay(request.date, in: zone)
        let now = services.now
        guard day.start < now else { throw Problem.invalid("/date", "must not be in the future") }
        let documents = try await CentreSetup.documents(from: services.cluster.client(for: user))
        let setup = CentreSetup(documents, division: request.division)
        guard !setup.queues.isEmpty else { throw Problem.invalid("/division", "has no queue that you can see") }
        // Applying the changes to an empty day validates them.
        let changed = try DayModel(setup, RecordedWork(), until: 0, seed: 0).applying(request.changes, on: day).setup
        let named = request.changes.compactMap { setup.agents[$0.agent ?? ""]?["division"]?.text }
        let divisions = setup.divisions.union(changed.divisions).union(named).sorted()
        let run = WhatIfStore.NewRun(
            request: request, key: try Self.key(of: call), day: day, createdAt: now, divisions: divisions,
            documents: documents)
        return try await store.add(run, as: user)
    }

    @Sendable private func startProposal(_ call: Call, _ user: Principal) async throws -> WhatIfRun {
        let given = try await ProposalReplayRequest(json: call.json(limit: ApplyRequest.byteLimit))
        let run = try await ProposalReplays(services: services).prepare(given, key: Self.key(of: call), for: user)
        return try await store.add(run, as: user)
    }

    private static func key(of call: Call) throws -> String? {
        let key = call.idempotencyKey
        return key
    }

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> ItemList<WhatIfRun> {
        try await store.page(before: call.descendingCursor(), limit: call.limit, for: user)
    }

    @Sendable private func read(_ call: Call, _ user: Principal) async throws -> WhatIfRun {
        guard let run = try await store.find(Int(call["id"]), for: user) else {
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
        try await store.delete(run.id)
        return NoContent()
    }
}
