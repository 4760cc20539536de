import Database
import Foundation

/// A migration of stored documents to a form that the previous release cannot run. It waits for the version floor.
package struct ConfigurationCorrection<Kind: ConfigurationKind>: Sendable {
    private static var floorInterval: TimeInterval { 60 }

    private let name: String
    private let script: String

    /// - Parameter name: the kind of its job.
    package init(_ name: String, script: String) {
        self.name = name
        self.script = script
    }

    /// Schedules the job. It belongs among the feature's migrations.
    package var migration: String {
        """
        INSERT INTO jobs (kind, key, run_at)
        SELECT '\(name)', '', now() WHERE EXISTS (SELECT FROM configuration WHERE kind = '\(Kind.info.path)')
        ON CONFLICT DO NOTHING
        """
    }

    package func job(_ services: Services) -> JobKind {
        JobKind(name, .atLeastOnce(attempts: .max)) { _ in try await run(services) }
    }

    private func run(_ services: Services) async throws -> JobKind.Outcome {
        if try await services.cluster.isUpgrading() { return .again(at: services.now + Self.floorInterval) }
        let topic = ConfigurationStore<Kind>.topic
        try await services.database.transaction { transaction in
            try await transaction.lock(topic)
            try await transaction.run(script)
            try await services.hub.publish(Signal("changed", on: topic), onCommitOf: transaction)
        }
        return .done
    }
}
