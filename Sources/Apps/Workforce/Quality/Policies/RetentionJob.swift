import AppCore
import Database
import Foundation
import TandemSDK

/// Makes the cluster keep a conversation until the last date of its retaining policies. Its recordings go with it.
///
/// The key is a conversation's id.
struct RetentionJob {
    static let name = "quality.retain"
    /// Covers the interactions that ended before this job existed, also those of a restored backup.
    static let migration = """
        INSERT INTO jobs (kind, key, run_at)
        SELECT DISTINCT 'quality.retain', conversation, now() FROM quality_interactions
        WHERE storage <> 'deleted' AND policies <> '{}' AND (delete_at IS NOT NULL OR policies && ARRAY(
            SELECT id COLLATE "default" FROM configuration
            WHERE kind = 'quality-policies' AND document->>'retain' IS NOT NULL))
        ON CONFLICT DO NOTHING
        """
    private static let floorInterval: TimeInterval = 60

    let services: Services

    var kind: JobKind {
        JobKind(Self.name, .atLeastOnce(attempts: .max), ownSlots: 2, isInteractive: true, run: run)
    }

    func schedule(_ conversation: String, in transaction: Transaction) async throws {
        try await services.jobs.schedule(Self.name, key: conversation, at: services.now, in: transaction)
    }

    @Sendable private func run(_ job: Job) async throws -> JobKind.Outcome {
        let end = try await endOfRetention(of: job.key)
        let isRetained = end > services.now
        do {
            try await services.retentionClient.setRetention(isRetained, ofConversation: job.key)
        } catch let error as TandemError where error.status == 404 || error.status == 422 {
            // The version floor is below 4, or a restore has yet to add the conversation.
            return isRetained ? .again(at: services.now + Self.floorInterval) : .done
        }
        return isRetained && end < .distantFuture ? .again(at: end) : .done
    }

    private func endOfRetention(of conversation: String) async throws -> Date {
        let row = try await services.database.query(
            """
            SELECT max(delete_at) AS latest,
                coalesce(bool_or(delete_at IS NULL AND \(sql: QualityPolicy.retains("old"))), false) AS is_for_ever
            FROM quality_interactions AS old WHERE conversation = \(conversation) AND storage <> 'deleted'
            """)[0]
        return try row.get("is_for_ever") ? .distantFuture : row.optional("latest") ?? .distantPast
    }
}

extension QualityPolicy {
    /// Returns the condition that a row of `quality_interactions` has matched a retaining policy.
    static func retains(_ row: SQL) -> SQL {
        """
        EXISTS (SELECT FROM configuration AS policy WHERE policy.kind = \(info.path)
            AND policy.id = ANY(\(sql: row).policies) AND policy.document->>'retain' IS NOT NULL)
        """
    }
}
