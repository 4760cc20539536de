import AppCore
import Bots
import Database
import Foundation
import LanguageModels
import TandemSDK
import TextAnalysis

/// Replaces the summaries that may quote a redacted message. They are emptied at once, and then extracted again from
/// the remaining messages.
struct SummaryRedaction: Sendable {
    private static let jobKind = "assist.rewrite"

    let services: Services

    func apply(_ redactions: [Redaction], of conversation: String, in transaction: Transaction) async throws {
        guard let time = redactions.lastTextChange else { return }
        try await transaction.query("DELETE FROM assist_examples WHERE conversation = \(conversation)")
        // One that was stored just after the redaction may have been written before it.
        let rows = try await transaction.query(
            """
            UPDATE assist_summaries SET text = \(Redaction.placeholder), reason = '', resolution = '',
                is_from_model = false, is_edited = false, redacted_at = \(time)
            WHERE conversation = \(conversation) AND has_text AND (redacted_at IS NULL OR redacted_at < \(time))
                AND (started_at <= \(time) OR (started_at <= \(time + Redactions.settlingTime) AND NOT is_edited))
            RETURNING id
            """)
        guard !rows.isEmpty else { return }
        try await services.jobs.schedule(Self.jobKind, key: conversation, at: services.now, in: transaction)
    }

    var job: JobKind {
        JobKind(Self.jobKind, .atLeastOnce(attempts: 20)) { job in
            let cluster = services.cluster.client(forChannel: Assist.name)
            let rows = try await services.database.query(
                """
                SELECT segment, redacted_at::text AS round FROM assist_summaries
                WHERE conversation = \(job.key) AND text = \(Redaction.placeholder)
                """)
            guard let conversation = try await cluster.conversationIfPresent(job.key) else { return .done }
            for row in rows {
                let id: String = try row.get("segment")
                let round: String? = try row.optional("round")
                guard let segment = conversation.segments.first(where: { $0.id == id }) else { continue }
                let messages = try await conversation.messages(upTo: segment, by: cluster, services)
                let summary = await SummaryWriter(messages, responder: "agent", name: "Agent").write(
                    with: nil, codes: [:]
                ).summary
                try await services.database.query(
                    """
                    UPDATE assist_summaries
                    SET text = \(summary.text), reason = \(summary.reason), resolution = \(summary.resolution)
                    WHERE segment = \(id) AND text = \(Redaction.placeholder) AND redacted_at = \(round)::timestamptz
                    """)
            }
            services.hub.publish(BotSession.signal(for: job.key))
            return .done
        }
    }
}
