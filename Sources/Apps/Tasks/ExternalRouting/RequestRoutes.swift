import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Creates, reads and controls routing requests.
struct RequestRoutes: Sendable {
    let store: ConfigurationStore<CaseSystem>

    var routes: [Route] {
        let (all, one) = ("/case-systems/{id}/requests", "/case-systems/{id}/requests/{externalId}")
        let (reader, client) = (store.access(.readCaseSystems), store.access(.routeForCaseSystems))
        let filters: [Schema.Field] = [
            .optional("state", .choice(["open"] + RequestState.allCases.map(\.rawValue))),
            .optional("externalId", RequestInput.name),
        ]
        let actions: [Route] = RequestAction.allCases.map { action in
            Route(.post, "\(one)/\(action.rawValue)", action.summary, access: client, input: .json(action.schema)) {
                call, link in
                let input = try await RequestInput(call, action.schema)
                return try await change(call, link, queue: input["queue"]) {
                    try await action.perform(input, on: $0, link)
                }
            }
        }
        return actions + [
            Route(
                .post, all, "Request the routing of a chat, case or call", access: client,
                input: .json(RequestInput.creation), statuses: [201, 200, 202], handler: create),
            Route(
                .get, all, "List routing requests, newest first", access: reader, query: filters + Route.paging,
                handler: list),
            Route(.get, one, "Read a routing request", access: reader, handler: read),
            Route(
                .patch, one, "Change a request that waits", access: client, input: .json(RequestInput.change),
                handler: update),
            Route(
                .post, "\(one)/cancel", "Cancel a request, with or without an agent", access: client, handler: cancel),
        ]
    }

    @Sendable private func create(_ call: Call, _ link: SystemLink) async throws -> RoutingRequest {
        let input = try await RequestInput(call, RequestInput.creation)
        let id = input["externalId"] ?? ""
        let isNew = try await row(id, link) == nil ? await insert(id, input, link) : false
        guard let row = try await row(id, link) else { throw SystemLink.contended }
        call.status = isNew ? 201 : 200
        do {
            return shown(
                try await RequestTracker(link: link, number: row.get("number")).refresh(reportsRefusal: false), link)
        } catch is TandemError {
            call.status = 202
            return try row.json("request")
        }
    }

    /// Stores the request before the cluster has it, with a job that completes the creation after a crash.
    private func insert(_ id: String, _ input: RequestInput, _ link: SystemLink) async throws -> Bool {
        let (kind, now) = (RequestKind(rawValue: input["kind"] ?? "") ?? .case, link.services.now)
        let submission = try await input.submission(kind, link)
        var request = RoutingRequest(
            externalId: id, kind: kind, createdAt: now, queue: input["queue"],
            tandemQueue: submission["queue"]?.text ?? "")
        request.expiresAt = link.system.timeToLiveSeconds.map { now + TimeInterval($0) }
        return try await link.services.database.transaction { transaction in
            let keys: [String] = try await transaction.query(
                """
                INSERT INTO case_requests (system, external_id, submission, request)
                VALUES (\(link.id), \(id), \(submission.encodedText), \(try request.json().encodedText))
                ON CONFLICT DO NOTHING RETURNING system || '/' || number AS key
                """
            ).map { try $0.get("key") }
            try await SystemJob.request.schedule(
                keys, after: RequestTracker.recheckDelay, link.services, in: transaction)
            return !keys.isEmpty
        }
    }

    @Sendable private func list(_ call: Call, _ link: SystemLink) async throws -> ItemList<RoutingRequest> {
        let states: [String] =
            call.query["state"].map { $0 == "open" ? RequestState.open : [$0] } ?? RequestState.allCases.map(\.rawValue)
        let named: SQL = call.query["externalId"].map { "external_id = \($0)" } ?? "true"
        // One subquery for each state, so that the index by state can supply the order.
        let rows = try await link.services.database.query(
            """
            SELECT page.* FROM unnest(\(states)::text[]) AS wanted, LATERAL (
                SELECT number, request FROM case_requests
                WHERE system = \(link.id) AND state = wanted AND number < \(try call.descendingCursor()) AND \(sql: named)
                ORDER BY number DESC LIMIT \(call.limit + 1)) AS page
            ORDER BY number DESC LIMIT \(call.limit + 1)
            """)
        let cursor: String = try rows.prefix(call.limit).last?.get("number") ?? ""
        return ItemList(try rows.map { try $0.json("request") }, limit: call.limit) { _ in cursor }
    }

    @Sendable private func read(_ call: Call, _ link: SystemLink) async throws -> RoutingRequest {
        shown(try await tracker(call, link).refresh(), link)
    }

    @Sendable private func update(_ call: Call, _ link: SystemLink) async throws -> RoutingRequest {
        let input = try await RequestInput(call, RequestInput.change)
        return try await change(call, link, queue: input["queue"]) { request, live in
            // The cluster merges the attributes of an item with a worktype, and replaces all others.
            let needsMerge = input.body["attributes"] != nil && request.conversation?.hasPrefix("w-") == false
            let fields = try await input.fields(link, textAttributes: needsMerge ? live["attributes"] : nil)
            let target = "\(TandemClient.basePath)/\(request.workPath)"
            let response = try await link.writer.send("PATCH", target, body: fields.encoded)
            guard response.status < 300 else { throw TandemError(response) }
        }
    }

    @Sendable private func cancel(_ call: Call, _ link: SystemLink) async throws -> RoutingRequest {
        try await change(call, link) { request, _ in
            guard request.state.isOpen else { return }
            do {
                try await link.writer.command(request.workPath + (request.kind == .case ? "/cancel" : "/abandon"))
            } catch let error as TandemError where error.status == 409 && request.kind != .case {
                try await link.writer.command("\(request.workPath)/end")
            }
        }
    }

    private func change(
        _ call: Call, _ link: SystemLink, queue: String? = nil, _ command: (RequestTracker.Reading) async throws -> Void
    ) async throws -> RoutingRequest {
        let tracker = try await tracker(call, link)
        try await command(tracker.refresh())
        do {
            return shown(try await tracker.refresh(queue: queue), link)
        } catch  where Problem(error).status == 503 {
            throw TandemError.outcomeUnknown("the changed request cannot be read")
        }
    }

    private func shown(_ reading: RequestTracker.Reading, _ link: SystemLink) -> RoutingRequest {
        var (request, live) = reading
        if !link.system.covers(division: live["division"]?.text ?? "") { live = .null }
        request.position = live["position"]?.integer.map { Int($0) }
        request.attributes = live["attributes"]?.members?.reduce(into: [:]) { $0[$1.name] = $1.value.text }
        return request
    }

    private func tracker(_ call: Call, _ link: SystemLink) async throws -> RequestTracker {
        guard let row = try await row(call["externalId"], link) else {
            throw Problem.notFound("request '\(call["externalId"])'")
        }
        return RequestTracker(link: link, number: try row.get("number"))
    }

    private func row(_ id: String, _ link: SystemLink) async throws -> Row? {
        try await link.services.database.query(
            "SELECT number, request FROM case_requests WHERE system = \(link.id) AND external_id = \(id)"
        ).first
    }
}
