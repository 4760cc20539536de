import AppCore
import Database
import JSONDocuments
import TextAnalysis

/// Stores one summary and one prediction of codes for each agent's segment.
struct SummaryStore {
    struct WrapUp {
        /// Nil if the copilot only predicts codes.
        let summary: SegmentSummary?
        let predictedCodes: [String]

        fileprivate init(_ row: Row) throws {
            summary = try row.get("has_text") ? row.decode(SegmentSummary.self) : nil
            predictedCodes = try row.decode("predicted")
        }
    }

    private static let columns: SQL = "*, started_at AS created_at"

    let services: Services

    /// Returns a conversation's latest summaries, oldest first.
    func summaries(of conversation: String) async throws -> [SegmentSummary] {
        try await services.database.query(
            """
            SELECT \(sql: Self.columns) FROM assist_summaries WHERE conversation = \(conversation) AND has_text
            ORDER BY id DESC LIMIT 100
            """
        ).decodeReadable(SegmentSummary.self, services).reversed()
    }

    func wrapUp(of segment: String) async throws -> WrapUp? {
        try await services.database.query(
            "SELECT \(sql: Self.columns) FROM assist_summaries WHERE segment = \(segment)"
        ).first.map(WrapUp.init)
    }

    /// Returns the stored wrap-up, which is the earlier one if the segment already has one.
    func insert(
        _ summary: Summary, isFromModel: Bool, predicted: [String], for turn: AgentTurn,
        of own: (id: String, copilot: Copilot)
    ) async throws -> WrapUp {
        let row = try await services.database.transaction { transaction in
            try await ErasedConversations.refuse(turn.conversation.id, in: transaction)
            return try await transaction.query(
                """
                INSERT INTO assist_summaries (conversation, segment, agent, copilot, division, has_text, text, reason,
                    resolution,
                    is_from_model, predicted, started_at)
                VALUES (\(turn.conversation.id), \(turn.segment.id), \(turn.segment.agent), \(own.id),
                    \(turn.conversation.division),
                    \(own.copilot.summary), \(summary.text), \(summary.reason), \(summary.resolution), \(isFromModel),
                    \(JSONValue.list(predicted.map(JSONValue.text)).encodedText), \(services.now))
                ON CONFLICT (segment) DO UPDATE SET segment = excluded.segment RETURNING \(sql: Self.columns)
                """)[0]
        }
        return try WrapUp(row)
    }

    /// Returns nil if the segment has no summary.
    func edit(segment: String, to summary: Summary) async throws -> SegmentSummary? {
        let texts: SQL = "(\(summary.text), \(summary.reason), \(summary.resolution))"
        return try await services.database.query(
            """
            UPDATE assist_summaries SET is_edited = is_edited OR (text, reason, resolution) <> \(sql: texts),
                (text, reason, resolution) = \(sql: texts)
            WHERE segment = \(segment) AND has_text RETURNING \(sql: Self.columns)
            """
        ).first?.decode()
    }

    /// Records the wrap-up code that the agent chose.
    func choose(_ code: String, for segment: String, in transaction: Transaction) async throws {
        try await transaction.query("UPDATE assist_summaries SET chosen = \(code) WHERE segment = \(segment)")
    }
}
