import AppCore
import Foundation
import JSONDocuments
import MessageStore

/// Finds interactions by their words, topics, sentiment and facts.
struct SearchRoutes: Sendable {

    private struct InteractionHit: APIModel {
        static let rules = [
            "passage": FieldRule(note: "The line with the words or the topic, or else the customer's first."),
            "line": FieldRule(note: "Its position."),
            "missingScreenSeconds": FieldRule(note: "Absent unless required screen video is missing."),
        ]
        let interaction: QualityInteraction
        let line: Int?
        let passage: TranscriptLine?
        let missingScreenSeconds: Int?
    }

    let stores: QualityStores
    private var saved: SavedSearchStore { SavedSearchStore(stores.services) }

    var routes: [Route] {
        let access = Access.permission(.reviewQuality)
        return [
            Route(
                .post, "/quality-interactions/search", "Find interactions, newest first", access: access,
                handler: search),
            Route(.get, "/saved-searches", "List your saved searches", access: access) { _, user in
                ItemList(try await saved.list(of: user.id))
            },
            Route(.put, "/saved-searches/{id}", "Save a search", access: access) { (call, user, search: SavedSearch) in
                try await saved.save(search, as: call["id"], of: user.id)
                return SavedSearch(id: call["id"], name: search.name, query: search.query)
            },
            Route(.delete, "/saved-searches/{id}", "Delete a saved search", access: access) { call, user in
                try await saved.delete(call["id"], of: user.id)
                return NoContent()
            },
        ]
    }

    @Sendable private func search(
        _ call: Call, _ user: Principal, _ search: InteractionSearch
    ) async throws -> ItemList<InteractionHit> {
        let store = TranscriptStore(stores.services)
        let page = try await store.search(search, for: user)
        let shown = try await store.shownLines(of: page.items.map(\.id), for: search)
        let missing = try await CoverageStore(stores.services).missingSeconds(in: page.items.map(\.id))
        for auditor in stores.services.providers(of: (any SearchAuditor.Type).self) {
            try await auditor.recordSearch(
                with: ["quality"], by: user, showing: page.items.map(\.conversation),
                in: Set(page.items.map(\.division)).sorted(), stores.services)
        }
        return page.map { interaction in
            InteractionHit(
                interaction: interaction, line: shown[interaction.id]?.position, passage: shown[interaction.id]?.line,
                missingScreenSeconds: missing[interaction.id])
        }

    }

}
