import AppCore
import Database
import Foundation
import JSONDocuments
import Recordings

/// An evaluation from its assignment to its acknowledgement.
struct EvaluationRoutes: Sendable {

    private struct Evaluation: APIModel {
        static let rules = [
            "form": EvaluationFormVersion.formRule,
            "sheet": FieldRule(note: "The draft for a user who may score it now, and otherwise the released answers."),
            "revision": FieldRule(note: "Goes with each change of the draft."),
            "lines": FieldRule(note: "The transcript."),
            "automatic": FieldRule(note: "The answers of automatic scoring, which a correction does not change."),
            "isCompared": FieldRule(
                note:
                    "Whether it will be compared with an automatic score. Reading that or suggestions marks it assisted."
            ),
        ]
        let summary: EvaluationSummary
        let form: EvaluationForm
        let sheet: ScoreSheet?
        let scores: EvaluationScores?
        let revision: Int
        let canScore: Bool
        let canRespond: Bool
        let history: [EvaluationEvent]
        let lines: [TranscriptLine]
        let automatic: [AutomaticAnswer]?
        let isCompared: Bool
    }

    private struct EvaluationComment: APIModel {
        static let rules = ["comment": FieldRule(.text(0...4_000))]
        let comment: String?
    }

    private struct NewEvaluation: APIModel {
        static let rules = [
            "form": FieldRule(.identifier), "evaluator": FieldRule(.identifier, note: "By default you."),
            "agent": FieldRule(.identifier, note: "By default the last one."),
        ]
        let interaction: Int
        let form: String
        let evaluator: String?
        let agent: String?
    }

    /// Reviewers and agents use the same routes.
    private static let reader = Access<Principal>.anyPermission([.reviewQuality, .readOwnEvaluations])

    let stores: QualityStores
    private var services: Services { stores.services }
    private var store: EvaluationStore { EvaluationStore(services) }

    var routes: [Route] {
        let path = "/evaluations/{id}"
        let score = Access.permission(.evaluate)
        let own = Access.permission(.readOwnEvaluations)
        let filters: [Schema.Field] = [
            .optional("agent", .identifier), .optional("evaluator", .identifier), .optional("form", .identifier),
            .optional(
                "state", .choice(["open"] + EvaluationSummary.State.allCases.map(\.rawValue)),
                "Open ones wait for their evaluator."),
            .optional("source", .choice(["evaluator", "automatic"]), "Default: evaluator."),
        ]
        return [
            Route(
                .get, "/evaluations", "List evaluations, newest first; an agent gets only their own",
                access: Self.reader, query: filters + Route.paging, handler: list),
            Route(
                .post, "/evaluations", "Assign an interaction for evaluation", access: score, statuses: [201],
                handler: create),
            Route(.get, path, "Read an evaluation", access: Self.reader) { call, user in
                let stored = try await store.read(Int(call["id"]), for: user)
                try await RecordingAudit(services).record(
                    .readTranscript, of: stored.summary.conversation, in: stored.summary.division, by: user.id,
                    in: services.database)
                return try await view(stored, user)
            },
            Route(.get, "\(path)/suggestions", "Suggest answers, each with its passage", access: score) { call, user in
                let summary = try await store.read(Int(call["id"]), for: user).summary
                try await AutomaticScoreStore(services).markSeen(beside: summary, by: user.id)
                return ItemList(try await AnswerSuggestion.all(for: summary, stores))
            },
            Route(.put, "\(path)/draft", "Save answers", access: score) { (call, user, draft: EvaluationDraft) in
                try await view(actions(call, user).save(draft, releases: false), user)
            },
            Route(.post, "\(path)/release", "Release or rescore an evaluation, or hand in a calibration", access: score)
            { (call, user, draft: EvaluationDraft) in
                try await view(actions(call, user).save(draft, releases: true), user)
            },
            Route(.post, "\(path)/acknowledge", "Acknowledge your evaluation", access: own) {
                (call, user, input: EvaluationComment) in
                try await view(actions(call, user).respond(input.comment?.nonBlank, disputes: false), user)
            },
            Route(.post, "\(path)/dispute", "Ask for a review of your evaluation", access: own) {
                (call, user, input: EvaluationComment) in
                try await view(actions(call, user).respond(input.comment?.nonBlank, disputes: true), user)
            },
            Route(
                .delete, path, "Delete an evaluation that is not released", access: .permission(.assignEvaluations)
            ) { call, user in
                try await actions(call, user).delete()
                return NoContent()
            },
        ]
    }

    private func actions(_ call: Call, _ user: Principal) -> EvaluationActions {
        EvaluationActions(id: Int(call["id"]), user: user, services: services)
    }

    private func view(_ stored: StoredEvaluation, _ user: Principal) async throws -> Evaluation {
        let summary = stored.summary
        let form = try await FormVersionStore(services).form(of: summary)
        let canScore = user.mayScore(summary)
        let shown = canScore ? stored.draft ?? stored.sheet ?? ScoreSheet(starting: form) : stored.sheet
        let lines = try await TranscriptStore(services).read(summary.interaction).lines
        let scores = AutomaticScoreStore(services)
        if stored.automatic != nil, user.has(.evaluate) { try await scores.markSeen(beside: summary, by: user.id) }
        let isCompared = canScore && !summary.isAutomatic ? try await scores.exists(beside: summary) : false
        return Evaluation(
            summary: summary, form: form, sheet: shown,
            scores: shown.map { EvaluationScores($0, form, findings: stored.automatic?.findings) },
            revision: stored.revision, canScore: canScore,
            canRespond: summary.agent == user.id && [.released, .acknowledged, .rescored].contains(summary.state),
            history: stored.history, lines: lines,
            automatic: stored.automatic.map { AutomaticAnswer.all($0.findings, of: form, in: lines) },
            isCompared: isCompared)
    }

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> ItemList<EvaluationSummary> {
        let states: [EvaluationSummary.State]? = call.query["state"].map { name in
            name == "open"
                ? [.assigned, .inProgress, .disputed] : EvaluationSummary.State.allCases.filter { $0.rawValue == name }
        }
        let filter = EvaluationStore.Filter(
            agent: call.query["agent"], evaluator: call.query["evaluator"], form: call.query["form"], states: states,
            isAutomatic: call.query["source"] == "automatic")
        let page = try await store.page(filter, for: user, before: call.descendingCursor(), limit: call.limit)
        let items = try await AutomaticScoreStore(services).listed(page.items, for: user, isAboutToScore: false)
        guard let next = page.nextCursor else { return ItemList(items) }
        // An item beyond the limit makes the list keep its cursor.
        return items.isEmpty ? page : ItemList(items + items.suffix(1), limit: items.count) { _ in next }
    }

    @Sendable private func create(
        _ call: Call, _ user: Principal, _ input: NewEvaluation
    ) async throws -> EvaluationSummary {
        if input.evaluator ?? user.id != user.id { try user.require(.assignEvaluations) }
        let new = try await NewEvaluations(
            interaction: input.interaction, agent: input.agent, form: input.form, by: user, stores)
        let evaluator = try await new.evaluator(input.evaluator ?? user.id, at: "/evaluator", services)
        guard
            let added = try await services.database.transaction({
                try await new.assign(to: [evaluator], by: user.id, services, in: $0)
            }).first
        else {
            throw Problem.conflict("\(evaluator.name) has this interaction with this form already.")
        }
        return added
    }

}
