import AppCore
import Database
import Foundation

/// Several evaluators score one interaction, and are compared.
struct CalibrationRoutes: Sendable {
    private struct NewCalibration: APIModel {
        static let rules = [
            "form": FieldRule(.identifier), "evaluators": FieldRule(.identifier, count: 2...50, unique: ""),
            "agent": FieldRule(.identifier),
        ]
        let interaction: Int
        let form: String
        let evaluators: [String]
        let agent: String?
    }

    private struct Calibration: APIModel {
        struct Entry: APIModel {
            static let schemaName = "CalibrationEntry"
            static let rules = [
                "deviation": FieldRule(.number(-100...100, step: nil), note: "Its score less the mean.")
            ]
            let evaluation: EvaluationSummary
            let sheet: ScoreSheet?
            let deviation: Double?
        }

        static let rules = [
            "form": EvaluationFormVersion.formRule,
            "standardDeviation": FieldRule(note: "Of the population of completed scores."),
            "range": FieldRule(note: "The highest score less the lowest."),
            "agreement": FieldRule(
                note: "For each question, the percentage of evaluators who gave its most frequent answer."),
        ]
        let id: String
        let form: EvaluationForm
        let entries: [Entry]
        let mean: Double?
        let standardDeviation: Double?
        let range: Double?
        let agreement: [String: Double]
    }

    let stores: QualityStores
    private var store: EvaluationStore { EvaluationStore(stores.services) }

    var routes: [Route] {
        [
            Route(
                .post, "/calibrations", "Assign an interaction to several evaluators for comparison",
                access: .permission(.assignEvaluations), statuses: [201], handler: create),
            Route(
                .get, "/calibrations", "List calibrations, newest first", access: .permission(.evaluate),
                query: Route.paging
            ) { call, user in
                try await store.calibrations(for: user, before: call.descendingCursor(), limit: call.limit)
            },
            Route(
                .get, "/calibrations/{id}", "Compare the evaluators of a calibration", access: .permission(.evaluate),
                handler: read),
        ]
    }

    @Sendable private func create(
        _ call: Call, _ user: Principal, _ input: NewCalibration
    ) async throws -> CalibrationSummary {
        var new = try await NewEvaluations(
            interaction: input.interaction, agent: input.agent, form: input.form, by: user, stores)
        new.calibration = Signer.randomID()
        var evaluators: [Principal] = []
        for (index, id) in input.evaluators.enumerated() {
            evaluators.append(try await new.evaluator(id, at: "/evaluators/\(index)", call.services))
        }
        _ = try await call.services.database.transaction {
            try await new.assign(to: evaluators, by: nil, call.services, in: $0)
        }
        guard let summary = try await store.calibration(new.calibration) else {
            throw Problem.notFound("such interaction")
        }
        return summary
    }

    @Sendable private func read(_ call: Call, _ user: Principal) async throws -> Calibration {
        let stored = try await store.evaluations(inCalibration: call["id"], for: user)
        let evaluations = stored.map(\.summary)
        guard let first = evaluations.first else {
            throw Problem.notFound("such calibration")
        }
        let form = try await FormVersionStore(call.services).form(of: first)
        guard !evaluations.contains(where: { $0.evaluator == user.id && $0.releasedAt == nil }) else {
            throw Problem.conflict("Hand in your own evaluation first.")
        }
        let sheets = stored.map(\.sheet)
        let scores = evaluations.compactMap(\.score)
        let mean = scores.isEmpty ? nil : scores.reduce(0, +) / Double(scores.count)
        var agreement: [String: Double] = [:]
        for question in form.questions {
            let answers = sheets.compactMap(\.self).map {
                $0.visibleQuestions(of: form).contains(question.id) ? $0.answers[question.id]?.option : nil
            }
            agreement[question.id] = Dictionary(grouping: answers, by: \.self).values.map(\.count).max().map {
                (100 * Double($0) / Double(answers.count)).toHundredths
            }
        }
        return Calibration(
            id: call["id"], form: form,
            entries: zip(evaluations, sheets).map { evaluation, sheet in
                .init(
                    evaluation: evaluation, sheet: sheet,
                    deviation: evaluation.score.map { ($0 - (mean ?? 0)).toHundredths })
            },
            mean: mean?.toHundredths,
            standardDeviation: mean.map { mean in
                (scores.reduce(0) { $0 + ($1 - mean) * ($1 - mean) } / Double(scores.count)).squareRoot().toHundredths
            },
            range: scores.max().map { ($0 - (scores.min() ?? 0)).toHundredths }, agreement: agreement)
    }
}
