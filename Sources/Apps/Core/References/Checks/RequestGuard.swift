import AppCore
import ConfigurationBatches
import Hummingbird
import JSONDocuments
import TandemSDK

/// Applies ``ChangeCheck`` to a request that changes or deletes one document, in either plane, and to a batch
/// for the cluster alone.
struct RequestGuard {
    static let namesHeader: StaticString = "Tandem-Broken"
    static let countHeader: StaticString = "Tandem-Broken-Count"
    static let modes: [String: ChangeMode] = [ReferencesHeader.force: .force, "strict": .strict]
    static let clusterBatch = ["configuration", "apply"]
    private static let publishing = ["publish", "rollback"]
    /// The most names in the header of a response.
    static let nameLimit = 50

    private let call: Call
    private let kind: String
    private let id: String
    private let action: String?
    private var services: Services { call.services }
    private var name: String { "\(kind)/\(id)" }

    static func run(
        _ call: Call, at segments: [String], forwarding body: [UInt8]?, _ perform: () async throws -> Response
    ) async throws -> Response {
        let handling = call.request.headers[.named(ReferencesHeader.name)]
        guard let mode = handling == nil ? .standard : modes[handling ?? ""] else {
            throw Problem.malformed("The header Tandem-References must be force, strict or absent.")
        }
        return try await ChangeMode.$current.withValue(mode) {
            if segments == clusterBatch, let body, mode != .force { try await checkBatch(body, of: call) }
            guard let request = Self(call, segments) else { return try await perform() }
            let isDeletion = call.request.method == .delete
            // A route reports missing credentials itself.
            guard mode != .force, let user = try? await call.principal() else {
                var response = try await perform()
                if isDeletion, response.status.kind == .successful { await request.nameBroken(in: &response) }
                return response
            }
            var check = ChangeCheck(call.services, user: user)
            if isDeletion { return try await request.delete(&check, perform) }
            guard let body else { return try await request.edit(&check, perform) }
            try await request.checkInCluster(&check, body: body)
            return try await perform()
        }
    }

    /// Checks a batch that is forwarded to the cluster, by a dry run. The cluster words its own refusals.
    private static func checkBatch(_ body: [UInt8], of call: Call) async throws {
        guard let user = try? await call.principal(),
            let json = try? JSONParser.parse(body, valueLimit: JSONParser.valueLimit(forBytes: ApplyRequest.byteLimit)),
            ApplyRequest.schema.problems(of: json).isEmpty
        else { return }
        var batch = ApplyRequest(json: json)
        guard !batch.isForced else { return }
        batch.isDryRun = true
        batch.includesDocuments = true
        let services = call.services
        let plan: [EntryResult]
        do {
            let cluster = services.cluster.client(for: user)
            plan = ApplyReport(json: try await cluster.applyConfiguration(document: batch.json)).items
        } catch let error as TandemError where [400, 403, 422].contains(error.status) {
            return
        }
        let check = try await References.prepare(batch, plan: plan, by: user, services)
        _ = try await services.assuming(plan) { try await check(plan) }
    }

    static func changesDocument(_ method: HTTPRequest.Method, at segments: [String], _ services: Services) -> Bool {
        guard (2...3).contains(segments.count) else { return false }
        let isChange =
            switch segments.dropFirst(2).first {
            case nil: method == .put || method == .delete
            case "draft": method == .put && segments[0] == "decision-tables"
            case let action?: method == .post && publishing.contains(action)
            }
        return isChange && ReferenceGraph(services).source(segments[0]) != nil
    }

    /// Returns nil for a request that changes no document.
    private init?(_ call: Call, _ segments: [String]) {
        guard Self.changesDocument(call.request.method, at: segments, call.services), segments[1].isIdentifier else {
            return nil
        }
        self.call = call
        kind = segments[0]
        id = segments[1]
        action = segments.dropFirst(2).first
    }

    private func delete(_ check: inout ChangeCheck, _ perform: () async throws -> Response) async throws -> Response {
        try await check.begin(deleting: [name], editing: [])
        if check.isNeeded, ChangeMode.current == .standard,
            ReferenceGraph(services).source(kind)?.refusesDeletionInUse == true
        {
            try await services.requireUnused(kind, id)
        }
        let hasUsers = try await !check.finish().isEmpty
        var response = try await perform()
        if hasUsers, response.status.kind == .successful { await nameBroken(in: &response) }
        return response
    }

    /// The deletion has succeeded, so a failure here only leaves the headers out.
    private func nameBroken(in response: inout Response) async {
        let user = try? await call.principal()
        let found = try? await services.failingFast { [services, name] in
            let graph = ReferenceGraph(services)
            let users = try await graph.users(of: [name], includesCluster: false)
            return (visible: users.filter { graph.allows(user, toRead: $0) }.map(\.name), count: users.count)
        }
        guard let found, found.count > 0 else { return }
        response.headers[.named(Self.countHeader)] = "\(found.count)"
        guard !found.visible.isEmpty else { return }
        response.headers[.named(Self.namesHeader)] = found.visible.prefix(Self.nameLimit).joined(separator: ", ")
    }

    /// Runs a route of the applications in a transaction that a refusal undoes.
    private func edit(_ check: inout ChangeCheck, _ perform: () async throws -> Response) async throws -> Response {
        // A change of a user is never refused, and a flow's PUT saves only its draft.
        guard kind != "users", kind != "flows" || action != nil else { return try await perform() }
        try await check.begin(deleting: [], editing: [name])
        guard check.isNeeded else { return try await perform() }
        do {
            return try await services.asBatch {
                let response = try await perform()
                _ = try await check.finish()
                return response
            }
        } catch {
            call.responseHeaders[.eTag] = nil
            throw error
        }
    }

    private func checkInCluster(_ check: inout ChangeCheck, body: [UInt8]) async throws {
        guard let change = try await plannedChange(body: (try? JSONParser.parse(body)) ?? [:]),
            ClusterKind.mayAffectUsers(change)
        else { return }
        try await check.begin(deleting: [], editing: [name])
        _ = try await services.assuming([change]) { try await check.finish() }
    }

    /// Returns nil if the request has no effect on the live document, or if the cluster will refuse it.
    private func plannedChange(body: JSONValue) async throws -> EntryResult? {
        let cluster = services.cluster.client(forChannel: References.name)
        guard kind != "rules-schemas", kind != "members", body.members != nil,
            let stored = try await cluster.documentIfPresent(.configuration(DocumentKind(rawValue: kind), id))
        else { return nil }
        guard kind == "decision-tables" else { return EntryResult(kind: kind, id: id, before: stored, after: body) }
        guard stored["publishedVersion"] != nil else { return nil }
        func version(_ number: Int?) async throws -> JSONValue? {
            let version = try await cluster.documentIfPresent(.version(.decisionTables, id, number: number))
            return version?["document"]?.setting("division", to: stored["division"])
        }
        // Of a draft, only the division takes effect at once.
        let isDraft = !Self.publishing.contains(action ?? "")
        guard !isDraft || body["division"] != stored["division"], let live = try await version(nil) else { return nil }
        var after = isDraft ? live.setting("division", to: body["division"]) : stored["document"]
        if action == "rollback" {
            guard let number = body.int(at: "version"), (1...1_000_000).contains(number) else { return nil }
            after = try await version(number)
        }
        return after.map { EntryResult(kind: kind, id: id, before: live, after: $0) }
    }
}
