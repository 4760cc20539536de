import Alerts
import AppCore
import Database
import Foundation

struct EvaluationSummary: APIModel {
    enum State: String, Choice {
        case assigned, inProgress, released, acknowledged, disputed, rescored
    }

    static let rules = [
        "score": FieldRule(note: "The released one."), "policy": FieldRule(note: "The policy that assigned it."),
    ]

    let id: Int
    let interaction: Int
    let conversation: String
    let division: String
    let queue: String
    let mediaType: String
    let agent: String
    let agentName: String
    let evaluator: String
    let evaluatorName: String
    let form: String
    let formName: String
    let version: Int
    let calibration: String?
    let policy: String?
    let state: State
    let score: Double?
    let criticalScore: Double?
    let isFatal: Bool
    let assignedAt: Date
    let releasedAt: Date?

    init(_ row: Row) throws {
        (id, interaction, conversation, division) = try (
            row.get("id"), row.get("interaction"), row.get("conversation"), row.get("division")
        )
        (queue, mediaType, agent, agentName) = try (
            row.get("queue"), row.get("media"), row.get("agent"), row.get("agent_name")
        )
        (evaluator, evaluatorName, policy) = try (
            row.get("evaluator"), row.get("evaluator_name"), row.optional("policy")
        )
        (form, formName, version) = try (row.get("form"), row.get("form_name"), row.get("version"))
        calibration = try row.optional("calibration").flatMap { (id: String) in id.isEmpty ? nil : id }
        (state, isFatal) = try (State(rawValue: row.get("state")) ?? .assigned, row.optional("is_fatal") ?? false)
        (score, criticalScore, assignedAt, releasedAt) = try (
            row.optional("score"), row.optional("critical_score"), row.get("began"), row.optional("released_at")
        )
    }

    static func rows(where condition: SQL, in database: some SQLExecutor) async throws -> [Row] {
        try await database.query(
            """
            SELECT *, (SELECT document->>'name' FROM evaluation_form_versions own WHERE own.form = evaluations.form AND own.version = evaluations.version) AS form_name
            FROM evaluations WHERE \(sql: condition)
            """)
    }

    static func all(where condition: SQL, in database: some SQLExecutor) async throws -> [Self] {
        try await rows(where: condition, in: database).map(Self.init)
    }

    func publishedForm(in database: some SQLExecutor) async throws -> EvaluationForm {
        guard
            let found = try await EvaluationFormVersion.all(of: form, where: "version = \(version)", in: database).first
        else { throw Problem.notFound("such form") }
        return found.form
    }

    /// Sends an alert, which replaces the user's earlier one about this evaluation.
    func notify(_ user: String, _ title: String, _ services: Services, in transaction: Transaction) async throws {
        try await AlertInbox(services).notify(
            user, about: "evaluations/\(id)", title, "\(formName), for \(agentName).",
            link: "/quality/evaluations/\(id)", in: transaction)
    }

    func clearNotice(of user: String, _ services: Services, in transaction: Transaction) async throws {
        try await AlertInbox(services).resolve("evaluations/\(id)/\(user)", in: transaction)
    }
}

/// The assignment of an interaction to evaluators.
struct NewEvaluations {
    let interaction: QualityInteraction
    let agent: String
    let form: String
    let version: Int
    var policy: String?
    /// Empty for an ordinary evaluation.
    var calibration = ""

    /// Returns the new evaluations. An evaluator who has this one already gets no second.
    func assign(
        to evaluators: [Principal], by author: String?, _ services: Services, in transaction: Transaction
    ) async throws -> [EvaluationSummary] {
        var added: [EvaluationSummary] = []
        for evaluator in evaluators {
            let rows = try await transaction.query(
                """
                INSERT INTO evaluations (interaction, calibration, conversation, division, queue, media, agent, agent_name, evaluator, evaluator_name, form, version, policy, began, updated)
                SELECT \(interaction.id), \(calibration), \(interaction.conversation), \(interaction.division), \(interaction.queue), \(interaction.mediaType),
                    agent, \(raw: QualityReports.agentName), \(evaluator.id), \(evaluator.name), \(form), \(version), \(policy), \(services.now), \(services.now)
                FROM (SELECT \(agent)::text AS agent) AS given ON CONFLICT DO NOTHING RETURNING id
                """)
            guard let id: Int = try rows.first?.get("id"),
                let evaluation = try await EvaluationSummary.all(where: "id = \(id)", in: transaction).first
            else { continue }
            try await QualityReports.evaluator.setName(evaluator.name, of: evaluator.id, division: nil, in: transaction)
            if evaluator.id != author {
                try await evaluation.notify(
                    evaluator.id,
                    calibration.isEmpty ? "An evaluation is assigned to you" : "A calibration is assigned to you",
                    services, in: transaction)
            }
            added.append(evaluation)
        }
        return added
    }
}

extension Principal {
    /// Nobody evaluates their own work.
    func mayEvaluate(_ interaction: QualityInteraction) -> Bool {
        has(.evaluate) && (interaction.division.isEmpty || sees(interaction.division))
            && !interaction.agents.contains(id)
    }
}
