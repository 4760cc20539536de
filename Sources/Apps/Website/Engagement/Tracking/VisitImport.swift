import AppCore
import Database
import Foundation
import JSONDocuments

/// Takes past visits from another system, so that scores can be learned from the first day.
struct VisitImport: Sendable {
    private struct ImportedVisit: APIModel {
        static let rules = [
            "id": FieldRule(.identifier, note: "Your id of the visit. A repetition is ignored."),
            "startedAt": FieldRule(.time), "returning": FieldRule(standard: false),
            "userAgent": FieldRule(.text(0...500), standard: ""), "origin": FieldRule(standard: [:]),
            "events": FieldRule(count: 1...200),
        ]

        let id: String
        let startedAt: Date
        let returning: Bool
        let userAgent: String
        let origin: VisitOrigin
        let events: [VisitEvent]
    }

    private struct ImportedVisits: APIModel {
        static let rules = ["visits": FieldRule(count: 1...500, unique: "id")]
        let visits: [ImportedVisit]

        func problems() -> [FieldProblem] {
            visits.enumerated().flatMap { index, visit in
                visit.events.enumerated().flatMap { $1.problems(at: "/visits/\(index)/events/\($0)") }
            }
        }
    }

    private struct VisitImportResult: APIModel {
        let stored: Int
        let repeated: Int
    }

    let catalogue: SiteCatalogue

    var route: Route {
        Route(
            .post, "/tracking-sites/{id}/visit-imports", "Add anonymous past visits to learn from, all or none",
            access: .permission(.importVisits), handler: store)
    }

    @Sendable private func store(
        _ call: Call, _ user: Principal, _ input: ImportedVisits
    ) async throws -> VisitImportResult {
        let (site, now) = (try await catalogue.site(call["id"], for: user), call.services.now)
        let untimely = input.visits.indices.filter {
            !(now - site.retention...now).contains(input.visits[$0].startedAt)
        }
        guard untimely.isEmpty else {
            throw Problem.invalid(
                untimely.map {
                    FieldProblem("/visits/\($0)/startedAt", "must be within the last \(site.settings.keepDays) days")
                })
        }
        return try await call.services.database.transaction { transaction in
            try await transaction.lock("visit import \(site.id)")
            let ids = input.visits.map { "\(site.id):\($0.id)" }
            let known: Set<String> = Set(
                try await transaction.query("SELECT id FROM web_visits WHERE id = ANY(\(ids))").map { try $0.get("id") }
            )
            var batch = VisitBatch()
            for (id, given) in zip(ids, input.visits) where !known.contains(id) {
                var visit = Visit(
                    id: id, attributes: given.origin.attributes(userAgent: given.userAgent), after: nil,
                    number: given.returning ? 2 : 1, site.rules, now: given.startedAt)
                batch.apply(given.events, to: &visit, of: nil, on: site, now: given.startedAt)
            }
            try await batch.write(forJourneys: false, in: transaction)
            try await call.services.jobs.schedule(VisitorData.expiryName, key: "all", at: now + 3_600, in: transaction)
            return VisitImportResult(stored: ids.count - known.count, repeated: known.count)
        }
    }
}
