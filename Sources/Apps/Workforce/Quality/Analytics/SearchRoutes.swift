import AppCore
import Database
import Foundation
import JSONDocuments

/// Finds interactions by their words, topics, sentiment and facts.
struct SearchRoutes: Sendable {
    private struct InteractionSearch: APIModel {
        private static let ids = FieldRule(.identifier, standard: [], count: 0...50)
        private static let score = FieldRule(.integer(-100...100))
        static let rules = [
            "content": FieldRule(note: "All must apply.", standard: [], count: 0...5),
            "criteria": FieldRule(standard: [:]), "flows": ids,
            "topics": FieldRule(.identifier, note: "At least one of them.", standard: [], count: 0...50),
            "withoutTopics": ids,
            "minimumSentiment": score, "maximumSentiment": score, "minimumTrend": score, "maximumTrend": score,
            "limit": FieldRule(.integer(1...100), standard: 25), "cursor": FieldRule(.text(1...18)),
        ]

        let content: [ContentQuery]
        let criteria: PolicyCriteria
        let flows: [String]
        let topics: [String]
        let withoutTopics: [String]
        let minimumSentiment: Int?
        let maximumSentiment: Int?
        let minimumTrend: Int?
        let maximumTrend: Int?
        let limit: Int
        let cursor: String?

        func problems() -> [FieldProblem] {
            let empty = content.enumerated().filter { !$1.hasWords }.map {
                FieldProblem("/content/\($0.offset)/text", "must have a word")
            }
            return empty
                + (Int(cursor ?? "0") == nil ? [FieldProblem("/cursor", "is not one that this search returned")] : [])
        }

        /// Everything but the words that must occur.
        var filter: SQL {
            var parts: [SQL] = ["NOT is_new", criteria.sql(in: nil)]
            if !flows.isEmpty { parts.append("flow = ANY(\(flows))") }
            if !topics.isEmpty { parts.append("topics && \(topics)::text[]") }
            if !withoutTopics.isEmpty { parts.append("NOT topics && \(withoutTopics)::text[]") }
            let bounds = [
                ("sentiment >=", minimumSentiment), ("sentiment <=", maximumSentiment), ("trend >=", minimumTrend),
                ("trend <=", maximumTrend),
            ]
            for case (let comparison, let value?) in bounds { parts.append("\(raw: comparison) \(value)") }
            for query in content where query.match == .notSimilar {
                parts.append(
                    "coalesce((SELECT NOT (terms @> \(query.terms)::text[] AND \(sql: query.recheck)) FROM quality_transcripts WHERE interaction = id), false)"
                )
            }
            return parts.joined(" AND ")
        }
    }

    private struct InteractionHit: APIModel {
        static let rules = [
            "passage": FieldRule(note: "The line with the words or the topic, or else the customer's first."),
            "line": FieldRule(note: "Its position."),
        ]
        let interaction: QualityInteraction
        let line: Int?
        let passage: TranscriptLine?
    }

    private struct SavedSearch: APIModel {
        static let rules = [
            "id": FieldRule(.identifier), "name": FieldRule(.text(1...100)),
            "query": FieldRule(.text(0...4_000), note: "The query of the search page's URL."),
        ]
        let id: String?
        let name: String
        let query: String
    }

    private static let savedLimit = 100
    /// The numbers of blocks that are searched in turn, before all the rest.
    private static let stages: [Int?] = [2, 16]

    let stores: QualityStores
    private var database: Database { stores.services.database }

