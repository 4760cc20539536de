import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// One kind of configuration document: how it is found, read, written and removed. Makes the routes of its kind.
struct ConfigurationKind: Sendable {
    /// A stored document with its version.
    struct Entry: Sendable {
        let version: UInt64
        let division: String
        let view: JSONValue
    }

    let plural: String
    let singular: String
    let schema: Schema
    let view: Schema
    /// The response schema of a GET for one document; nil means ``view``.
    var liveView: Schema?
    let ids: @Sendable (CentreState) -> [String]
    let find: @Sendable (CentreState, String) -> Entry?
    /// Throws a 422 problem for mistakes that the schema cannot detect.
    let change: @Sendable (String, JSONValue, APIServices) throws(Problem) -> CentreChange.What
    let removal: @Sendable (String) -> CentreChange.What
    /// Fields that a replacing batch keeps unless it names them, because earlier clients do not know them.
    var keptFields: [String] = []
    /// Throws a 422 problem for a document that no client may write, although a restored backup may contain it.
    var checkChange: @Sendable (CentreChange.What, CentreState, APIServices) throws -> Void = { _, _, _ in }
    /// Throws if the document must not be deleted.
    var checkRemoval: @Sendable (String, CentreState, APIServices) async throws -> Void = { _, _, _ in }
    /// Adds the entity's live state to the document.
    var enrich: (@Sendable (JSONValue, String, APIServices) async throws -> JSONValue)?
    /// Roles that may list and read the documents of their divisions.
    var listers: [Role] = .configurationReaders
    /// The fields that only the readers of all configuration see.
    var restrictedFields: Set<String> = []
    /// Roles that may read, beside those that read everything.
    var readers: [Role] = []
    var writers: [Role] = [.admin]
    /// Throws a 403 problem if a writer may not make this change or removal.
    var authorize: @Sendable (CentreChange.What, CentreState, Principal) throws -> Void = { _, _, _ in }
    var removalQuery: [Route.QueryParameter] = []
    /// Finds settings that are probably mistakes. The response to a write lists them as warnings.
    var warnings: @Sendable (CentreState, String) -> [ConfigurationWarning] = { _, _ in [] }
    /// Set for schemas and tables, which have routes of their own.
    var rules: RuleID.Kind?

    var routes: [Route] {
        let one = "\(Route.base)/\(plural)/{id}"
        let readers = listers + readers
        return [
            Route(
                method: "GET", template: "\(Route.base)/\(plural)", summary: "List \(plural)",
                roles: listers,
                query: Route.QueryParameter.page, answers: [.init(status: 200, note: "A page.", schema: .page(view))],
                handler: list
            ).offLoop,
            Route(
                method: "GET", template: one, summary: "Read one of the \(plural)", roles: readers,
                isConditional: true, tagCoversBody: enrich == nil,
                answers: [.init(status: 200, note: "The document.", schema: liveView ?? view)],
                handler: read),
            Route(
                method: "PUT", template: one, summary: "Create or replace one of the \(plural)", roles: writers,
                body: .json(schema), isConditional: true,
                answers: [
                    .init(status: 200, note: "Replaced, or unchanged.", schema: view),
                    .init(status: 201, note: "Created.", schema: view),
                ], handler: write),
            Route(
                method: "DELETE", template: one, summary: "Remove one of the \(plural)", roles: writers,
                query: removalQuery, isConditional: true,
                answers: [.init(status: 204, note: "Removed.", schema: nil)], handler: remove),
        ]
    }

    private func missing(_ id: String) -> Problem { .notFound("\(singular) '\(id.prefix(64))'") }

    private func list(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let paging = Paging(request)
        let centre = try await services.centre()
        var visible: [String] = []
        var views: [String: JSONValue] = [:]
        // One more than the page shows whether the list continues.
        for id in ids(centre) where visible.count <= paging.limit && id > paging.after ?? "" {
            guard let entry = find(centre, id), request.principal.sees(division: entry.division) else { continue }
            visible.append(id)
            views[id] = shown(entry.view, to: request.principal)
        }
        let page = paging.page(visible, at: services.now) { views[$0] }
        return APIAnswer(200, page)
    }

    private func shown(_ view: JSONValue, to principal: Principal) -> JSONValue {
        guard principal.roles.isDisjoint(with: [Role].configurationReaders), let members = view.members else {
            return view
        }
        return .object(members.filter { !restrictedFields.contains($0.name) })
    }

    private func entry(_ request: APIRequest, _ centre: CentreState) throws(Problem) -> Entry {
        let id = request.parameter("id")
        guard let entry = find(centre, id), request.principal.sees(division: entry.division) || isOwn(id, request)
        else { throw missing(id) }
        return entry
    }

