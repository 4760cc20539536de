import ConfigurationBatches
import Database
import Hummingbird
import JSONDocuments
import TandemSDK

/// The applications' configuration as a whole, and batches of changes that span both planes.
struct BatchRoutes: Sendable {
    /// Rolls back the transaction of a batch that is not to be applied.
    private struct Rollback: Error {
        let report: ApplyReport
    }

    /// Enough for the longest chain of flows that call each other.
    private static let retryLimit = 5

    /// In the order in which a batch writes them.
    let kinds: [any BatchKind]
    /// The deleted rows of the entries that are restored, by their names.
    var restoring: [String: DeletedParts] = [:]

    init(kinds: [any BatchKind]) { self.kinds = kinds }

    var routes: [Route] {
        let selection: [Schema.Field] = [
            .required("kind", .identifier), .optional("id", .identifier, "Only this document."),
        ]
        return [
            Route(
                .get, "/app-configuration/catalogue", "List the applications' kinds that you may export",
                access: .signedIn,
                output: .json(KindDescriptor.listSchema)
            ) { _, user in
                let readable = kinds.filter { user.has($0.permissions.read) }
                return Response(200, JSONValue.fields(["items": .list(readable.map { $0.descriptor.json })]).encoded)
            },
            Route(
                .get, "/app-configuration/documents", "Export the documents of one kind that you may read",
                access: .signedIn, query: selection + Route.paging, output: .json(KindDescriptor.pageSchema)
            ) { try await documents($0, $1) },
            Route(
                .post, "/app-configuration/apply", "Write and delete documents of both planes together",
                access: .signedIn, input: .json(ApplyRequest.schema), output: .json(ApplyReport.schema)
            ) { try await apply($0, $1) },
        ]
    }

    private func documents(_ call: Call, _ user: Principal) async throws -> Response {
        guard let index = kinds.firstIndex(where: { $0.kindID == call.query["kind"] }) else {
            throw Problem.notFound("such kind")
        }
        var items: [JSONValue] = []
        if user.has(kinds[index].permissions.read) {
            items = try await kinds[index].export(
                id: call.query["id"], after: call.query["cursor"] ?? "", limit: call.limit + 1, for: user)
        }
        return .page(items, limit: call.limit, cursor: { $0.string(at: "id") }, json: \.self)
    }

    private func apply(_ call: Call, _ user: Principal) async throws -> Response {
        let mayWrite = kinds.contains { user.has($0.permissions.write) }
        let body = try await call.json(limit: mayWrite ? ApplyRequest.byteLimit : Call.jsonLimit)
        let batch = ApplyRequest(json: body)
        let problems = ApplyRequest.schema.problems(of: body) + batch.duplicates
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        let report = try await ChangeMode.$current.withValue(batch.isForced ? .force : ChangeMode.current) {
            try await apply(batch, by: user, call.services)
        }
        return Response(200, report.json(includingDocuments: batch.includesDocuments).encoded)
    }

    func apply(_ batch: ApplyRequest, by user: Principal, _ services: Services) async throws -> ApplyReport {
        if !batch.isDryRun { try await services.willApply(batch.entries, by: user) }
        let organization = batch.entries.first { $0.kind == "organization" }
        if organization?.document?["conversationDays"] != nil, !batch.isDryRun, user.clusterRoles.contains(.admin) {
            try await services.publishProtections()
        }
        defer { services.organizationZone.invalidate() }
        let report = try await OrganizationZone.$pending.withValue(organization.flatMap(Self.zone)) {
            try await run(batch, by: user, services)
        }
        if report.isApplied, Services.lastingOrganizationFields.contains(where: { organization?.document?[$0] != nil })
        {
            await services.noteOrganization()
        }
        return report
    }

    /// Returns the time zone that the organization's entry sets, or nil if it keeps the present one.
    private static func zone(of entry: ApplyRequest.Entry) -> String? {
        guard let document = entry.document else { return "UTC" }
        return document.members?.first { $0.name == "timeZone" }.map { $0.value.text ?? "UTC" }
    }

