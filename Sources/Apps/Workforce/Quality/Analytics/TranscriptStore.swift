import AppCore
import Database
import Foundation
import TermSearch

/// The table `quality_transcripts`, and the search over it.
struct TranscriptStore {
    private struct Entry: Decodable {
        let interaction: Int
        let transcript: Transcript
    }

    /// The line of a transcript that a search result shows.
    struct ShownLine: Decodable {
        let interaction: Int
        let position: Int
        let line: TranscriptLine
    }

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

    /// A transcript that has no other line, or cannot be read, is deleted.
    func deleteLines(before time: Date, where condition: SQL) async throws {
        let ids: [Int] = try await database.query("SELECT interaction FROM quality_transcripts WHERE \(sql: condition)")
            .map { try $0.get("interaction") }
        let transcripts = try await read(ids)
        for id in ids {
            var transcript = transcripts[id] ?? Transcript()
            transcript.lines.removeAll { $0.time < time }
            if transcript.lines.isEmpty {
                try await delete(id)
            } else {
                try await save(transcript, SearchEntry(transcript.lines, interaction: id), of: id)
            }
        }
    }

    /// Indexes some outdated transcripts again, and returns the last id, or nil if there is none after the cursor.
    func reindexOutdated(after cursor: Int, limit: Int) async throws -> Int? {
        let ids: [Int] = try await database.query(
            """
            SELECT interaction FROM quality_transcripts WHERE \(raw: SearchEntry.isOutdated) AND interaction > \(cursor)
            ORDER BY interaction LIMIT \(limit) FOR UPDATE
            """
        ).map { try $0.get("interaction") }
        for (id, transcript) in try await read(ids) {
            try await save(transcript, SearchEntry(transcript.lines, interaction: id), of: id)
        }
        return ids.last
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

    /// Returns of each transcript the line with the words, or else the first with a topic, or else the customer's first.
    /// PostgreSQL chooses it by the stored words, so that no other line is sent.
    func shownLines(of interactions: [Int], for search: InteractionSearch) async throws -> [Int: ShownLine] {
        let said: [SQL] = ["customer", "agent"].map { speaker in
            """
            SELECT '\(raw: speaker)' AS speaker, * FROM unnest(string_to_array(\(raw: speaker)_words, '|'))
                WITH ORDINALITY AS own (words, turn)
            """
        }
        let hasTopic: SQL = search.topics.isEmpty ? "false" : "(line->'topics')::jsonb ?| \(search.topics)::text[]"
        let lines = try await database.query(
            """
            SELECT interaction, place - 1 AS position, line FROM quality_transcripts, LATERAL (
                SELECT place, line FROM (
                    SELECT place, line, speaker, \(sql: search.wanted.first?.lineScore ?? "0") AS score,
                        \(sql: hasTopic) AS has_topic
                    FROM (SELECT place, line, line->>'speaker' AS speaker,
                            row_number() OVER (PARTITION BY line->>'speaker' ORDER BY place) AS turn
                        FROM json_array_elements(CASE WHEN json_typeof(transcript->'lines') = 'array'
                            THEN transcript->'lines' END) WITH ORDINALITY AS own (line, place)) AS numbered
                    LEFT JOIN (\(sql: said.joined(" UNION ALL "))) AS said USING (speaker, turn)) AS scored
                WHERE score > 0 OR has_topic OR speaker = 'customer'
                ORDER BY score DESC, (score = 0 AND has_topic) DESC, place LIMIT 1) AS best
            WHERE interaction = ANY(\(interactions.map { "\($0)" })::bigint[])
            """
        ).decodeReadable(ShownLine.self, key: "interaction", services)
        return Dictionary(lines.map { ($0.interaction, $0) }) { first, _ in first }
    }

    private func find(
        _ queries: [ContentQuery], where filter: SQL, before cursor: Int, limit: Int
    ) async throws -> [Row] {
        try await SearchEntry.index.newest(
            where: "terms @> \(queries.flatMap(\.terms))::text[] AND \(sql: queries.map(\.recheck).joined(" AND "))",
            keys: 0..<max(0, cursor), limit: limit,
            result: """
                SELECT \(sql: InteractionStore.columns) FROM quality_interactions
                WHERE id = hit.id AND \(sql: filter)
                """,
            in: services.database)
    }
}
