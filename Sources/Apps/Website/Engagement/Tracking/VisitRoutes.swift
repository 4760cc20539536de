import AppCore
import Desktop
import Foundation
import JSONDocuments

/// The live view of visitors, and one visit for a supervisor or the agent.
struct VisitRoutes: Sendable {
    private struct ConversationVisit: APIModel {
        static let rules = ["detail": FieldRule(note: "Absent if the conversation did not begin in a tracked visit.")]
        let detail: VisitDetail?
    }

    let catalogue: SiteCatalogue

    private var store: VisitStore { VisitStore(catalogue: catalogue) }

    var routes: [Route] {
        let query: [Schema.Field] = [
            .optional(
                "minutes", .integer(1...1_440), "Visits with an event in the last so many minutes; 5 by default."),
            .optional("segment", .identifier, "Visits that have been in this segment."), Route.paging[0],
        ]
        return [
            Route(
                .get, "/tracking-sites/{id}/visits", "List the present visitors", access: .permission(.readEngagement),
                query: query, handler: recent),
            Route(.get, "/site-visits/{id}", "Read a visit with its events", access: .permission(.readEngagement)) {
                call, user in
                guard let detail = try await store.detail(call["id"], for: user) else {
                    throw Problem.notFound("such visit")
                }
                return detail
            },
            Route(
                .get, "/conversations/{id}/visit", "Read the visit in which a conversation began",
                access: .conversation(nil)
            ) {
                _, reader in
                ConversationVisit(detail: try await store.detail(ofConversation: reader.conversation))
            },
        ]
    }

    @Sendable private func recent(_ call: Call, _ user: Principal) async throws -> RecentVisits {
        let site = try await catalogue.site(call["id"], for: user)
        let since = call.services.now - (call.query["minutes"].flatMap { Double($0) } ?? 5) * 60
        return try await store.recent(on: site, since: since, segment: call.query["segment"], limit: call.limit)
    }
}
