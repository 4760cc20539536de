import AppCore
import Database
import JSONDocuments
import TandemSDK

/// The search routes. The index proposes candidates, and the cluster checks them with the caller's own token.
enum SearchRoutes {
    struct FoundCustomer: APIModel {
        let id: String
        let name: String?
        let segment: String?
        let emails: [String]
        let phones: [String]
    }

    struct CustomerSearchResult: APIModel {
        static let rules = [
            "hasMore": FieldRule(note: "More customers match than the limit allows."),
            "isIndexComplete": FieldRule(note: "If false, only a whole identifier is certain to be found."),
        ]

        let items: [FoundCustomer]
        let hasMore: Bool
        let isIndexComplete: Bool
    }

    private struct VisibleCustomers: Decodable {
        let items: [FoundCustomer]
        let divisions: [String]?
    }

    private static let defaultLimit = 20
    /// The most matches that are ranked, and the most of those that the cluster is asked about.
    private static let rankedLimit = 2_000
    private static let checkedLimit = 150
    private static let query: [Schema.Field] = [
        .optional("q", .text(0...200), "Parts of a name, mail address, phone number, handle or external id."),
        .optional("limit", .integer(1...50), standard: .integer(Int64(defaultLimit))),
    ]
    private static let linking = Access<Principal>(.roles([.admin, .supervisor, .agent, .integration, .compliance])) {
        try await $0.principal()
    }

    static let routes = [
        Route(.get, "/customer-search", "Search customers", access: .permission(.searchCustomers), query: query) {
            try await search($0, as: $1, conversation: nil)
        },
        Route(
            .get, "/conversations/{id}/customer-search", "Search the customers to whom a conversation can be linked",
            access: linking, query: query
        ) { try await search($0, as: $1, conversation: $0["id"]) },
    ]

    private static func search(
        _ call: Call, as user: Principal, conversation: String?
    ) async throws -> CustomerSearchResult {
        let (cluster, database) = (call.services.cluster.client(for: user), call.services.database)
        let (text, limit) = (call.query["q"] ?? "", call.query["limit"].flatMap { Int($0) } ?? defaultLimit)
        func visible(_ name: String, _ value: String?) async throws -> VisibleCustomers {
            try await cluster.get(["customer-matches"], query: [name: value, "conversation": conversation])
        }
        // The cluster knows the country's numbering plan, and customers that the index has not reached yet.
        let exact = try await visible("identifier", text.isEmpty ? nil : text)
        var (found, rest, isComplete) = (exact.items, ArraySlice<String>(), false)
        do {
            let isCurrent = try await CustomerIndex(services: call.services).catchUp()
            rest = try await candidates(text, in: exact.divisions, database)[...]
            isComplete = isCurrent
        } catch DatabaseError.unavailable {
            // Agents keep working without the database, with exact matches.
        }
        rest.removeAll { id in found.contains { $0.id == id } }
        while found.count < limit, !rest.isEmpty {
            let batch = rest.prefix(limit - found.count)
            rest = rest.dropFirst(batch.count)
            let known = Set(found.map(\.id))
            found += try await visible("ids", batch.joined(separator: ",")).items.filter { !known.contains($0.id) }
        }
        return CustomerSearchResult(
            items: Array(found.prefix(limit)), hasMore: found.count + rest.count > limit, isIndexComplete: isComplete)
    }

    /// Ranks whole words before the starts of words, and those before other parts.
    private static func candidates(
        _ text: String, in divisions: [String]?, _ database: Database
    ) async throws -> [String] {
        let patterns = SearchText.patterns(text)
        guard !patterns.isEmpty else { return [] }
        var conditions = patterns.map { pattern -> SQL in "text ~ \(pattern)" }
        if let divisions {
            // A customer without any division belongs to all.
            conditions.append(
                """
                (SELECT coalesce(bool_or(division = ANY(\(divisions + [""]))), true) FROM customer_index AS member,
                    LATERAL (SELECT unnest(member.divisions) AS division
                        UNION ALL SELECT division FROM customer_index_divisions WHERE id = member.id) AS own
                WHERE member.primary_id = hit.primary_id)
                """)
        }
        return try await database.query(
            """
            SELECT primary_id FROM (
                SELECT * FROM customer_index AS hit WHERE \(sql: conditions.joined(" AND ")) LIMIT \(rankedLimit)
            ) AS hit, LATERAL (
                SELECT sum(sign(strpos(text, ' ' || word)) + sign(strpos(text, ' ' || word || ' '))) AS score
                FROM unnest(\(SearchText.spellings(text))::text[]) AS word
            ) AS ranking
            GROUP BY primary_id ORDER BY max(score) DESC, min(text), primary_id LIMIT \(checkedLimit)
            """
        ).map { try $0.get("primary_id") }
    }
}
