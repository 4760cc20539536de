import Cluster
import ConfigurationBatches
import ContactCentre
internal import JSONDocuments
import Primitives
import Routing

/// The configuration as a whole: its kinds, their documents, and batches of changes.
enum ApplyRoutes {
    /// How often a batch is planned while other clients change its documents.
    private static let attempts = 5
    /// The response waits up to 10 s for this node's queues and agents, because the client may use them at once.
    private static let backlogPolls = 100
    /// The bytes after which a page ends early.
    private static let pageBytes = 4 << 20
    private static let path = "\(Route.base)/configuration"
    private static let kindNames = Schema.choice(ConfigurationKind.all.map(\.plural))
    private static let descriptors: JSONValue = ["items": .list(ConfigurationKind.all.map(\.descriptor.json))]

    static let routes: [Route] = [
        Route(
            method: "GET", template: "\(path)/catalogue", summary: "List the cluster's configuration kinds",
            roles: .configurationReaders,
            answers: [.init(status: 200, note: "All kinds.", schema: KindDescriptor.listSchema)],
            handler: { _, _ in APIAnswer(200, descriptors) }),
        Route(
            method: "GET", template: "\(path)/documents", summary: "Export the documents of one kind",
            roles: .configurationReaders,
            query: [
                .init(name: "kind", schema: kindNames, note: "The kind to export.", isRequired: true),
                .init(name: "id", schema: .identifier, note: "Only this document."), .limit, .cursor,
            ],
            answers: [.init(status: 200, note: "A page.", schema: KindDescriptor.pageSchema)], handler: documents),
        Route(
            method: "POST", template: "\(path)/apply", summary: "Write and delete several documents together",
            roles: .configurationReaders, body: .json(ApplyRequest.schema), bodyLimit: ApplyRequest.byteLimit,
            answers: [
                .init(
                    status: 200, note: "The plan; check applied. Each change needs the role that its own route needs.",
                    schema: ApplyReport.schema)
            ], handler: apply),
    ]

    private static func documents(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        guard let kind = ConfigurationKind.all.first(where: { $0.plural == request.query["kind"] }) else {
            throw Problem.malformedQuery("kind", "is required")
        }
        let (centre, paging) = (try await services.centre(), Paging(request))
        let editor = RuleEditor(services.useCases, on: centre, by: services.author(of: request))
        let ids: [String] = request.query["id"].map { [$0] } ?? kind.ids(centre)
        var (items, bytes) = ([JSONValue](), 0)
        var cursor: JSONValue?
        for id in ids where id > paging.after ?? "" {
            guard let entry = kind.document(id, in: centre), request.principal.sees(division: entry.division) else {
                continue
            }
            guard items.count < paging.limit, bytes < pageBytes else {
                cursor = items.last?["id"]
                break
            }
            var view = entry.view
            if let rules = kind.rules { view = try await editor.exported(RuleID(rules, id)) ?? view }
            for field in kind.keptFields where view[field] == nil { view = view.setting(field, to: .null) }
            items.append(.object([JSONValue.Member("id", .text(id))] + (view.members ?? [])))
            bytes += view.encoded.count
        }
        return APIAnswer(200, .fields(["items": .list(items), "nextCursor": cursor, "asOf": .time(services.now)]))
    }

    private static func apply(_ request: APIRequest, _ services: APIServices) async throws -> APIAnswer {
        let batch = ApplyRequest(json: request.body)
        var problems = batch.duplicates
        for (index, entry) in batch.entries.enumerated() where problems.count < Schema.problemLimit {
            problems += kindNames.problems(of: .text(entry.kind)).map {
                FieldProblem("/entries/\(index)/kind", $0.detail)
            }
        }
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        for _ in 0..<attempts {
            let plan = try await ApplyPlan(batch, by: request, services)
            var report = plan.report
            report.isApplied = !batch.isDryRun && !report.isRefused
            if report.isApplied, try await !commit(plan, by: request, services) { continue }
            return APIAnswer(200, report.json(includingDocuments: batch.includesDocuments))
        }
        throw contended
    }

    private static var contended: Problem { .notExecuted("Other clients are changing the same documents") }

    /// Returns false, with nothing written, if the plan is out of date.
    private static func commit(_ plan: ApplyPlan, by request: APIRequest, _ services: APIServices) async throws -> Bool
    {
        try await plan.rules.storeDocuments()
        try await plan.storePlacements()
        var (planned, current, written) = (plan.before, plan.before, 0)
        do {
            for commit in plan.commits {
                let changes = commit.compactMap { current.conditional($0, plannedOn: planned) }
                guard changes.count == commit.count, try await write(changes, by: request, services) else {
                    if written == 0 { return false }
                    throw contended
                }
                written += commit.count
                for what in commit { _ = planned.stage(what, version: planned.version) }
                current = try await services.centre()
            }
        } catch  where written > 0 {
            let total = plan.commits.reduce(0) { $0 + $1.count }
            throw Problem(any: error).after("\(written) of \(total) changes were written; repeat the request to finish")
        }
        try await services.awaitConfiguration(version: current.version)
        for _ in 0..<backlogPolls where services.configurationCache.hasBacklog(upTo: current.version) {
            try await Task.sleep(for: .milliseconds(100))
        }
        return true
    }

    private static func write(
        _ changes: [CentreChange], by request: APIRequest, _ services: APIServices
    ) async throws -> Bool {
        let reply =
            changes.count == 1
            ? try await services.change(changes[0].what, expected: changes[0].version, by: request)
            : try await services.system.centre.batch(changes, by: services.author(of: request))
        if case .stored = reply { return true }
        return reply == .removed
    }
}
