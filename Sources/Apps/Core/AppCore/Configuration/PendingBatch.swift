import ConfigurationBatches
import JSONDocuments
import Synchronization
import TandemSDK

/// The uncommitted batch of configuration changes that the current task is applying.
final class PendingBatch: Sendable {
    @TaskLocal static var current: PendingBatch?

    /// The cluster's plan, by kind and id.
    let clusterResults: [String: EntryResult]
    /// The signals to publish after the commit.
    let signals = Mutex<[Signal]>([])
    /// The ``ConfigurationStore/didCommit`` of each changed kind.
    let commitHandlers = Mutex<[String: @Sendable () async -> Void]>([:])

    init(clusterPlan: [EntryResult] = []) {
        clusterResults = Dictionary(clusterPlan.map { ($0.name, $0) }) { first, _ in first }
    }

    func didCommit(_ hub: Hub) async {
        for signal in signals.withLock({ $0 }) { hub.publish(signal) }
        for handler in commitHandlers.withLock({ $0 }).values { await handler() }
    }
}

extension TandemClient {
    /// The changes that the current batch has yet to make in the cluster; empty outside a batch.
    package var plannedChanges: [EntryResult] {
        PendingBatch.current?.clusterResults.values.filter { $0.outcome != .unchanged } ?? []
    }

    /// Returns the documents that the current batch writes, and nil for those that it deletes.
    package func plannedDocuments(of kind: String) -> [String: JSONValue?] {
        let changes = plannedChanges.filter { $0.kind == kind && $0.outcome != .refused }
        return Dictionary(changes.map { ($0.id, $0.document) }) { first, _ in first }
    }

    /// Reads one of the cluster's configuration documents to check a reference; `nil` if there is none.
    ///
    /// During a batch it returns the document as the batch will leave it, and an empty one for a refused entry.
    package func referencedDocument<Document: Decodable>(_ kind: String, _ id: String) async throws -> Document? {
        if let planned = PendingBatch.current?.clusterResults["\(kind)/\(id)"], planned.outcome != .unchanged {
            if planned.outcome == .deleted { return nil }
            return try TandemJSON.decode(Document.self, from: (planned.document ?? [:]).encoded)
        }
        do {
            return try await get([kind, id], as: Document.self)
        } catch let error as TandemError where error.status == 404 {
            return nil
        }
    }
}
