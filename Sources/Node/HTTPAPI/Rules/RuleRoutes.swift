import ContactCentre
internal import JSONDocuments
import Routing

/// The routes that schemas and tables share: drafts, publishing, versions, rollback and copies.
struct RuleRoutes {
    typealias Handler = @Sendable (inout RuleCall) async throws -> APIAnswer

    /// Leaves room for white space in a document of the largest size.
    static let bodyLimit = 2 * RuleDocument.byteLimit

    let kind: RuleID.Kind

    /// Makes a route below `/{id}`, which runs off the event loops on the current configuration.
    func route(
        _ method: String, _ path: String, _ summary: String, roles: [Role] = .ruleReaders, body: Route.Body = .unread,
        query: [Route.QueryParameter] = [], isConditional: Bool = true, returns schema: Schema?,
        statuses: [Int] = [200],
        _ handler: @escaping Handler
    ) -> Route {
        let answers = statuses.map { Route.Answer(status: $0, note: $0 == 201 ? "Created." : "Done.", schema: schema) }
        let route = Route(
            method: method, template: "\(Route.base)/\(kind.plural)/{id}\(path)", summary: summary, roles: roles,
            query: query, body: body, bodyLimit: Self.bodyLimit, isConditional: isConditional,
            otherProblems: path == "/draft" && method == "PUT" ? [409, 428] : [409, 422], answers: answers
        ) { request, services in
            var call = RuleCall(kind, request, services, on: try await services.centre())
            return try await handler(&call)
        }
        return route.offLoop
    }

    var routes: [Route] {
        let (noun, name) = (kind.noun, kind == .schema ? "RulesSchema" : "DecisionTable")
        let document = Schema.Field.required("document", kind.document)
        let snapshot: [Schema.Field] = kind == .table ? [.required("schemaDocument", .rulesSchemaDocument)] : []
        let full = Schema.adding([document], to: .ruleSummary, as: name)
        let version = Schema.adding([document] + snapshot, to: .ruleVersion, as: "\(name)Version")
        let (authors, input) = (kind.authors, Route.Body.json(kind.document))
        return [
            Route(
                method: "GET", template: "\(Route.base)/\(kind.plural)", summary: "List \(noun)s", roles: .ruleReaders,
                query: Route.QueryParameter.page,
                answers: [.init(status: 200, note: "A page.", schema: .page(.ruleSummary))],
                handler: list),
            route("GET", "", "Read a \(noun) with its draft", returns: full, Self.read),
            route(
                "PUT", "", "Create a \(noun), or replace its draft", roles: authors, body: input, returns: full,
                statuses: [200, 201], Self.write),
            route(
                "DELETE", "", "Delete a \(noun) with all versions", roles: .rulePublishers, returns: nil,
                statuses: [204], Self.delete),
            route("GET", "/draft", "Read the draft of a \(noun)", returns: kind.document, Self.readDraft),
            route(
                "PUT", "/draft", "Replace the draft of a \(noun); needs If-Match", roles: authors, body: input,
                returns: full, Self.writeDraft),
            route(
                "DELETE", "/draft", "Discard the unpublished changes of a \(noun)", roles: authors, returns: full,
                Self.discardDraft),
            route(
                "POST", "/publish", "Check the draft of a \(noun) and publish it", roles: .rulePublishers,
                body: .optional(.rulePublication), returns: full, Self.publish),
            route(
                "GET", "/versions", "List the versions of a \(noun), newest first", isConditional: false,
                returns: .ruleVersions, Self.versions),
            route(
                "GET", "/versions/{version}", "Read a numbered or the latest version of a \(noun)",
                isConditional: false, returns: version, Self.version),
            route(
                "PUT", "/versions/{version}", "Bring back a version of a deleted \(noun) under its number",
                roles: .rulePublishers, body: .json(.object("\(name)VersionInput", [document, Schema.versionNote])),
                returns: full, statuses: [200, 201], Self.insertVersion),
            route(
                "POST", "/rollback", "Publish an earlier version of a \(noun) again", roles: .rulePublishers,
                body: .json(.ruleRollback), returns: full, Self.rollBack),
            route(
                "POST", "/copy", "Copy a \(noun) to a new draft", roles: authors, body: .json(.ruleCopy), returns: full,
                statuses: [201], Self.copy),
        ]
    }

