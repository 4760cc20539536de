import Alerts
import AppCore
import Database
import Foundation

struct EvaluationSummary: APIModel {
    enum State: String, Choice, SQLParameter {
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

extension Principal {
    /// Nobody evaluates their own work.
    func mayEvaluate(_ interaction: QualityInteraction) -> Bool {
        has(.evaluate) && (interaction.division.isEmpty || sees(interaction.division))
            && !interaction.agents.contains(id)
    }

    func mayScore(_ evaluation: EvaluationSummary) -> Bool {
        guard has(.evaluate), id != evaluation.agent else { return false }
        if evaluation.releasedAt == nil { return id == evaluation.evaluator }
        return evaluation.calibration == nil
            && (has(.manageQuality) || (evaluation.state == .disputed && id == evaluation.evaluator))
    }
}
