import AppCore
import Database
import FlowEngine
import FlowRuns
import Flows
import Foundation
import JSONDocuments
import TandemSDK

/// Runs the flows of action maps.
struct VisitFlows: Sendable {
    static let jobName = "engagement.flow"
    private static let slots = 16
    /// No request starts later than this in a job, so that the slowest one fits the job's time limit.
    private static let workLimit = Duration.seconds(5)
    /// A run waits this long for a submitted address to find its customer.
    private static let customerWait: TimeInterval = 10

    private let catalogue: SiteCatalogue
    private let store: VisitFlowStore
    private let library: FlowLibrary
    private let lookups: FlowLookups

    init(catalogue: SiteCatalogue) {
        self.catalogue = catalogue
        store = VisitFlowStore(services: catalogue.services)
        library = FlowLibrary(catalogue.services)
        lookups = FlowLookups(catalogue.services)
    }

    private var services: Services { catalogue.services }

    /// The attempts count failures of the database and the cluster. Those of other systems are the flow's to handle.
    var job: JobKind {
        JobKind(Self.jobName, .atLeastOnce(attempts: 1_000), ownSlots: Self.slots, timeLimit: 60) { job in
            guard try await !DatabaseRollbacks(services).isRepairPending() else { return .again(at: services.now + 1) }
            guard let run = try await store.pending(job.key),
                let visitor = try await TrackedVisitor.find(run.visitor, in: services.database)
            else { return .done }
            if visitor.isIdentified, visitor.customer == nil, services.now < run.queuedAt + Self.customerWait {
                return .again(at: services.now + 1)
            }
            let map = try await catalogue.maps.document(run.actionMap)
            do {
                let flow = try await advance(run, of: map, for: visitor)
                guard flow.isFinished else { return .again(at: services.now) }
                try await store.finish(run, of: map, succeeded: flow.hasSucceeded, flow.summary)
            } catch let failure as DetachedRun.Failure {
                try await store.finish(run, of: map, succeeded: false, failure.description)
            }
            return .done
        }
    }

    private func advance(
        _ run: VisitFlowStore.Pending, of map: ActionMap?, for visitor: TrackedVisitor
    ) async throws -> DetachedRun {
        guard let snapshot = run.snapshot else {
            throw DetachedRun.Failure("The database lost writes or was restored from a backup. The flow may have run.")
        }
        guard let map, map.action == .flow else { throw DetachedRun.Failure("The action map no longer runs a flow.") }
        let cluster = services.cluster.client(
            for: Principal(
                id: "apps:engagement", name: "Engagement", clusterRoles: [.integration],
                divisions: [map.division ?? "*"], permissions: []))
        var flow: DetachedRun
        if let sealed = run.sealed {
            flow = try await DetachedRun(sealed: sealed, for: run.owner, library, services)
        } else {
            flow = try await start(run, of: map, context: context(snapshot, visitor, map, cluster))
        }
        let division = flow.program.flow.division
        try await flow.advance(until: .now + Self.workLimit) { request, number in
            guard case .lookup(let lookup) = request else {
                return try await create(request, for: visitor, in: map.division, cluster, key: "\(run.id)-\(number)")
            }
            return try await lookups.performOnce(lookup, division: division, cluster: cluster) {
                try await store.claimRequest(of: run)
            }
        } save: {
            try await store.save($0, as: run)
        }
        return flow
    }

    private func start(_ run: VisitFlowStore.Pending, of map: ActionMap, context: JSONValue) async throws -> DetachedRun
    {
        let found: FlowProgram?
        do {
            found = try await library.program(map.flow ?? "", of: .visit, for: map.division)
        } catch let problem as Problem where problem.status == 422 {
            throw DetachedRun.Failure("The flow calls too many other flows.")
        }
        guard let program = found else { throw DetachedRun.Failure("The action map's flow is not published.") }
        let limit = map.maxRunsPerHour ?? ActionMap.usualRunsPerHour
        guard try await store.admit(run, limit: limit) else {
            throw DetachedRun.Failure("The action map has reached its limit of \(limit) runs in an hour.")
        }
        let flow = DetachedRun(program, context: context, inputs: [:], now: services.now)
        try await store.save(flow, as: run)
        return flow
    }

