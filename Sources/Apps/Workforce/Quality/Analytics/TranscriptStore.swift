import AppCore
import Database

/// The table `quality_transcripts`, and the search over it.
struct TranscriptStore {
    private struct Entry: Decodable {
        let interaction: Int
        let transcript: Transcript
    }

    /// The numbers of blocks that are searched in turn, before all the rest.
    private static let stages: [Int?] = [2, 16]

    let services: Services
    let database: any SQLExecutor

    init(_ services: Services, in transaction: Transaction? = nil) {
        self.services = services
        database = transaction ?? services.database
    }

    /// Returns an empty transcript if none is stored.
    func read(_ interaction: Int) async throws -> Transcript {
        try await database.query("SELECT transcript FROM quality_transcripts WHERE interaction = \(interaction)").first?
            .decode("transcript", as: Transcript.self) ?? Transcript()
    }

    func read(_ interactions: [Int]) async throws -> [Int: Transcript] {
        let entries = try await database.query(
            """
            SELECT interaction, transcript FROM quality_transcripts
            WHERE interaction = ANY(\(interactions.map { "\($0)" })::bigint[])
            """
        ).decodeReadable(Entry.self, key: "interaction", services)
        return Dictionary(entries.map { ($0.interaction, $0.transcript) }) { first, _ in first }
    }

    func save(_ transcript: Transcript, _ entry: SearchEntry, of interaction: Int) async throws {
        let text = try transcript.jsonText()
        try await database.query(
            """
            INSERT INTO quality_transcripts
            VALUES (\(interaction), \(text), \(entry.customerWords), \(entry.agentWords), \(entry.terms))
            ON CONFLICT (interaction) DO UPDATE SET transcript = excluded.transcript,
                customer_words = excluded.customer_words, agent_words = excluded.agent_words, terms = excluded.terms
            """)
    }

    func delete(_ interaction: Int) async throws {
        try await database.query("DELETE FROM quality_transcripts WHERE interaction = \(interaction)")
    }

    /// Returns one text for each transcript.
    func customerTextWithoutTopics(in sample: InteractionSample) async throws -> [String] {
        try await database.query(
            """
            SELECT left(string_agg(line->>'text', E'\\n'), 4000) AS said
            FROM quality_transcripts, json_array_elements(transcript->'lines') AS line
            WHERE interaction IN (\(sql: sample.ids)) AND line->>'speaker' = 'customer'
                AND json_array_length(line->'topics') = 0
            GROUP BY interaction ORDER BY interaction
            """
        ).map { try $0.get("said") }
    }

    func search(_ search: InteractionSearch, for user: Principal) async throws -> ItemList<QualityInteraction> {
        let before = search.cursor.flatMap(Int.init) ?? .max
        let filter: SQL = "\(sql: search.filter) AND \(sql: user.visibleRows)"
        let rows =
            search.wanted.isEmpty
            ? try await database.query(
                """
                SELECT \(sql: InteractionStore.columns) FROM quality_interactions
                WHERE id < \(before) AND \(sql: filter) ORDER BY id DESC LIMIT \(search.limit + 1)
                """
            )
            : try await find(search.wanted, where: filter, before: before, limit: search.limit + 1)
        return try ItemList(rows: rows, limit: search.limit, services)
    }

    /// Searches the newest blocks first, so that the time depends on the number of matches that are needed.
    private func find(
        _ queries: [ContentQuery], where filter: SQL, before cursor: Int, limit: Int
    ) async throws -> [Row] {
        try await services.database.transaction { transaction in
            let newest: Int? = try await transaction.query(
                "SELECT max(interaction) FROM quality_transcripts WHERE interaction < \(cursor)")[0].optional("max")
            guard let newest else { return [] }
            // The planner cannot know how rare a phrase is, so it is left only the index of terms.
            try await transaction.run("SET LOCAL enable_seqscan = off; SET LOCAL jit = off")
            var found: [Row] = []
            var end: Int = newest + 1
            for blocks in Self.stages + [nil] where found.count < limit && end > 0 {
                let last = (end - 1) / SearchEntry.blockSize
                let first = blocks.map { max(0, last + 1 - $0) } ?? 0
                let inBlocks: SQL = first == 0 ? "true" : "terms && \((first...last).map(SearchEntry.term))::text[]"
                found += try await transaction.query(
                    """
                    SELECT own.* FROM (
                        SELECT interaction FROM quality_transcripts
                        WHERE terms @> \(queries.flatMap(\.terms))::text[] AND \(sql: inBlocks)
                            AND interaction + 0 < \(end)
                            AND \(sql: queries.map(\.recheck).joined(" AND "))
                        ORDER BY interaction + 0 DESC OFFSET 0) AS hit,
                    LATERAL (SELECT \(sql: InteractionStore.columns) FROM quality_interactions
                    WHERE id = hit.interaction AND \(sql: filter) OFFSET 0) AS own
                    LIMIT \(limit - found.count)
                    """
                )
                end = first * SearchEntry.blockSize
            }
            return found
        }
    }
}
