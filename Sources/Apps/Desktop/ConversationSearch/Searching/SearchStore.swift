import AppCore
import Database
import Labels
import Reporting
import TermSearch

/// Searches the index within a user's divisions.
struct SearchStore {
    /// The most unreadable or damaged conversations that a response names.
    private static let namedLimit = 20
    private static let columns: SQL = """
        conversation AS id, sort_key, division, state, media AS media_type, channel, queue, customer, subject,
        \(sql: SortKey.sqlTime) AS time, \(raw: ReportDimension.queue.label(of: "queue")) AS queue_name,
        agents[cardinality(agents)] AS agent,
        \(raw: ReportDimension.agent.label(of: "agents[cardinality(agents)]")) AS agent_name, NULL AS snippet,
        \(sql: ConversationLabels.json(of: "entry.conversation")) AS labels, has_gap, is_shortened
        """

    let services: Services

    /// Returns the newest matches, and the divisions that they are in.
    func search(_ request: SearchRequest, for user: Principal) async throws -> (SearchResults, divisions: [String]) {
        var facts = request.facts
        facts[.division] = user.visibleDivisions
        let filters: [SQL] = facts.sorted { $0.key.rawValue < $1.key.rawValue }.map { fact, values in
            "terms && \(values.map(fact.term))::text[]"
        }
        var rechecks = ["conversation = hit.id"] + request.text.rechecks
        // A removed label stays among the terms until the conversation is indexed again.
        if let labels = facts[.label] {
            rechecks.append("\(raw: ConversationLabels.ids(of: "entry.conversation")) && \(labels)::text[]")
        }
        let rows = try await SortKey.index.newest(
            where: (["true"] + request.text.conditions + filters).joined(" AND "), keys: request.keys,
            limit: request.limit + 1,
            result: """
                SELECT \(sql: Self.columns), \(sql: Shortlist.json(for: request.text)) AS shortlist
                FROM search_conversations AS entry WHERE \(sql: rechecks.joined(" AND "))
                """,
            in: services.database)
        let page = Array(rows.prefix(request.limit))
        var results = try await emptyResults(for: user)
        results.items = try page.decodeReadable(services) { row in
            var found = try row.decode(FoundConversation.self)
            found.snippet = try row.decode("shortlist", as: Shortlist.self).snippet(for: request.text)
            return found
        }
        results.nextCursor = rows.count > request.limit ? try page.last?.get("sort_key") : nil
        return (results, Set(try page.map { try $0.get("division", as: String.self) }).sorted())
    }

    private func emptyResults(for user: Principal) async throws -> SearchResults {
        let isVisible = user.isVisible("division")
        return try await services.database.query(
            """
            SELECT '[]' AS items, NULL AS next_cursor, \(sql: IndexScan.isFinished)
                    AND NOT EXISTS (SELECT FROM search_queue WHERE is_backlog AND failures = 0) AS is_index_complete,
                to_json(ARRAY(SELECT conversation FROM search_queue
                    WHERE failures > 0 AND (division IS NULL OR \(sql: isVisible)) ORDER BY 1 LIMIT \(Self.namedLimit)))
                    AS unreadable,
                to_json(ARRAY(SELECT conversation FROM search_conversations
                    WHERE has_gap AND \(sql: isVisible) ORDER BY division LIMIT \(Self.namedLimit))) AS with_gaps
            """)[0].decode()
    }
}
