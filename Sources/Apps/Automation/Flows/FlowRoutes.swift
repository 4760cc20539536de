import AppCore
import FlowEngine
import Hummingbird
import JSONDocuments

/// Drafts and versions. The shapes are those of decision tables.
struct FlowRoutes: Sendable {
    private static let flow = withDocument(FlowSummary.schema, named: "Flow")
    private static let note = Schema.Field.optional("note", .text(0...1_000))
    private static let number = Schema.integer(1...1_000_000)
    private static let publication = Schema.object([note, FlowReview.strictTypes])
    private static let rollback = Schema.object([.required("version", number), note])
    private static let copy = Schema.object([
        .required("id", .identifier), .optional("name", .text(1...200)), .optional("division", .identifier),
        .optional("version", number, "Default: the draft."),
    ])

    let store: FlowStore

    var routes: [Route] { readingRoutes + changingRoutes }

    private var readingRoutes: [Route] {
        let access = Access.permission(.readFlows)
        let versionSchema = Self.withDocument(FlowVersionSummary.schema, named: "FlowVersion")
        return [
            Route(.get, "/flow-steps", "List the types of step", access: access, output: .json(StepCatalogue.schema)) {
                _, _ in
                Response(200, StepCatalogue.json.encoded)
            },
            Route(.get, "/flows", "List flows", access: access, query: [Route.search] + Route.paging, handler: list),
            route(.get, "", "Read a flow with its draft", .readFlows, handler: read),
            Route(.get, "/flows/{id}/draft", "Read a flow's draft", access: access, output: .json(.anything)) {
                call, user in
                let flow = try await read(call, user)
                call.responseHeaders[.eTag] = flow.tag
                return Response(200, flow.draft.encoded)
            },
            Route(
                .get, "/flows/{id}/versions", "List a flow's versions, newest first", access: access,
                query: Route.paging, handler: versions),
            Route(
                .get, "/flows/{id}/versions/{version}", "Read a version of a flow by its number, or the latest",
                access: access, output: .json(versionSchema), handler: version),
        ]
    }

    private var changingRoutes: [Route] {
        [
            route(.put, "", "Create a flow or replace its draft", .editFlows, .anything, [200, 201], handler: save),
            route(
                .put, "/draft", "Replace a flow's draft; needs If-Match", .editFlows, .anything, handler: replaceDraft),
            route(.delete, "/draft", "Reset a flow's draft to its latest version", .editFlows, handler: discardDraft),
            route(
                .post, "/publish", "Check, test and publish a flow's draft", .publishFlows, Self.publication,
                handler: publish),
            route(
                .post, "/rollback", "Publish an earlier version of a flow again", .publishFlows, Self.rollback,
                handler: rollBack),
            route(.post, "/copy", "Copy a flow to a new draft", .editFlows, Self.copy, [201], handler: copy),
            Route(.delete, "/flows/{id}", "Delete a flow", access: .permission(.publishFlows), handler: delete),
        ]
    }

    private static func withDocument(_ summary: Schema, named name: String) -> Schema {
        guard case .object(let fields) = summary.unwrapped else { return summary }
        return .named(name, .object(fields + [.required("document", .anything)]))
    }

    /// A route that responds with a flow and its entity tag.
    private func route(
        _ method: HTTPRequest.Method, _ path: String, _ summary: String, _ permission: Permission,
        _ input: Schema? = nil,
        _ statuses: [Int] = [200], handler: @escaping @Sendable (Call, Principal) async throws -> StoredFlow
    ) -> Route {
        Route(
            method, "/flows/{id}" + path, summary, access: .permission(permission),
            input: input.map(Route.Content.json) ?? Route.Content.none, output: .json(Self.flow), statuses: statuses
        ) { call, user in
            let flow = try await handler(call, user)
            call.responseHeaders[.eTag] = flow.tag
            return Response(
                call.status ?? statuses[0], try flow.summary.json().setting("document", to: flow.draft).encoded)
        }
    }

    private func list(_ call: Call, _ user: Principal) async throws -> ItemList<FlowSummary> {
        let flows = try await store.summaries(
            matching: call.query["q"] ?? "", after: call.query["cursor"] ?? "", limit: call.limit + 1, for: user)
        return ItemList(flows, limit: call.limit) { $0.id }
    }

