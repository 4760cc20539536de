import Alerts
import AppCore
import Database
import Foundation
import LanguageModels
import TandemSDK

/// Scores one automatic evaluation once its transcript is complete. A repeated run changes nothing.
///
/// Forms that need a model have a job kind of their own, so that a slow provider delays no other form.
struct ScoringJob: Sendable {
    private static let name = "quality.score"
    private static let modelName = "quality.score-with-model"
    private static let requestSeconds = 60
    /// An unavailable model is tried again at growing intervals. After the period, its questions are left out.
    private static let retryPauses: ClosedRange<TimeInterval> = 15...3_600
    private static let retryPeriod: TimeInterval = 86_400

    let stores: QualityStores
    private var services: Services { stores.services }

    var kinds: [JobKind] {
        [
            JobKind(Self.name, .atLeastOnce(attempts: 100), ownSlots: 2, timeLimit: 120, isInteractive: true) {
                try await run($0, mayUseModel: false)
            },
            JobKind(Self.modelName, .atLeastOnce(attempts: 100), ownSlots: 8, timeLimit: 3_600, isInteractive: true) {
                try await run($0, mayUseModel: true)
            },
        ]
    }

    /// Adds a waiting evaluation for each agent, or alerts if the policy's form is not published.
    func add(
        _ interaction: QualityInteraction, agents: [String], by policy: (id: String, document: QualityPolicy),
        in transaction: Transaction
    ) async throws {
        guard let scoring = policy.document.scoring else { return }
        let alerts = AlertInbox(services)
        let key = "quality-policies/\(policy.id)/scoring"
        guard let version = try await FormVersionStore(services, in: transaction).latest(of: scoring.form)?.version
        else {
            let alert = Alert(
                key: key, severity: .warning,
                title: "The policy \(policy.document.name) could not score an interaction",
                detail: "Its form is not published.", link: "/quality/policies/\(policy.id)",
                audience: .permission(.manageQuality, division: policy.document.division))
            try await alerts.raise(alert, in: transaction)
            return
        }
        try await alerts.resolve(key, in: transaction)
        for agent in agents {
            let new = NewEvaluations(
                interaction: interaction, agent: agent, form: scoring.form, version: version, policy: policy.id)
            try await EvaluationStore(services, in: transaction).addAutomatic(new, isWithheld: !scoring.showsAgents)
        }
    }

    /// Call it in the transaction that completes an interaction's analysis.
    func schedule(_ interaction: Int, in transaction: Transaction) async throws {
        let ids = try await AutomaticScoreStore(services, in: transaction).untouched(interaction: interaction)
        try await services.jobs.schedule(Self.name, keys: ids, at: services.now, in: transaction)
    }

    private func run(_ job: Job, mayUseModel: Bool) async throws -> JobKind.Outcome {
        guard let id = Int(job.key), let stored = try await EvaluationStore(services).findUntouchedAutomatic(id),
            let progress = try await InteractionStore(services).progress(of: stored.summary.interaction),
            progress.analysed >= progress.revision, progress.interaction.storage != .deleted
        else { return .done }
        let evaluation = stored.summary
        let interaction = progress.interaction
        let transcript = try await TranscriptStore(services).read(interaction.id)
        // Only a late recording is a reason to score again. A redaction or a changed topic is not.
        guard stored.automatic.map({ $0.recordings < transcript.recordings.count }) ?? true else { return .done }
        let form = try await FormVersionStore(services).form(of: evaluation)
        guard mayUseModel || !form.needsModel else {
            try await services.jobs.schedule(Self.modelName, key: job.key, at: services.now)
            return .done
        }
        let conversation = try await stores.cluster.conversationIfPresent(interaction.conversation)
        guard conversation?.isErased == false else { return .done }
        let part = AgentPart(of: evaluation.agent, in: transcript, interaction, conversation)
        let scorer = try await FormScorer(form, part: part, stores)
        let all: [String: Finding]
        do {
            all = try await scorer.findings(needsQuotes: true, seconds: Self.requestSeconds, stores)
        } catch is ModelFailure where !Task.isCancelled {
            let age = services.now.timeIntervalSince(evaluation.assignedAt)
            guard age >= Self.retryPeriod else {
                return .again(
                    at: services.now + min(max(age / 2, Self.retryPauses.lowerBound), Self.retryPauses.upperBound))
            }
            all = scorer.findings(withoutModel: .modelFailed)
        }
        let (sheet, findings) = scorer.sheet(of: all)
        try await services.database.transaction { transaction in
            // A transcript that has changed meanwhile gets another run after its analysis.
            guard try await InteractionStore(services, in: transaction).lock(interaction.id, at: progress.revision)
            else { return }
            try await AutomaticScoreStore(services, in: transaction).save(
                AutomaticScore(findings: findings, recordings: transcript.recordings.count), sheet,
                EvaluationScores(sheet, form, findings: findings), of: id, revision: stored.revision)
        }
        return .done
    }
}
