import AppCore
import Database
import JSONDocuments

struct EvaluationDraft: APIModel {
    static let rules = [
        "revision": FieldRule(
            .integer(0...1_000_000_000), note: "Refuses the change if the draft has changed since.")
    ]
    let sheet: ScoreSheet
    let revision: Int?
}

/// A user's changes to one evaluation. Each locks it for one transaction.
struct EvaluationActions {
    private static let disputeLimit = 10

    let id: Int?
    let user: Principal
    let services: Services

    func save(_ draft: EvaluationDraft, releases: Bool) async throws -> StoredEvaluation {
        let sheet = try await draft.sheet.masked(services)
        return try await services.database.transaction { transaction in
            let store = EvaluationStore(services, in: transaction)
            let stored = try await store.read(id, for: user, locks: true)
            let evaluation = stored.summary
            guard user.mayScore(evaluation) else {
                throw Problem.conflict(
                    "You cannot score this evaluation now: it is another evaluator's, or it is released.")
            }
            guard draft.revision ?? stored.revision == stored.revision else {
                throw Problem.conflict("The evaluation has changed. Load it again.")
            }
            let form = try await FormVersionStore(services, in: transaction).form(of: evaluation)
            // A correction need not answer what automatic scoring has left out.
            let omitted = stored.automatic?.findings.filter { $0.value.option == nil }.keys.map(\.self) ?? []
            let problems = draft.sheet.problems(in: form, isFinal: releases, mayOmit: Set(omitted))
            guard problems.isEmpty else { throw Problem.invalid(problems).moved(to: "/sheet") }
            if releases {
                try await release(stored, sheet, form, in: transaction)
            } else {
                try await store.saveDraft(
                    sheet, state: evaluation.state == .assigned ? .inProgress : evaluation.state,
                    of: evaluation.id)
            }
            return try await store.read(id, for: user)
        }
    }

    private func release(
        _ stored: StoredEvaluation, _ sheet: ScoreSheet, _ form: EvaluationForm, in transaction: Transaction
    ) async throws {
        let evaluation = stored.summary
        let scores = EvaluationScores(sheet, form, findings: stored.automatic?.findings)
        let isFirst = evaluation.releasedAt == nil
        guard let total = scores.total else {
            let share = stored.automatic == nil ? "" : ", and answer at least half of the questions"
            throw Problem.invalid("/sheet/answers", "must have a question that counts\(share)")
        }
        let event = EvaluationEvent(
            action: isFirst ? "release" : "rescore", author: user.name, time: services.now, comment: nil, score: total)
        try await evaluation.clearNotice(of: evaluation.evaluator, services, in: transaction)
        if evaluation.calibration == nil, !stored.isAgentDeleted, !evaluation.isWithheld {
            try await evaluation.notify(
                evaluation.agent, isFirst ? "You have a new evaluation" : "Your evaluation was rescored", services,
                in: transaction)
        }
        try await EvaluationStore(services, in: transaction).release(
            evaluation, sheet, scores, state: isFirst ? .released : .rescored, event: event)
        try await AutomaticScoreStore(services, in: transaction).didRelease(evaluation, by: user.id)
    }

    func respond(_ comment: String?, disputes: Bool) async throws -> StoredEvaluation {
        guard comment != nil || !disputes else { throw Problem.invalid("/comment", "must say what should be reviewed") }
        let masked = try await services.masked(comment) { mask, text in text.map { mask.text($0) } }
        return try await services.database.transaction { transaction in
            let store = EvaluationStore(services, in: transaction)
            let stored = try await store.read(id, for: user, locks: true)
            let evaluation = stored.summary
            guard evaluation.agent == user.id, !stored.isAgentDeleted else {
                throw Problem.forbidden("Only the evaluated agent can do this.")
            }
            let allowed: [EvaluationSummary.State] = [.released, .rescored] + (disputes ? [.acknowledged] : [])
            guard allowed.contains(evaluation.state) else {
                throw Problem.conflict("The evaluation is \(evaluation.state).")
            }
            guard !disputes || stored.history.count(where: { $0.action == "dispute" }) < Self.disputeLimit else {
                throw Problem.conflict("An evaluation can be disputed at most \(Self.disputeLimit) times.")
            }
            let event = EvaluationEvent(
                action: disputes ? "dispute" : "acknowledge", author: user.name, time: services.now, comment: masked,
                score: nil)
            try await store.setState(disputes ? .disputed : .acknowledged, event: event, of: evaluation.id)
            try await evaluation.clearNotice(of: user.id, services, in: transaction)
            if disputes { try await evaluation.requestReview(services, in: transaction) }
            return try await store.read(id, for: user)
        }
    }

    func delete() async throws {
        try await services.database.transaction { transaction in
            let store = EvaluationStore(services, in: transaction)
            let evaluation = try await store.lock(id, inDivisionsOf: user)
            guard evaluation.releasedAt == nil else {
                throw Problem.conflict("A released evaluation cannot be deleted.")
            }
            try await store.delete(evaluation.id)
            try await evaluation.clearNotice(of: evaluation.evaluator, services, in: transaction)
        }
    }
}
