import AppCore
import Database
import FileStorage
import Foundation
import LanguageModels
import TandemSDK

/// Brings one interaction up to date: its policies, its transcript, its export, and whatever is due. Each step is safe to repeat.
struct InteractionJob: Sendable {
    static let name = "quality.interaction"
    /// Policies wait this long for the wrap-up codes.
    private static let wrapUpWait: TimeInterval = 3_600
    /// The last sentences of a live transcript arrive within this time.
    private static let speechWait: TimeInterval = 10
    /// A failed transcription or export is repeated for a week, at growing intervals.
    private static let (retryPause, retryPeriod): (TimeInterval, TimeInterval) = (300, 7 * 86_400)

    let stores: QualityStores
    private var services: Services { stores.services }

    var kind: JobKind {
        JobKind(Self.name, .atLeastOnce(attempts: 1_000), ownSlots: 4, timeLimit: 1_800, isInteractive: true, run: run)
    }

    static func wake(where condition: SQL, _ services: Services, in transaction: Transaction) async throws {
        for row in try await transaction.query("SELECT id FROM quality_interactions WHERE \(sql: condition)") {
            try await services.jobs.schedule(name, key: row.get("id"), at: services.now, in: transaction)
        }
    }

    /// Makes the job analyse and export interactions again.
    static func revise(where condition: SQL, _ services: Services, in transaction: Transaction) async throws {
        try await transaction.query("UPDATE quality_interactions SET revision = revision + 1 WHERE \(sql: condition)")
        try await wake(where: condition, services, in: transaction)
    }

    @Sendable private func run(_ job: Job) async throws -> JobKind.Outcome {
        let isOwn: SQL = "id = \(job.key)"
        func read() async throws -> Row? {
            try await services.database.query(
                "SELECT \(raw: QualityInteraction.columns) FROM quality_interactions WHERE \(sql: isOwn)"
            ).first
        }
        guard var row = try await read() else { return .done }
        guard let conversation = try await stores.cluster.conversationIfPresent(row.get("conversation")),
            !conversation.isErased
        else {
            try await services.database.query("DELETE FROM quality_interactions WHERE \(sql: isOwn) AND is_new")
            return .done
        }
        if try row.get("is_new") {
            let facts = try await InteractionFacts(QualityInteraction(row), conversation, stores)
            if facts.isWrappingUp, services.now < facts.ended + Self.wrapUpWait {
                return .again(at: min(services.now + 30, facts.ended + Self.wrapUpWait))
            }
            try await facts.store(stores)
            guard let reviewed = try await read() else { return .done }
            row = reviewed
        }
        let (interaction, storage) = (try QualityInteraction(row), InteractionStorage(stores: stores))
        let (revision, isRetried): (Int, Bool) = (
            try row.get("revision"), services.now < interaction.endedAt + Self.retryPeriod
        )
        let owesExport = try row.optional("exported") ?? revision < revision && interaction.storage != .deleted
        var next = InteractionStorage.Next()
        if !owesExport {
            next = try await storage.deleteIfDue(interaction, conversation)
            guard !next.isDeleted else { return next.outcome }
        }
        var problem: String?
        /// A failed step must not keep the later deletion from being scheduled.
        func attempt(_ name: String, _ step: () async throws -> Void) async throws {
            do { try await step() } catch let failure as ModelClient.Failure {
                problem = "The transcription has failed. \(failure)"
            } catch  where !Task.isCancelled && Problem(error).status != 503 || error is FileStoreError {
                services.failures.report("the \(name) of an interaction failed", error)
                problem = "The \(name) has failed. The server's log has the cause."
            }
        }
        func record(_ column: String) async throws {
            try await services.database.query(
                "UPDATE quality_interactions SET \(raw: column) = \(revision) WHERE \(sql: isOwn)")
        }
        var isComplete = !interaction.isSpoken || services.now > interaction.endedAt + Self.speechWait
        if !isComplete { next.add(interaction.endedAt + Self.speechWait + 1) }
        if try row.get("analysed") < revision {
            try await attempt("analysis") {
                if try await !Analysis(stores: stores).update(interaction, conversation) {
                    isComplete = false
                    next.add(services.now)
                }
                if isComplete { try await record("analysed") }
            }
        }
        // While its transcription fails, an interaction is exported once, and again when that succeeds.
        if owesExport, isComplete, problem == nil || problem != interaction.problem || !isRetried {
            try await attempt("export") {
                try await storage.export(interaction)
                if problem == nil || !isRetried { try await record("exported") }
            }
        }
        if owesExport, (problem == nil && isComplete) || !isRetried {
            let later = try await storage.deleteIfDue(interaction, conversation)
            guard !later.isDeleted else { return later.outcome }
            next.add(later.time)
        }
        if isComplete, problem == nil || !isRetried {
            try await attempt("archiving") { next.add(try await storage.archiveIfDue(interaction)) }
        }
        if problem != interaction.problem {
            try await services.database.query(
                "UPDATE quality_interactions SET problem = \(problem) WHERE \(sql: isOwn)")
        }
        if problem != nil, isRetried {
            next.add(services.now + max(Self.retryPause, services.now.timeIntervalSince(interaction.endedAt) / 4))
        }
        return next.outcome
    }
}
