import AppCore
import Database
import Foundation
import JSONDocuments
import Recordings

/// An evaluation from its assignment to its acknowledgement.
struct EvaluationRoutes: Sendable {
    private struct Event: APIModel {
        static let schemaName = "EvaluationEvent"
        static let rules = ["action": FieldRule(.choice(["release", "acknowledge", "dispute", "rescore"]))]
        let action: String
        let author: String
        let time: Date
        let comment: String?
        let score: Double?
    }

    private struct Evaluation: APIModel {
        static let rules = [
            "form": EvaluationFormVersion.formRule,
            "sheet": FieldRule(note: "The draft for a user who may score it now, and otherwise the released answers."),
            "revision": FieldRule(note: "Goes with each change of the draft."),
            "lines": FieldRule(note: "The transcript."),
        ]
        let summary: EvaluationSummary
        let form: EvaluationForm
        let sheet: ScoreSheet?
        let scores: EvaluationScores?
        let revision: Int
        let canScore: Bool
        let canRespond: Bool
        let history: [Event]
        let lines: [TranscriptLine]
    }

    private struct EvaluationDraft: APIModel {
        static let rules = [
            "revision": FieldRule(
                .integer(0...1_000_000_000), note: "Refuses the change if the draft has changed since.")
        ]
        let sheet: ScoreSheet
        let revision: Int?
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

    private static let disputeLimit = 10
    /// Reviewers and agents use the same routes.
    private static let reader = Access<Principal>.anyPermission([.reviewQuality, .readOwnEvaluations])

    let stores: QualityStores
    private var services: Services { stores.services }

    var routes: [Route] {
        let (path, score, own) = (
            "/evaluations/{id}", Access.permission(.evaluate), Access.permission(.readOwnEvaluations)
        )
        let filters: [Schema.Field] = [
            .optional("agent", .identifier), .optional("evaluator", .identifier), .optional("form", .identifier),
            .optional(
                "state", .choice(["open"] + EvaluationSummary.State.allCases.map(\.rawValue)),
                "Open ones wait for their evaluator."),
        ]
        return [
            Route(
                .get, "/evaluations", "List evaluations, newest first; an agent gets only their own",
                access: Self.reader, query: filters + Route.paging, handler: list),
            Route(
                .post, "/evaluations", "Assign an interaction for evaluation", access: score, statuses: [201],
                handler: create),
            Route(.get, path, "Read an evaluation", access: Self.reader) { call, user in
                let row = try await row(call, user, in: services.database)
                try await RecordingAudit(services).record(
                    .readTranscript, of: row.get("conversation"), in: row.get("division"), by: user.id,
                    in: services.database)
                return try await view(row, user)
            },
            Route(.get, "\(path)/suggestions", "Suggest answers, each with its passage", access: score) { call, user in
                let summary = try await EvaluationSummary(row(call, user, in: services.database))
                return ItemList(try await AnswerSuggestion.all(for: summary, stores))
            },
            Route(.put, "\(path)/draft", "Save answers", access: score) { (call, user, draft: EvaluationDraft) in
                try await save(call, user, draft, releases: false)
            },
            Route(.post, "\(path)/release", "Release or rescore an evaluation, or hand in a calibration", access: score)
            { (call, user, draft: EvaluationDraft) in
                try await save(call, user, draft, releases: true)
            },
            Route(.post, "\(path)/acknowledge", "Acknowledge your evaluation", access: own) {
                (call, user, input: EvaluationComment) in
                try await respond(call, user, input.comment?.nonBlank, disputes: false)
            },
            Route(.post, "\(path)/dispute", "Ask for a review of your evaluation", access: own) {
                (call, user, input: EvaluationComment) in
                try await respond(call, user, input.comment?.nonBlank, disputes: true)
            },
            Route(
                .delete, path, "Delete an evaluation that is not released", access: .permission(.assignEvaluations),
                handler: delete),
        ]
    }

    /// Another evaluator's calibration shows only in its comparison.
    private static func isVisible(to user: Principal) -> SQL {
        let own: SQL = "(agent = \(user.id) AND NOT is_agent_deleted AND calibration = '' AND released_at IS NOT NULL)"
        guard user.has(.reviewQuality) else { return own }
        return "(\(sql: own) OR (\(sql: user.visibleRows) AND (calibration = '' OR evaluator = \(user.id))))"
    }

