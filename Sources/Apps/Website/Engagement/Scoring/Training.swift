import AppCore
import Database
import Foundation
import JSONDocuments
import NIOPosix

/// The stored result of a training.
struct TrainedModel: Codable, Sendable {
    let report: OutcomeModelReport
    let model: OutcomeModel?
}

struct OutcomeModelReport: APIModel {
    static let rules = [
        "visits": FieldRule(note: "The ended visits that were read."),
        "accuracy": FieldRule(note: "On every fifth visit, which is kept out of the training. Absent without a model."),
        "problem": FieldRule(note: "Why there is no score yet."),
    ]

    var trainedAt: Date?
    var visits = 0
    var reached = 0
    var accuracy: ScoreAccuracy?
    var reasons: [ScoreReason] = []
    var problem: String?
}

/// Learns each outcome's model from the site's ended visits.
struct Training: Sendable {
    private struct EndedVisit: Decodable {
        let number: Int
        let reached: Bool
        let attributes: [String: String]
        let events: [VisitEvent]
    }

    static let jobName = "engagement.train"
    private static let interval: TimeInterval = 6 * 3_600
    /// The newest visits and the first events of each that are read.
    private static let visitLimit = 20_000
    private static let momentLimit = 30
    private static let visitsPerQuery = 100
    /// Of each visit. A later outcome is known only if it was defined at the time.
    private static let eventLimit = 200
    /// Of visits that reach the outcome, and of those that do not.
    private static let fewestOfEach = 30

    let catalogue: SiteCatalogue
    private let running = SharedWork<String, OutcomeModelReport>()

    init(catalogue: SiteCatalogue) { self.catalogue = catalogue }

    private var services: Services { catalogue.services }

    /// Returns the report of an outcome's last training.
    func report(on id: String) async throws -> OutcomeModelReport? {
        try await services.database.query("SELECT model FROM outcome_models WHERE outcome = \(id)")
            .first?.decode("model", as: TrainedModel.self).report
    }

    /// Concurrent requests for one outcome share a training.
    func trainNow(_ id: String, _ outcome: SiteOutcome) async throws -> OutcomeModelReport {
        try await running.value(for: id) { try await train(id, outcome) }
    }

    var job: JobKind {
        JobKind(Self.jobName, every: Self.interval, isPerKey: true, ownSlots: 1, timeLimit: 300) { job in
            guard let outcome = try await catalogue.outcomes.document(job.key, in: services.database) else {
                return .done
            }
            _ = try await train(job.key, outcome)
            return .recur
        }
    }

    private func train(_ id: String, _ outcome: SiteOutcome) async throws -> OutcomeModelReport {
        let began = services.now
        let examples = try await examples(of: outcome, id: id)
        let trained = try await NIOThreadPool.singleton.runIfActive { Self.learn(from: examples, now: began) }
        try await services.database.transaction { transaction in
            // The outcome may have changed meanwhile, or a later training may have finished first.
            guard try await catalogue.outcomes.document(id, in: transaction)?.json() == outcome.json() else { return }
            try await transaction.query(
                """
                INSERT INTO outcome_models
                VALUES (\(id), \(try trained.jsonText()))
                ON CONFLICT (outcome) DO UPDATE SET model = excluded.model
                WHERE (outcome_models.model->'report'->>'trainedAt')::timestamptz <= \(began + 0.001)
                """)
        }
        services.hub.publish(SiteCatalogue.modelSignal)
        return trained.report
    }

    private static func learn(from examples: [OutcomeModel.Example], now: Date) -> TrainedModel {
        var report = OutcomeModelReport(
            trainedAt: now, visits: examples.count, reached: examples.count(where: \.reached))
        guard min(report.reached, report.visits - report.reached) >= fewestOfEach else {
            report.problem =
                "A score needs \(fewestOfEach) ended visits that reached the outcome and \(fewestOfEach) that did not. "
                + "There are \(report.reached) and \(report.visits - report.reached)."
            return TrainedModel(report: report, model: nil)
        }
        let model = OutcomeModel(learningFrom: examples.indices.filter { $0 % 5 != 0 }.map { examples[$0] })
        report.accuracy = ScoreAccuracy(of: model, on: examples.indices.filter { $0 % 5 == 0 }.map { examples[$0] })
        report.reasons = model.reasons(limit: 20)
        return TrainedModel(report: report, model: model)
    }

    private func examples(of outcome: SiteOutcome, id: String) async throws -> [OutcomeModel.Example] {
        let site = try await catalogue.site(outcome.site)
        let ids: [String] = try await services.database.query(
            """
            SELECT id FROM (
                SELECT id FROM web_visits WHERE site = \(site.id) AND state IS NOT NULL
                    AND (is_imported OR updated <= \(services.now - site.visitLength))
                ORDER BY updated DESC LIMIT \(Self.visitLimit)) AS newest ORDER BY md5(id)
            """
        ).map { try $0.get("id") }
        var examples: [OutcomeModel.Example] = []
        for start in stride(from: 0, to: ids.count, by: Self.visitsPerQuery) {
            let rows = try await services.database.query(
                """
                SELECT id, number, \(id) = ANY(outcomes) AS reached,
                    state::json->'attributes' AS attributes, to_json(ARRAY(
                    SELECT json_build_object('type', type, 'attributes', attributes) FROM web_events
                    WHERE visit = web_visits.id ORDER BY id LIMIT \(Self.eventLimit))) AS events
                FROM web_visits WHERE id = ANY(\(Array(ids[start...].prefix(Self.visitsPerQuery))))
                    AND state IS NOT NULL
                ORDER BY md5(id)
                """)
            examples += try await NIOThreadPool.singleton.runIfActive {
                try rows.decodeReadable(EndedVisit.self, services).compactMap { Self.example($0, outcome) }
            }
        }
        return examples
    }

    private static func example(_ visit: EndedVisit, _ outcome: SiteOutcome) -> OutcomeModel.Example? {
        var signs = VisitSigns(visit.attributes, isReturning: visit.number > 1)
        let events = visit.events.filter(\.isBehaviour)
        let isReachedLater = visit.events.count == eventLimit && visit.reached
        let before = events.prefix { !outcome.isReached(by: $0) }
        let moments = before.prefix(momentLimit).map { event in
            signs.add(event)
            return signs.all
        }
        return moments.isEmpty ? nil : .init(moments: moments, reached: before.count < events.count || isReachedLater)
    }
}