    private func read(_ call: Call, _ user: Principal) async throws -> StoredFlow {
        guard let flow = try await store.find(call["id"], for: user) else { throw StoredFlow.missing(call["id"]) }
        if call.request.method != .get { try call.checkPreconditions(tag: flow.tag) }
        return flow
    }

    private func versions(_ call: Call, _ user: Principal) async throws -> ItemList<FlowVersionSummary> {
        let id = try await store.review.library.summary(call["id"], for: user).id
        let versions = try await store.versions(of: id, before: call.descendingCursor(), limit: call.limit + 1)
        return ItemList(versions, limit: call.limit) { "\($0.version)" }
    }

    private func version(_ call: Call, _ user: Principal) async throws -> Response {
        let flow = try await store.review.library.summary(call["id"], for: user)
        let isLatest = call["version"] == "latest"
        guard let number = isLatest ? flow.publishedVersion : Int(call["version"]),
            let version = try await store.version(number, of: flow.id)
        else { throw isLatest ? StoredFlow.notPublished : Problem.notFound("such version") }
        return Response(200, version.encoded)
    }

    private func save(_ call: Call, _ user: Principal) async throws -> StoredFlow {
        let document = try await call.json()
        if let id = document["id"], id != .text(call["id"]) {
            throw Problem.invalid("/id", "must be the id in the path")
        }
        let old = try await store.find(call["id"], for: user)
        try call.checkPreconditions(tag: old?.tag)
        if old == nil { call.status = 201 }
        return try await store.saveDraft(document, id: call["id"], over: old, by: user)
    }

    private func replaceDraft(_ call: Call, _ user: Principal) async throws -> StoredFlow {
        _ = try await store.review.library.summary(call["id"], for: user)
        guard call.request.headers[.ifMatch] != nil else {
            throw Problem(428, "precondition-required", "If-Match is required", "Send the flow's ETag in If-Match.")
        }
        return try await save(call, user)
    }

    private func discardDraft(_ call: Call, _ user: Principal) async throws -> StoredFlow {
        let flow = try await read(call, user)
        guard let published = flow.published else { throw StoredFlow.notPublished }
        return try await store.saveDraft(published, id: call["id"], over: flow, by: user)
    }

    private func publish(_ call: Call, _ user: Principal) async throws -> StoredFlow {
        let body = try await call.body(Self.publication)
        let flow = try await read(call, user)
        guard flow.hasUnpublishedChanges else { return flow }
        return try await store.publish(
            flow.draft, id: call["id"], over: flow, note: body["note"]?.text,
            hasStrictTypes: body["strictTypes"] != false, by: user
        ).flow
    }

    private func rollBack(_ call: Call, _ user: Principal) async throws -> StoredFlow {
        let body = try await call.body(Self.rollback)
        let flow = try await read(call, user)
        let (number, document) = try await source(body, of: flow)
        return try await store.publish(
            document, id: call["id"], over: flow, note: body["note"]?.text, rolledBackFrom: number, by: user
        ).flow
    }

    private func copy(_ call: Call, _ user: Principal) async throws -> StoredFlow {
        let body = try await call.body(Self.copy)
        let flow = try await read(call, user)
        let id = body["id"]?.text ?? ""
        guard try await store.review.library.summary(id) == nil else {
            throw Problem.invalid("/id", "is already in use")
        }
        var (_, document) = try await source(body, of: flow)
        for field in ["name", "division"] { document = document.setting(field, to: body[field] ?? document[field]) }
        return try await store.saveDraft(document, id: id, over: nil, by: user)
    }

    private func delete(_ call: Call, _ user: Principal) async throws -> NoContent {
        try await store.delete(read(call, user), by: user)
        return NoContent()
    }

    /// Returns the version that a body names, or else the draft.
    private func source(_ body: JSONValue, of flow: StoredFlow) async throws -> (number: Int?, document: JSONValue) {
        guard let number = body["version"]?.integer.map({ Int($0) }) else { return (nil, flow.draft) }
        guard let document = try await store.version(number, of: flow.summary.id)?["document"] else {
            throw Problem.invalid("/version", "is not a version of this flow")
        }
        return (number, document)
    }
}

extension Call {
    /// Reads and validates a body, which has room for a document and the state of a simulation.
    func body(_ schema: Schema) async throws -> JSONValue {
        let body = try await json(limit: 4 * FlowLimits.documentBytes)
        let problems = schema.problems(of: body) + body.nulCharacters(at: "")
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        return body
    }
}