    private func isOwn(_ id: String, _ request: APIRequest) -> Bool {
        readers.contains(.agent) && request.principal.agent?.key == id
    }

    private func read(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let id = request.parameter("id")
        if readers.contains(.agent) { try request.principal.limit(to: AgentID(id)) }
        let entry = try entry(request, try await services.centre())
        let body = try await enrich?(entry.view, id, services) ?? entry.view
        return APIAnswer(200, shown(body, to: request.principal)).tagged(entry.version)
    }

    private func write(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let id = request.parameter("id")
        guard id.isIdentifier else {
            throw Problem.invalid(
                "/id",
                "the id in the path must be 1 to 64 characters of letters, digits, '.', '_', '-', but not '.' or '..'")
        }
        if let written = request.body["id"]?.text, written != id {
            throw Problem.invalid("/id", "must be the id of the path, '\(id)'")
        }
        var centre = try await services.centre()
        let what = try change(id, request.body, services)
        let expected = try request.expectedVersion(current: find(centre, id)?.version)
        try authorize(what, centre, request.principal)
        try checkChange(what, centre, services)
        try await services.requireCheckedReferences(of: what, in: centre, isForced: request.isForced)
        let reply = try await services.change(what, expected: expected, by: request)
        guard case .stored(let version, let created) = reply else { throw Problem(reply, missing: missing(id)) }
        centre.apply(CentreChange(version: version, what: what), at: services.now)
        try await services.awaitConfiguration(version: version)
        guard let entry = find(centre, id) else { throw Problem.failure() }
        let view = entry.view.warning(of: warnings(centre, id))
        let answer = APIAnswer(created ? 201 : 200, view).tagged(version)
        return created ? answer.with("Location", "\(Route.base)/\(plural)/\(id)") : answer
    }

    private func remove(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let id = request.parameter("id")
        let centre = try await services.centre()
        let entry = try entry(request, centre)
        try authorize(removal(id), centre, request.principal)
        let expected = try request.expectedVersion(current: entry.version)
        try await services.requireCheckedReferences(of: removal(id), in: centre, isForced: request.isForced)
        let command = CentreCommand.put(removal(id), expected: expected)
        func carryOut() async throws {
            try requireRemoved(try await services.change(removal(id), expected: expected, by: request), id)
        }
        // Only the route of queues takes this parameter.
        guard !removalQuery.isEmpty, let heir = request.query["drainTo"] else {
            try await checkRemoval(id, centre, services)
            try await carryOut()
            return .noContent
        }
        try await WorktypeRoutes.requireNoEscalations(.escalating(to: QueueID(id)), to: "queue", services)
        let drain = try QueueDrain(
            from: QueueID(id), to: QueueID(heir), in: centre, services.useCases, seesDivision: request.principal.sees)
        // No work moves for a removal that the centre would refuse.
        var soft = CentreState.freshSoft()
        var context = DecisionContext(now: services.now, random: SeededRandom(seed: 0), shardCount: 1)
        try requireRemoved(centre.decide(command, soft: &soft, in: &context).reply, id)
        try await drain.run(removing: carryOut)
        return .noContent
    }

    func requireRemoved(_ reply: CentreReply, _ id: String) throws(Problem) {
        switch reply {
        case .removed: break
        case .refused(let references):
            throw Problem.conflict(
                "The \(singular) is in use: \(references.map(\.detail).joined(separator: "; "))")
        default: throw Problem(reply, missing: missing(id))
        }
    }
}

extension JSONValue {
    /// Returns this document with its warnings added.
    func warning(of contradictions: [ConfigurationWarning]) -> JSONValue {
        guard case .object(let members) = self, !contradictions.isEmpty else { return self }
        let warnings = contradictions.prefix(100).map { found -> JSONValue in
            ["code": .text(found.code.rawValue), "pointer": .text(found.pointer), "detail": .text(found.detail)]
        }
        return .object(members + [.init("warnings", .list(warnings))])
    }
}

extension Role {
    static func everyReaderAnd(_ others: [Role]) -> [Role] { [Role].everyReader + others }
}

extension Problem {
    /// Makes the problem for a reply with which the configuration entity refuses a change.
    init(_ reply: CentreReply, missing: Problem, pointerPrefix: String = "") {
        switch reply {
        case .unknown: self = missing
        case .versionMismatch(let current):
            self = .preconditionFailed("Its version is \(current == 0 ? "none: it does not exist" : "\(current)") now")
        case .refused(let references):
            self = .invalid(references.map { FieldProblem(pointerPrefix + $0.pointer, $0.detail) })
        case .done, .stored, .removed, .changes, .located: self = .failure()
        }
    }
}
