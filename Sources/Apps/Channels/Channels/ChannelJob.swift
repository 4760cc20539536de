import AppCore
import Database
import Foundation

/// Background work for one thread or account. It is never given up, because its state is in the feature's tables.
protocol ChannelJob: Sendable {
    static var name: String { get }
    /// The concurrent runs on one instance.
    static var slots: Int { get }
    /// Whether a run waits for the provider's next message.
    static var listens: Bool { get }
    var directory: ChannelDirectory { get }

    func run(_ key: String) async throws -> JobKind.Outcome
}

extension ChannelJob {
    static var listens: Bool { false }
    var services: Services { directory.services }

    var kind: JobKind {
        var kind = JobKind(
            Self.name, .atLeastOnce(attempts: .max), ownSlots: Self.slots, timeLimit: 300, isInteractive: true
        ) { job in
            do {
                // Rows that a repair is about to rebuild keep messages from being doubled or misdirected.
                guard try await !DatabaseRollbacks(services).isRepairPending() else {
                    return .again(at: services.now + 1)
                }
                return try await run(job.key)
            } catch  where !Task.isCancelled && job.attempt > 3 {
                // Restarts the back-off, which would otherwise delay customers long after an outage has ended.
                services.failures.report("job \(Self.name) failed", error)
                return .again(at: services.now + 15)
            }
        }
        kind.listens = Self.listens
        return kind
    }

    static func wake(_ key: String, _ services: Services, in transaction: some SQLExecutor) async throws {
        try await services.jobs.schedule(name, key: key, at: services.now, in: transaction)
    }
}
