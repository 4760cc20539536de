import AppCore
import Foundation
import RoutingScores
import TandemSDK

/// Gives the router the scores that a queue's mode and latest fit call for, or removes them.
///
/// It is apart from the analysis, so that turning a queue off never waits for a calculation.
struct PublishJob: Sendable {
    static let name = "predictive.publish"
    private static let checkName = "predictive.check"
    private static let checkInterval: TimeInterval = 300

    let services: Services
    let store: ConfigurationStore<PredictiveQueue>

    var kind: JobKind {
        JobKind(Self.name, .atLeastOnce(attempts: .max)) { job in
            let settings = try await store.document(job.key, in: services.database)
            do {
                let outcome = try await update(job.key, settings)
                try await Notice.publication.resolve(for: job.key, services)
                return outcome
            } catch  where job.attempt > Notice.quietAttempts {
                let detail = "The router uses its last scores until they expire. \(Notice.reason(of: error))"
                if let settings { try await Notice.publication.raise(for: settings, detail, services) }
                throw error
            }
        }
    }

    /// Publishes again if the table is gone, as after a restore of the cluster alone, which would spoil a trial.
    var check: JobKind {
        JobKind(Self.checkName, every: Self.checkInterval, isPerKey: true) { job in
            guard let settings = try await store.document(job.key, in: services.database), settings.mode != .off
            else { return .done }
            guard try await services.predictiveClient.scoreStatus(ofQueue: job.key) == nil else { return .recur }
            try await schedule(Self.name, for: job.key, at: services.now)
            return .done
        }
    }

    private func schedule(_ kind: String, for queue: String, at time: Date) async throws {
        try await services.database.transaction {
            try await services.jobs.schedule(kind, keys: [queue], at: time, in: $0)
        }
    }

    private func update(_ queue: String, _ settings: PredictiveQueue?) async throws -> JobKind.Outcome {
        guard let settings, settings.mode != .off else { return try await removeScores(of: queue) }
        // A fit that is being calculated schedules this job again.
        guard let fit = try await AnalysisStore(services: services).analysis(of: queue)?.fit,
            fit.time + Fit.lifetime > services.now
        else { return .done }
        if settings.mode == .on {
            guard fit.shortfall == nil else { return try await removeScores(of: queue) }
            try await publish(fit, settings, until: fit.time + Fit.lifetime, hours: nil)
            return .done
        }
        let trials = TrialStore(services: services)
        if fit.shortfall == nil { try await trials.start(of: queue) }
        guard let trial = try await trials.all(of: queue).first, let period = trial.period, trial.stoppedAt == nil,
            period.upperBound > services.now
        else { return try await removeScores(of: queue) }
        let expiry = min(fit.time + Fit.lifetime, period.upperBound)
        try await publish(fit, settings, until: expiry, hours: trial.predictiveHours)
        return .again(at: period.upperBound)
    }

    private func publish(_ fit: Fit, _ settings: PredictiveQueue, until expiry: Date, hours: [Date]?) async throws {
        let client = services.predictiveClient
        let published = try await client.scoreStatus(ofQueue: settings.queue)?.version ?? 0
        let version = try await AnalysisStore(services: services).nextVersion(of: settings.queue, above: published)
        var table = Fit.table(of: fit.scores, version: version, expiresAt: expiry, settings)
        table.predictiveHours = hours
        _ = try await client.publishScores(table, forQueue: settings.queue)
        try await schedule(Self.checkName, for: settings.queue, at: services.now + Self.checkInterval)
    }

    private func removeScores(of queue: String) async throws -> JobKind.Outcome {
        let client = services.predictiveClient
        if try await client.scoreStatus(ofQueue: queue) != nil { try await client.removeScores(ofQueue: queue) }
        return .done
    }
}