    private func list(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let (centre, principal) = (try await services.centre(), request.principal)
        let visible = centre.rules.filter {
            $0.key.kind == kind && principal.sees(division: $0.value.document.division)
        }
        let page = Paging(request).page(visible.map(\.key.key).sorted(), at: services.now) {
            RuleBody.summary(of: RuleID(kind, $0), in: centre, for: principal)
        }
        return APIAnswer(200, page)
    }

    private static func read(_ call: inout RuleCall) async throws -> APIAnswer {
        try await call.answer(draft: call.document())
    }

    private static func write(_ call: inout RuleCall) async throws -> APIAnswer { try await call.save(call.body) }

    private static func delete(_ call: inout RuleCall) async throws -> APIAnswer {
        _ = try call.authorizeChange()
        try await call.requireCheckedReferences(of: nil)
        try ConfigurationKind(call.id.kind).requireRemoved(await call.editor.commit(nil, as: call.id), call.id.key)
        try await Problem.afterChange {
            try await call.services.awaitConfiguration(version: call.services.centre().version)
        }
        return .noContent
    }

    private static func readDraft(_ call: inout RuleCall) async throws -> APIAnswer {
        try await call.tagged(APIAnswer(200, call.document().json.in(division: call.record().division)))
    }

    private static func writeDraft(_ call: inout RuleCall) async throws -> APIAnswer {
        _ = try call.authorizeChange()
        guard call.request.ifMatch != nil else {
            throw Problem(
                428, "precondition-required", "If-Match is required",
                "Send the ETag of the draft that you edited as If-Match. Nothing changed.")
        }
        return try await call.save(call.body)
    }

    private static func discardDraft(_ call: inout RuleCall) async throws -> APIAnswer {
        let (division, latest) = try (call.authorizeChange(), call.version("latest"))
        return try await call.commit(call.editor.discardingDraft(of: call.id, for: latest, in: division))
    }

    private static func publish(_ call: inout RuleCall) async throws -> APIAnswer {
        let division = try call.authorizeChange()
        let draft = try await call.document()
        return try await call.commit(
            call.editor.publishing(draft, as: call.id, in: division, note: call.body["note"]?.text))
    }

    private static func versions(_ call: inout RuleCall) async throws -> APIAnswer {
        APIAnswer(200, ["items": .list(try call.record().versions.reversed().map(RuleBody.version))])
    }

    private static func version(_ call: inout RuleCall) async throws -> APIAnswer {
        let name = call.request.parameter("version")
        let version = try call.version(name)
        let document = try await call.document(name).json.in(division: call.record().division)
        var body = RuleBody.version(version).setting("document", to: document)
        if let schema = version.schema {
            body = body.setting("schemaDocument", to: try await call.editor.document(schema.content, of: call.id).json)
        }
        return APIAnswer(200, body)
    }

    private static func insertVersion(_ call: inout RuleCall) async throws -> APIAnswer {
        let number = Int64(call.request.parameter("version")) ?? 0
        if let problem = Schema.ruleVersionNumber.problems(of: .integer(number)).first {
            throw Problem.invalid("/version", problem.detail)
        }
        return try await call.insert(
            call.body["document"] ?? [:], asVersion: Int(number), note: call.body["note"]?.text)
    }

    private static func rollBack(_ call: inout RuleCall) async throws -> APIAnswer {
        let (division, name) = (try call.authorizeChange(), call.versionName(or: "latest"))
        let record = try await call.editor.publishing(
            call.document(name), as: call.id, in: division, note: call.body["note"]?.text, restoring: call.version(name)
        )
        return try await call.commit(record)
    }

    private static func copy(_ call: inout RuleCall) async throws -> APIAnswer {
        let source = try await call.document(call.versionName(or: "draft")).json
        _ = try call.request.expectedVersion(current: call.revision)
        let division = try call.body["division"]?.text ?? call.record().division
        try call.request.principal.requireManaging("The copy", in: division)
        let document = RuleDocument(call.id.kind, source.setting("name", to: call.body["name"] ?? source["name"]))
        call.id = RuleID(call.id.kind, call.body["id"]?.text ?? "")
        guard let existing = call.centre.rules[call.id]?.document else {
            return try await call.commit(call.editor.drafting(document, as: call.id, in: division))
        }
        let isRetry =
            call.request.idempotencyKey != nil && call.id.key != call.request.parameter("id") && existing.latest == nil
            && existing.division == division && existing.draft.content == document.content
        guard isRetry else { throw Problem.conflict("The \(call.title) exists already") }
        return try call.answer(draft: document, isNew: true)
    }
}