    /// The visitor has only claimed the address, so the flow reads the record only by choice, and never its name.
    private func context(
        _ visit: JSONValue, _ visitor: TrackedVisitor, _ map: ActionMap, _ cluster: TandemClient
    ) async throws -> JSONValue {
        var record: Customer?
        if map.routeByClaim == true, let id = visitor.customer {
            record = try await cluster.ifPresent { try await $0.customer(id) }
        }
        let zone = visit["attributes"]?["timeZone"]?.text.flatMap { TimeZone.isName($0) ? $0 : nil }
        let texts: [String: String?] = ["id": record?.id, "segment": record?.segment, "timeZone": zone]
        let own: [String: String?] = [
            "id": visitor.id, "name": visitor.name, "email": visitor.email, "phone": visitor.phone,
        ]
        let customer = JSONValue(texts: texts.compactMapValues(\.self))
        return [
            "visit": visit, "visitor": JSONValue(texts: own.compactMapValues(\.self)),
            "customer": customer.setting("attributes", to: JSONValue(texts: record?.attributes ?? [:])),
        ]
    }

    /// Creates a task or callback. Its unverified link lets the customer's erasure reach it too.
    private func create(
        _ request: FlowRequest, for visitor: TrackedVisitor, in division: String?, _ cluster: TandemClient, key: String
    ) async throws -> FlowResult {
        let resolution = await lookups.names.resolve(request.routedBody ?? [:], division: division)
        var body = resolution.body
        var result = FlowResult()
        let id: String
        do {
            switch request {
            case .createTask:
                let item = try await cluster.createWorkItem(document: body, key: key).item
                id = item["id"]?.text ?? ""
                result = FlowResult(value: ["id": .text(id), "dueDate": item["dueDate"] ?? .null])
            case .callback:
                if visitor.customer == nil {
                    body = body.setting("customer", to: .fields(["phone": body["number"]]))
                        .setting("customerUnverified", to: true)
                }
                id = try await cluster.createCallback(document: body.setting("externalId", to: .text(key))).id
            default: return .failure("This step needs a conversation.")
            }
        } catch TandemError.refused(let problem) where problem.status != 401 && problem.status != 429 {
            return .failure(problem.reasonWithoutValues)
        }
        try await VisitorWork(services).add(id, of: visitor.id)
        result.warning = resolution.warning
        guard let customer = visitor.customer else { return result }
        do {
            _ = try await services.cluster.client(forChannel: Engagement.name)
                .linkCustomer(customer, toConversation: id, unverified: true)
        } catch TandemError.refused(let problem) where [404, 409, 422].contains(problem.status) {
            result.warning = "It could not be linked to the customer."
        }
        return result
    }
}

extension Visit {
    /// Returns a flow's variable `visit`, just after the event that has qualified it.
    func snapshot(after event: VisitEvent, for id: String, on site: Site) -> JSONValue {
        func list(_ ids: Set<String>) -> JSONValue { .list(ids.sorted().map(JSONValue.text)) }
        return .fields([
            "id": .text(self.id), "site": .text(site.id), "actionMap": .text(id), "number": .integer(Int64(number)),
            "page": page.map(JSONValue.text), "pageTitle": pageTitle.map(JSONValue.text),
            "pageViews": .integer(Int64(signs.pageViews)), "segments": list(segments), "outcomes": list(outcomes),
            "score": site.rules.maps[id]?.score(in: self).map(JSONValue.number),
            "attributes": JSONValue(texts: attributes), "event": .text(event.type),
            "eventAttributes": JSONValue(texts: event.attributes),
        ])
    }
}
