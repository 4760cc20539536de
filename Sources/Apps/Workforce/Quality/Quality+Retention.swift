import AppCore
import Database

extension Quality {
    package static let storedData: [DataKind] = [
        .withConversation(
            "quality_interactions", "evaluation_candidates", "evaluations", "surveys", "recording_pauses",
            "screen_pauses", "screen_coverage"),
        .recordings.tables(
            "quality_transcripts", "screen_parts", "screen_chunks", bound: "The period of its policy or conversation"
        )
        .files("SELECT bytes FROM screen_parts"),
        .journeys.sweeping(expiredMessages),
        .configured("quality_searches", "evaluation_form_versions"),
    ]

    /// A written transcript is a copy of messages, and expires with them unless a policy sets its period.
    private static let expiredMessages = ExpiryRule(
        "quality_transcripts",
        heldBy: [.conversation("SELECT conversation FROM quality_interactions WHERE id = interaction")], batchSize: 100
    ) {
        """
        interaction IN (
            SELECT id FROM quality_interactions AS old
            WHERE began < \($0) AND media NOT IN ('voice', 'callback') AND delete_at IS NULL
                AND (SELECT transcript->'lines'->0->>'time' FROM quality_transcripts AS own
                    WHERE own.interaction = old.id)::timestamptz < \($0)
                AND NOT \(sql: QualityPolicy.retains("old")))
        """
    }.deleting { batch in
        try await TranscriptStore(batch.services, in: batch.transaction)
            .deleteLines(before: batch.cutoff, where: batch.rows)
    }
}
