import AppCore
import ConfigurationBatches
import Database
import Hummingbird
import JSONDocuments

/// "Used by", the check of a change's consequences, and alerts about broken documents.
package enum References: Feature {
    package static let name = "references"
    package static let isRequired = true
    package static let storedData: [DataKind] = [
        .configured("broken_documents"), .working.tables("reference_checks", bound: "Deleted once checked"),
    ]
    package static let transientTables = ["reference_checks"]
    package static let automaticTables = ["broken_documents"]
    package static let migrations = [
        """
        CREATE TABLE broken_documents (
            name text COLLATE "C" PRIMARY KEY,
            causes text[] NOT NULL,
            missing text[] NOT NULL
        );
        CREATE TABLE reference_checks (
            id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
            name text NOT NULL,
            stage text NOT NULL
        );
        """
    ]

    package static func declare(in declarations: inout Registry.Declarations) {
        declarations.provide((any ChangeGuard.Type).self, by: Self.self)
    }

    package static func personalData(_ services: Services) -> (any PersonalData)? { nil }

    package static func didDeleteUser(_ id: String, _ services: Services, in transaction: Transaction) async throws {
        try await didChange("users", id, isNew: false, services, in: transaction)
    }

    package static func install(in registry: inout Registry, _ services: Services) {
        registry.routes += ReferenceRoutes.routes
        // An instance checks only the kinds that it runs, so one without flows leaves the work to the others.
        guard registry.batchKinds.contains(where: { ($0 as? any ReferenceSource)?.kind.id == "flows" }) else { return }
        registry.jobs += BreakageWatch(services: services).jobs
        registry.startupJobs.append(BreakageWatch.sweepJob)
        registry.feedConsumers.append(ClusterChanges(services: services))
    }
}

extension References: ChangeGuard {
    package static func guarding(
        _ call: Call, at segments: [String], forwarding body: [UInt8]?, _ perform: () async throws -> Response
    ) async throws -> Response {
        try await RequestGuard.run(call, at: segments, forwarding: body, perform)
    }

    package static func prepare(
        _ batch: ApplyRequest, plan: [EntryResult], by user: Principal, _ services: Services
    ) async throws -> BatchCheck {
        var check = ChangeCheck(services, user: user)
        let planned = Dictionary(plan.map { ($0.name, $0) }) { first, _ in first }
        let edits = batch.entries.filter {
            $0.document != nil && planned[$0.name].map(ClusterKind.mayAffectUsers) ?? true
        }
        try await check.begin(
            deleting: batch.entries.filter { $0.document == nil }.map(\.name), editing: edits.map(\.name))
        return { [check] results in
            guard results.contains(where: { $0.outcome != .unchanged }) else { return [:] }
            return try await check.finish(hasRefusals: results.contains { $0.outcome == .refused })
        }
    }

    package static func didChange(
        _ kind: String, _ id: String, isNew: Bool, _ services: Services, in transaction: Transaction
    ) async throws {
        try await BreakageWatch(services: services).note(["\(kind)/\(id)"], of: kind, areNew: isNew, in: transaction)
    }
}