    /// The cluster commits while the SQL transaction is open, so that a refusal by either plane changes neither.
    private func run(_ batch: ApplyRequest, by user: Principal, _ services: Services) async throws -> ApplyReport {
        let cluster = services.cluster.client(for: user)
        let plan = try await send(batch, to: cluster, isDryRun: true)
        let pending = PendingBatch(clusterPlan: plan.items)
        let check = try await services.changeGuard?.prepare(batch, plan: plan.items, by: user, services)
        var hasClusterChanged = false
        do {
            let report: ApplyReport = try await services.database.enclosingTransaction { transaction in
                // Two batches could otherwise lock their kinds in opposite orders.
                try await transaction.lock("configuration batch")
                let own = try await PendingBatch.$current.withValue(pending) { try await write(batch, by: user) }
                var report = try await refusingDeletionsInUse(plan, services)
                let results = report.items + own
                let warnings = try await PendingBatch.$current.withValue(pending) { try await check?(results) }
                if !batch.isDryRun, !report.isRefused, own.allSatisfy({ $0.outcome != .refused }) {
                    try await transaction.fence()
                    do {
                        report = try await send(batch, to: cluster, isDryRun: false)
                    } catch TandemError.outcomeUnknown {
                        throw Self.partlyApplied(
                            "The cluster did not confirm its changes, and the others were not made.")
                    }
                    hasClusterChanged = report.isApplied && report.count(.unchanged) < report.items.count
                }
                report.items += own
                for (index, item) in report.items.enumerated() where item.outcome != .refused {
                    report.items[index].warnings += warnings?[item.name] ?? []
                }
                guard report.isApplied else { throw Rollback(report: report) }
                return report
            }
            await pending.didCommit(services.hub)
            return report
        } catch let rollback as Rollback {
            return rollback.report
        } catch  where hasClusterChanged {
            throw Self.partlyApplied("The cluster has its changes, but the database did not confirm the others.")
        }
    }

    /// The cluster does not know which of its documents the applications use, such as the queue of a web deployment.
    private func refusingDeletionsInUse(_ plan: ApplyReport, _ services: Services) async throws -> ApplyReport {
        let deleted = Set(plan.items.filter { $0.outcome == .deleted }.map(\.name))
        guard !deleted.isEmpty, ChangeMode.current != .force else { return plan }
        var errors: [String: [FieldProblem]] = [:]
        for (target, source) in try await services.enforcedUses(of: deleted) {
            errors[target, default: []].append(FieldProblem("", "is in use: \(source) refers to it"))
        }
        var report = plan
        for (index, item) in plan.items.enumerated() {
            guard let found = errors[item.name] else { continue }
            report.items[index] = EntryResult(refusing: .init(kind: item.kind, id: item.id, document: nil), found)
        }
        return report
    }

    private static func partlyApplied(_ reason: String) -> Problem {
        Problem(
            504, "outcome-unknown", "The outcome is unknown",
            "The batch may be applied in part. \(reason) Repeat the request to finish.")
    }

    /// Sends the entries that are not the applications' own.
    private func send(_ batch: ApplyRequest, to cluster: TandemClient, isDryRun: Bool) async throws -> ApplyReport {
        var part = batch
        let own = Set(kinds.map { $0.kindID })
        part.entries.removeAll { own.contains($0.kind) }
        part.isDryRun = isDryRun
        part.isForced = ChangeMode.current == .force
        part.includesDocuments = isDryRun || batch.includesDocuments
        guard !part.entries.isEmpty else {
            var empty = ApplyReport()
            empty.isApplied = !isDryRun
            return empty
        }
        return ApplyReport(json: try await cluster.applyConfiguration(document: part.json))
    }

    /// Writes kind by kind, then deletes in the opposite order. Refused entries are tried again, because a later entry
    /// can free a unique name, add an administrator or publish a flow that an earlier one calls.
    private func write(_ batch: ApplyRequest, by user: Principal) async throws -> [EntryResult] {
        typealias Step = (kind: any BatchKind, entry: ApplyRequest.Entry)
        var steps: [Step] = []
        var removals: [Step] = []
        for kind in kinds {
            let id = kind.kindID
            for entry in batch.entries where entry.kind == id {
                if entry.document == nil { removals.append((kind, entry)) } else { steps.append((kind, entry)) }
            }
        }
        steps += removals.reversed()
        func perform(_ step: Step) async throws -> EntryResult {
            do {
                try user.require(step.kind.permissions.write)
                guard step.entry.problemsOfID.isEmpty else { throw Problem.invalid(step.entry.problemsOfID) }
                if let parts = restoring[step.entry.name] {
                    return try await step.kind.restore(step.entry, with: parts, by: user)
                }
                return try await step.kind.apply(step.entry, replacing: batch.replaces, by: user)
            } catch let problem as Problem where problem.status < 500 && problem.status != 429 {
                return EntryResult(
                    refusing: step.entry, problem.fields.isEmpty ? [FieldProblem("", problem.detail)] : problem.fields)
            }
        }
        var results: [EntryResult] = []
        for step in steps { results.append(try await perform(step)) }
        for _ in 0..<Self.retryLimit {
            let refused = steps.indices.filter { results[$0].outcome == .refused }
            for index in refused { results[index] = try await perform(steps[index]) }
            if refused.allSatisfy({ results[$0].outcome == .refused }) { break }
        }
        return results
    }
}
