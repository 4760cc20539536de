import Alerts
import AppCore
import Database
import Foundation

/// Inspects the users of every changed document, stores their faults, and raises or resolves their alerts.
///
/// A change schedules the job of its own kind, because the transactions of two kinds must not wait for one row. That
/// job finds the users. One further job inspects them, so that an older result never replaces a newer one.
struct BreakageWatch {
    static let sweepJob = "references.sweep"
    private static let usersJob = "references.users"
    private static let inspectionJob = "references.inspect"
    /// The two planes commit a batch at different moments, and a script may need several requests.
    private static let settlingTime: TimeInterval = 2
    private static let sweepInterval: TimeInterval = 86_400
    private static let changeBatch = 500
    private static let inspectionBatch = 25
    private static let brokenLimit = 100_000
    /// Precedes the name of a new document while it waits.
    private static let newMark = "+"

    let services: Services

    var jobs: [JobKind] {
        [
            JobKind(Self.usersJob, .atLeastOnce(attempts: .max)) { try await findUsers(ofChanged: $0.key) },
            JobKind(Self.inspectionJob, .atLeastOnce(attempts: .max)) { _ in try await inspect() },
            JobKind(Self.sweepJob, every: Self.sweepInterval) { _ in try await sweep() },
        ]
    }

    /// Notes changed or deleted documents of one kind.
    /// - Parameter areNew: such documents have no users, other than those that have missed them.
    func note(_ names: [String], of kind: String, areNew: Bool, in database: any SQLExecutor) async throws {
        let store = BreakageStore(database: database)
        var names = names
        if areNew {
            let mayBeBroken = ReferenceGraph(services).source(kind).map(Self.isWatched) ?? false
            if !mayBeBroken, try await store.waiters(for: names).isEmpty { return }
            names = names.map { Self.newMark + $0 }
        }
        try await store.enqueue(names, at: kind)
        try await services.jobs.schedule(Self.usersJob, key: kind, at: services.now + Self.settlingTime, in: database)
    }

    /// The cluster keeps its own references whole, and a membership cannot break.
    private static func isWatched(_ source: any ReferenceSource) -> Bool {
        !(source is ClusterKind) && source.referenceFields.contains { $0.strength != .membership }
    }

    private func findUsers(ofChanged kind: String) async throws -> JobKind.Outcome {
        let store = BreakageStore(database: services.database)
        let (ids, marked) = try await store.waiting(at: kind, limit: Self.changeBatch)
        let changed = marked.filter { !$0.hasPrefix(Self.newMark) }
        let all = marked.map { String($0.trimmingPrefix(Self.newMark)) }
        let graph = ReferenceGraph(services)
        let mended = try await store.waiters(for: all)
        var names = try await mended + graph.dependents(of: changed.union(mended))
        if graph.source(kind).map(Self.isWatched) == true { names += all }
        try await enqueue(names, dequeuing: ids)
        return ids.count == Self.changeBatch ? .again(at: services.now) : .done
    }

    private func sweep() async throws -> JobKind.Outcome {
        var names = try await BreakageStore(database: services.database).broken(limit: Self.brokenLimit).map(\.name)
        for source in ReferenceGraph(services).sources where Self.isWatched(source) {
            names += try await source.allIDs().map { "\(source.kind.id)/\($0)" }
        }
        try await enqueue(names)
        return .recur
    }

    private func enqueue(_ names: [String], dequeuing ids: [Int] = []) async throws {
        try await services.database.transaction { transaction in
            let store = BreakageStore(database: transaction)
            try await store.dequeue(ids)
            guard !names.isEmpty else { return }
            try await store.enqueue(Set(names).sorted(), at: BreakageStore.inspection)
            try await services.jobs.schedule(Self.inspectionJob, key: "", at: services.now, in: transaction)
        }
    }

    private func inspect() async throws -> JobKind.Outcome {
        let store = BreakageStore(database: services.database)
        let (ids, names) = try await store.waiting(at: BreakageStore.inspection, limit: Self.inspectionBatch)
        let inspection = Inspection(services)
        _ = try await inspection.graph.outlines(names)
        for name in names.sorted() where inspection.graph.source(QualifiedID(name).kind) != nil {
            var document = try await inspection.graph.outline(name)
            var faults: [Fault] = []
            do {
                faults = try await lastingFaults(of: document, inspection)
                if !faults.isEmpty {
                    // Since the batch was read, the document may have dropped a reference whose target is now deleted.
                    let fresh = Inspection(services)
                    document = try await fresh.graph.outline(name)
                    faults = try await lastingFaults(of: document, fresh)
                }
            } catch  where Problem(error).status < 503 && Problem(error).status != 429 {
                // One document must not hold up the others.
                services.failures.report("the references of a document cannot be checked", error, ["name": "\(name)"])
                continue
            }
            try await record(name, document, faults, inspection.graph)
        }
        try await store.dequeue(ids)
        return ids.count == Self.inspectionBatch ? .again(at: services.now) : .done
    }

    private func lastingFaults(of document: DocumentOutline?, _ inspection: Inspection) async throws -> [Fault] {
        guard let document else { return [] }
        return try await services.assuming([]) { try await inspection.lastingFaults(of: document) }
    }

    private func record(
        _ name: String, _ document: DocumentOutline?, _ faults: [Fault], _ graph: ReferenceGraph
    ) async throws {
        let inbox = AlertInbox(services)
        let key = "references/\(name)"
        let object = QualifiedID(name)
        let isIdle = try await graph.source(object.kind)?.isIdle(object.id) ?? false
        let isOff = isIdle || document?.isSwitchedOn == false
        try await services.database.transaction { transaction in
            let causes = faults.map(\.sentence)
            let hasChanged = try await BreakageStore(database: transaction).record(
                name, causes: causes, missing: faults.compactMap(\.missing))
            if hasChanged || isOff { try await inbox.resolve(key, in: transaction) }
            guard let document, !isOff, !causes.isEmpty else { return }
            let servesCustomers = document.kind == "flows" || document.references.contains { $0.work != .none }
            let alert = Alert(
                key: key, severity: servesCustomers ? .critical : .warning,
                title: "The \(graph.singular(document.kind)) “\(document.title ?? document.id)” is broken",
                detail: causes.joined(separator: " "), link: DocumentPage.path(document.kind, document.id),
                audience: .permission(.receiveSystemAlerts, division: document.division))
            try await inbox.raise(alert, in: transaction)
        }
    }
}