    private func row(
        _ call: Call, _ user: Principal, locks: Bool = false, in database: some SQLExecutor
    ) async throws -> Row {
        let condition: SQL =
            "id = \(Int(call["id"])) AND \(sql: Self.isVisible(to: user)) \(raw: locks ? "FOR UPDATE" : "")"
        guard let row = try await EvaluationSummary.rows(where: condition, in: database).first else {
            throw Problem.notFound("such evaluation")
        }
        return row
    }

    private func canScore(_ evaluation: EvaluationSummary, _ user: Principal) -> Bool {
        guard user.has(.evaluate), user.id != evaluation.agent else { return false }
        if evaluation.releasedAt == nil { return user.id == evaluation.evaluator }
        return evaluation.calibration == nil
            && (user.has(.manageQuality) || (evaluation.state == .disputed && user.id == evaluation.evaluator))
    }

    private func view(_ row: Row, _ user: Principal) async throws -> Evaluation {
        func sheet(_ column: String) throws -> ScoreSheet? {
            try row.optional(column, as: String.self) == nil ? nil : row.json(column)
        }
        let summary = try EvaluationSummary(row)
        let (form, canScore) = (try await summary.publishedForm(in: services.database), canScore(summary, user))
        let shown = try canScore ? sheet("draft") ?? sheet("sheet") ?? ScoreSheet(starting: form) : sheet("sheet")
        return try await Evaluation(
            summary: summary, form: form, sheet: shown, scores: shown.map { EvaluationScores($0, form) },
            revision: row.get("revision"), canScore: canScore,
            canRespond: summary.agent == user.id && [.released, .acknowledged, .rescored].contains(summary.state),
            history: row.json("history"),
            lines: Transcript.read(summary.interaction, in: services.database).lines)
    }

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> ItemList<EvaluationSummary> {
        var conditions: [SQL] = try [Self.isVisible(to: user), "id < \(call.descendingCursor())"]
        for name in ["agent", "evaluator", "form"] {
            if let value = call.query[name] { conditions.append("\(identifier: name) = \(value)") }
        }
        if let state = call.query["state"] {
            conditions.append("state = ANY(\(state == "open" ? ["assigned", "inProgress", "disputed"] : [state]))")
        }
        let items = try await EvaluationSummary.all(
            where: "\(sql: conditions.joined(" AND ")) ORDER BY id DESC LIMIT \(call.limit + 1)", in: services.database)
        return ItemList(items, limit: call.limit) { "\($0.id)" }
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

    private func save(
        _ call: Call, _ user: Principal, _ draft: EvaluationDraft, releases: Bool
    ) async throws -> Evaluation {
        let saved = try await services.database.transaction { transaction in
            let stored = try await row(call, user, locks: true, in: transaction)
            let evaluation = try EvaluationSummary(stored)
            guard canScore(evaluation, user) else {
                throw Problem.conflict(
                    "You cannot score this evaluation now: it is another evaluator's, or it is released.")
            }
            guard try draft.revision ?? stored.get("revision") == stored.get("revision", as: Int.self) else {
                throw Problem.conflict("The evaluation has changed. Load it again.")
            }
            let (form, text) = (try await evaluation.publishedForm(in: transaction), try draft.sheet.json().encodedText)
            let problems = draft.sheet.problems(in: form, isFinal: releases)
            guard problems.isEmpty else { throw Problem.invalid(problems).moved(to: "/sheet") }
            var change: SQL =
                "draft = \(text), state = \((evaluation.state == .assigned ? .inProgress : evaluation.state).rawValue)"
            if releases {
                let (scores, isFirst, now) = (
                    EvaluationScores(draft.sheet, form), evaluation.releasedAt == nil, services.now
                )
                guard let total = scores.total else {
                    throw Problem.invalid("/sheet/answers", "must have a question that counts")
                }
                let event = Event(
                    action: isFirst ? "release" : "rescore", author: user.name, time: now, comment: nil, score: total)
                change = """
                    draft = NULL, sheet = \(text), state = \(isFirst ? "released" : "rescored"), score = \("\(total)"), critical_score = \(scores.critical.map { "\($0)" }),
                    is_fatal = \(scores.isFatal), released_at = \(evaluation.releasedAt ?? now), updated = \(evaluation.releasedAt ?? now),
                    history = history || \(try event.json().encodedText)::jsonb
                    """
                try await evaluation.clearNotice(of: evaluation.evaluator, services, in: transaction)
                if evaluation.calibration == nil, try !stored.get("is_agent_deleted") {
                    try await evaluation.notify(
                        evaluation.agent, isFirst ? "You have a new evaluation" : "Your evaluation was rescored",
                        services, in: transaction)
                }
            }
            try await transaction.query(
                "UPDATE evaluations SET revision = revision + 1, \(sql: change) WHERE id = \(evaluation.id)")
            return try await row(call, user, in: transaction)
        }
        return try await view(saved, user)
    }

    private func respond(_ call: Call, _ user: Principal, _ comment: String?, disputes: Bool) async throws -> Evaluation
    {
        guard comment != nil || !disputes else { throw Problem.invalid("/comment", "must say what should be reviewed") }
        let saved = try await services.database.transaction { transaction in
            let stored = try await row(call, user, locks: true, in: transaction)
            let (evaluation, history): (EvaluationSummary, [Event]) = try (
                EvaluationSummary(stored), stored.json("history")
            )
            guard evaluation.agent == user.id, try !stored.get("is_agent_deleted") else {
                throw Problem.forbidden("Only the evaluated agent can do this.")
            }
            let allowed: [EvaluationSummary.State] = [.released, .rescored] + (disputes ? [.acknowledged] : [])
            guard allowed.contains(evaluation.state) else {
                throw Problem.conflict("The evaluation is \(evaluation.state).")
            }
            guard !disputes || history.count(where: { $0.action == "dispute" }) < Self.disputeLimit else {
                throw Problem.conflict("An evaluation can be disputed at most \(Self.disputeLimit) times.")
            }
            let event = Event(
                action: disputes ? "dispute" : "acknowledge", author: user.name, time: services.now, comment: comment,
                score: nil)
            try await transaction.query(
                "UPDATE evaluations SET state = \(disputes ? "disputed" : "acknowledged"), history = history || \(event.json().encodedText)::jsonb WHERE id = \(evaluation.id)"
            )
            try await evaluation.clearNotice(of: user.id, services, in: transaction)
            if disputes {
                try await evaluation.notify(
                    evaluation.evaluator, "An agent has asked for a review", services, in: transaction)
            }
            return try await row(call, user, in: transaction)
        }
        return try await view(saved, user)
    }

    @Sendable private func delete(_ call: Call, _ user: Principal) async throws -> NoContent {
        try await services.database.transaction { transaction in
            guard
                let evaluation = try await EvaluationSummary.all(
                    where: "id = \(Int(call["id"])) AND \(sql: user.visibleRows) FOR UPDATE", in: transaction
                ).first
            else { throw Problem.notFound("such evaluation") }
            guard evaluation.releasedAt == nil else {
                throw Problem.conflict("A released evaluation cannot be deleted.")
            }
            try await transaction.query("DELETE FROM evaluations WHERE id = \(evaluation.id)")
            try await evaluation.clearNotice(of: evaluation.evaluator, services, in: transaction)
        }
        return NoContent()
    }
}

extension NewEvaluations {
    /// Checks a user's request.
    init(
        interaction id: Int, agent chosen: String?, form: String, by user: Principal, _ stores: QualityStores
    ) async throws {
        let interaction = try await QualityInteraction.read(id, for: user, in: stores.services.database)
        guard let agent = chosen ?? interaction.agent, interaction.agents.contains(agent) else {
            throw Problem.invalid("/agent", "took no part in the interaction")
        }
        guard interaction.storage != .deleted else {
            throw Problem.conflict("The interaction's recordings have been deleted.")
        }
        guard try await stores.forms.document(form, usableIn: interaction.division) != nil,
            let version = try await EvaluationFormVersion.all(of: form, in: stores.services.database).first?.version
        else {
            throw Problem.invalid("/form", "names no published form that is shared or in the interaction's division")
        }
        self.init(interaction: interaction, agent: agent, form: form, version: version)
    }

    func evaluator(_ id: String, at pointer: String, _ services: Services) async throws -> Principal {
        guard let user = try await services.sessions.currentPrincipal(id), user.mayEvaluate(interaction) else {
            throw Problem.invalid(
                pointer, "must be a user who may evaluate in this division, and took no part in the interaction")
        }
        return user
    }
}
