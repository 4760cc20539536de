import AppCore
import JSONDocuments

/// The search, an agent's recent conversations, and the audit of searches.
enum SearchRoutes {
    private static let auditFilters: [Schema.Field] = [
        .optional("user", .text(1...255)), .optional("conversation", .identifier, "Among the results."),
    ]

    static let routes = [
        Route(
            .get, "/conversation-search", "Search open and ended conversations, by last activity",
            access: .permission(.searchConversations), query: SearchRequest.fields, handler: search),
        Route(
            .get, "/recent-conversations", "List the conversations that you have handled, by last activity",
            access: .permission(.useDesktop), query: SearchRequest.paging, handler: recent),
        Route(
            .get, "/search-audit", "List searches of conversations, newest first",
            access: .permission(.readSearchAudit),
            query: auditFilters + QueryPeriod.fields + Route.paging
        ) { call, user in
            try await SearchAudit(services: call.services).page(
                in: QueryPeriod(call, defaultDays: 3_650), by: call.query["user"], showing: call.query["conversation"],
                for: user, before: call.descendingCursor(), limit: call.limit)
        },
        Route(
            .get, "/search-audit-filters", "List the recent authors of searches", access: .permission(.readSearchAudit)
        ) { call, user in try await SearchAudit(services: call.services).filters(for: user) },
    ]

    @Sendable private static func search(_ call: Call, _ user: Principal) async throws -> SearchResults {
        let request = try SearchRequest(call)
        await Indexer(services: call.services).catchUp(for: user)
        let (results, divisions) = try await SearchStore(services: call.services).search(request, for: user)
        try await SearchAudit.recordSearch(
            with: request.parameters, by: user, showing: results.items.map(\.id), in: divisions, call.services)
        return results
    }

    /// An agent may read these without a further permission.
    @Sendable private static func recent(_ call: Call, _ user: Principal) async throws -> SearchResults {
        var request = try SearchRequest(call)
        request.facts[.agent] = [user.id]
        await Indexer(services: call.services).catchUp(for: user)
        return try await SearchStore(services: call.services).search(request, for: user).0
    }
}
