import AppCore
import Database
import Foundation

/// Keeps a running campaign's contacts up to date, and lets its channel work.
struct CampaignJob: Sendable {
    private static let name = "campaigns.run"
    private static let interval: TimeInterval = 0.3

    private let stores: CampaignStores
    private let runners: [any CampaignRunner]

    init(_ stores: CampaignStores) {
        self.stores = stores
        runners = stores.runners
    }

    var kind: JobKind {
        JobKind(Self.name, every: Self.interval, isPerKey: true, ownSlots: 4, timeLimit: 900, isInteractive: true) {
            job in
            do { return try await run(job.key) } catch  where !Task.isCancelled {
                // A growing back-off would delay the campaign long after an outage.
                stores.services.failures.report("a campaign could not be advanced", error)
                if let problem = error as? Problem {
                    try await CampaignRuns(stores.services).hold(job.key, seconds: 5, because: problem.detail)
                }
                return .again(at: stores.services.now + 5)
            }
        }
    }

    static func wake(_ id: String, _ services: Services, in transaction: Transaction) async throws {
        try await services.jobs.schedule(name, key: id, at: services.now, in: transaction)
    }

    private func run(_ id: String) async throws -> JobKind.Outcome {
        let services = stores.services
        let runs = CampaignRuns(stores.services)
        let queue = ContactQueue(campaign: id)
        guard let isActive = try await runs.isActive(id), let plan = try await stores.plan(id) else { return .done }
        try await Enrolment.advance(plan, stores)
        try await queue.promote(now: services.now, in: services.database)
        if isActive, try plan.isScheduled(at: services.now) {
            for runner in runners { try await runner.work(on: plan) }
        }
        try await runs.completeIfDone(plan)
        return .recur
    }
}
