import AppCore
import Foundation
import JSONDocuments

/// Takes past visits from another system, so that scores can be learned from the first day.
struct VisitImport: Sendable {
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
        let site = try await catalogue.site(call["id"], for: user)
        let now = call.services.now
        let untimely = input.visits.indices.filter {
            !(now - site.retention...now).contains(input.visits[$0].startedAt)
        }
        guard untimely.isEmpty else {
            throw Problem.invalid(
                untimely.map {
                    FieldProblem("/visits/\($0)/startedAt", "must be within the last \(site.settings.keepDays) days")
                })
        }
        let repeated = try await VisitStore(catalogue: catalogue).add(input.visits, to: site, now: now)
        return VisitImportResult(stored: input.visits.count - repeated, repeated: repeated)
    }
}
