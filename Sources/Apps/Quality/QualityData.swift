import AppCore
import Database

/// Erases and exports interactions with their transcripts, evaluations, surveys and screen recordings.
struct QualityData: PersonalData {
    let services: Services

    func conversations(after cursor: String, limit: Int) -> SQL {
        let parts: [SQL] = ["quality_interactions", "screen_parts", "recording_pauses"].map {
            "(SELECT DISTINCT conversation COLLATE \"C\" FROM \(raw: $0) WHERE conversation COLLATE \"C\" > \(cursor) ORDER BY 1 LIMIT \(limit))"
        }
        return "\(sql: parts.joined(" UNION ")) ORDER BY 1 LIMIT \(limit)"
    }

    func erase(_ conversations: [String], in transaction: Transaction) async throws {
        let isTheirs: SQL = "conversation = ANY(\(conversations))"
        try await ScreenParts(services: services).delete(where: isTheirs, in: transaction)
        try await transaction.query("DELETE FROM recording_pauses WHERE \(sql: isTheirs)")
        let rows = try await transaction.query("DELETE FROM quality_interactions WHERE \(sql: isTheirs) RETURNING id")
        try await services.jobs.delete(InteractionJob.name, keys: rows.map { try $0.get("id") }, in: transaction)
    }

    func export(_ conversations: [String], limit: Int) -> KeyValuePairs<String, SQL> {
        [
            "analysedTranscripts": """
            SELECT json_build_object('conversation', conversation, 'sentiment', sentiment, 'topics', topics, 'lines', transcript->'lines') AS item
            FROM quality_interactions JOIN quality_transcripts ON interaction = id WHERE conversation = ANY(\(conversations)) ORDER BY id LIMIT \(limit)
            """,
            "surveys": """
            SELECT json_build_object('conversation', conversation, 'answeredAt', answered_at, 'answers', answers) AS item
            FROM surveys WHERE interaction IN (SELECT id FROM quality_interactions WHERE conversation = ANY(\(conversations))) LIMIT \(limit)
            """,
        ]
    }
}