    var routes: [Route] {
        let access = Access.permission(.reviewQuality)
        return [
            Route(
                .post, "/quality-interactions/search", "Find interactions, newest first", access: access,
                handler: search),
            Route(.get, "/saved-searches", "List your saved searches", access: access) { _, user in
                ItemList(
                    try await database.query("SELECT * FROM quality_searches WHERE owner = \(user.id) ORDER BY name")
                        .map {
                            try SavedSearch(id: $0.get("id"), name: $0.get("name"), query: $0.get("query"))
                        })
            },
            Route(.put, "/saved-searches/{id}", "Save a search", access: access) { (call, user, search: SavedSearch) in
                let rows = try await database.query(
                    """
                    INSERT INTO quality_searches SELECT \(user.id), \(call["id"]), \(search.name), \(search.query)
                    WHERE (SELECT count(*) FROM quality_searches WHERE owner = \(user.id) AND id <> \(call["id"])) < \(Self.savedLimit)
                    ON CONFLICT (owner, id) DO UPDATE SET name = excluded.name, query = excluded.query RETURNING 1
                    """)
                guard !rows.isEmpty else { throw Problem.conflict("You can save at most \(Self.savedLimit) searches.") }
                return SavedSearch(id: call["id"], name: search.name, query: search.query)
            },
            Route(.delete, "/saved-searches/{id}", "Delete a saved search", access: access) { call, user in
                try await database.query("DELETE FROM quality_searches WHERE owner = \(user.id) AND id = \(call["id"])")
                return NoContent()
            },
        ]
    }

    @Sendable private func search(
        _ call: Call, _ user: Principal, _ search: InteractionSearch
    ) async throws -> ItemList<InteractionHit> {
        let before = search.cursor.flatMap(Int.init) ?? .max
        let (wanted, filter) = (
            search.content.filter { $0.match != .notSimilar },
            "\(sql: search.filter) AND \(sql: user.visibleRows)" as SQL
        )
        let found =
            wanted.isEmpty
            ? try await QualityInteraction.all(
                where: "id < \(before) AND \(sql: filter) ORDER BY id DESC LIMIT \(search.limit + 1)", in: database)
            : try await find(wanted, where: filter, before: before, limit: search.limit + 1)
        let rows = try await database.query(
            "SELECT interaction, transcript FROM quality_transcripts WHERE interaction = ANY(\(found.map { "\($0.id)" })::bigint[])"
        )
        let transcripts: [Int: Transcript] = Dictionary(
            try rows.map { try ($0.get("interaction"), $0.json("transcript")) }
        ) { first, _ in first }
        let hits = found.map { interaction in
            let lines = transcripts[interaction.id]?.lines ?? []
            let line =
                wanted.first?.bestLine(in: lines) ?? lines.firstIndex {
                    $0.topics.contains(where: search.topics.contains)
                } ?? lines.firstIndex { $0.speaker == .customer }
            return InteractionHit(interaction: interaction, line: line, passage: line.map { lines[$0] })
        }
        return ItemList(hits, limit: search.limit) { "\($0.interaction.id)" }
    }

    /// Searches the newest blocks first, so that the time depends on the number of matches that are needed.
    private func find(
        _ queries: [ContentQuery], where filter: SQL, before cursor: Int, limit: Int
    ) async throws -> [QualityInteraction] {
        try await database.transaction { transaction in
            let newest: Int? = try await transaction.query(
                "SELECT max(interaction) FROM quality_transcripts WHERE interaction < \(cursor)")[0].optional("max")
            guard let newest else { return [] }
            // The planner cannot know how rare a phrase is, so it is left only the index of terms.
            try await transaction.run("SET LOCAL enable_seqscan = off; SET LOCAL jit = off")
            var (found, end): ([QualityInteraction], Int) = ([], newest + 1)
            for blocks in Self.stages + [nil] where found.count < limit && end > 0 {
                let last = (end - 1) / SearchEntry.blockSize
                let first = blocks.map { max(0, last + 1 - $0) } ?? 0
                let inBlocks: SQL = first == 0 ? "true" : "terms && \((first...last).map(SearchEntry.term))::text[]"
                found += try await transaction.query(
                    """
                    SELECT own.* FROM (
                        SELECT interaction FROM quality_transcripts
                        WHERE terms @> \(queries.flatMap(\.terms))::text[] AND \(sql: inBlocks) AND interaction + 0 < \(end)
                            AND \(sql: queries.map(\.recheck).joined(" AND "))
                        ORDER BY interaction + 0 DESC OFFSET 0) AS hit,
                    LATERAL (SELECT \(raw: QualityInteraction.columns) FROM quality_interactions WHERE id = hit.interaction AND \(sql: filter) OFFSET 0) AS own
                    LIMIT \(limit - found.count)
                    """
                ).map(QualityInteraction.init)
                end = first * SearchEntry.blockSize
            }
            return found
        }
    }
}
