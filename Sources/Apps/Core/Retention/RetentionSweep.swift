import Alerts
import AppCore
import Database
import Foundation

/// The recurring job that applies every feature's expiry rules, one bounded batch in each transaction.
struct RetentionSweep: Sendable {
    private enum Progress {
        case finished, more, postponed
    }

    /// Shares one reading of the holds among the batches of a short time.
    private struct HoldCache {
        private static let lifetime = Duration.seconds(2)
        private var last: (holds: Result<LegalHolds, any Error>, time: ContinuousClock.Instant)?

        var hasFailed: Bool {
            if case .failure = last?.holds { true } else { false }
        }

        mutating func holds(_ services: Services) async throws -> LegalHolds {
            if let last, hasFailed || .now < last.time + Self.lifetime { return try last.holds.get() }
            let read: Result<LegalHolds, any Error>
            do { read = .success(try await LegalHolds(services)) } catch { read = .failure(error) }
            last = (read, .now)
            return try read.get()
        }
    }

    static let name = "retention.sweep"
    static let queryTime = Duration.seconds(60)
    private static let interval: TimeInterval = 3_600
    private static let postponement: TimeInterval = 10
    /// Each rule gets this long in a run, so that one backlog delays no other rule.
    private static let turn = Duration.seconds(5)
    /// With the jobs' back-off, this many runs outlast a failover.
    private static let failuresBeforeAlert = 6
    private static let lockNotAvailable = "55P03"

    let services: Services

    var job: JobKind { JobKind(Self.name, every: Self.interval, ownSlots: 1, timeLimit: 600, run: run) }

    @Sendable private func run(_ job: Job) async throws -> JobKind.Outcome {
        // A longer period can be among them.
        try await Revocations(services).awaitLost()
        let now = services.now
        var cache = HoldCache()
        var results: Set<Progress> = []
        var failures: [(title: String, error: any Error)] = []
        for kind in services.storedData {
            for rule in kind.rules {
                do { results.insert(try await apply(rule, of: kind, now: now, &cache)) } catch  where !Task.isCancelled
                {
                    failures.append((kind.title, error))
                }
            }
        }
        if results.contains(.more) { return .again(at: now) }
        if failures.isEmpty || job.attempt >= Self.failuresBeforeAlert {
            let alerts = failures.isEmpty ? [] : [Self.alert(failures.map(\.title), lacksHolds: cache.hasFailed)]
            try await AlertInbox(services).reconcile(alerts, under: "retention/", in: services.database)
        }
        if let failure = failures.first { throw failure.error }
        try await ClusterPeriods.storeDefaultIfDue(services)
        return results.isSubset(of: [.finished]) ? .recur : .again(at: now + Self.postponement)
    }

    private func apply(
        _ rule: ExpiryRule, of kind: DataKind, now: Date, _ cache: inout HoldCache
    ) async throws -> Progress {
        let end = ContinuousClock.now + Self.turn
        repeat {
            // A longer period must stop a deletion that is in progress.
            guard let days = try await days(of: rule, kind) else { return .finished }
            let cutoff = now - TimeInterval(days) * 86_400
            let due: SQL = "SELECT ctid FROM \(identifier: rule.table) WHERE (\(sql: rule.isDue(cutoff)))"
            let first = try await services.database.transaction {
                try await $0.query("\(sql: due) LIMIT 1", timeout: Self.queryTime)
            }
            guard !first.isEmpty else { return .finished }
            let isHeld = try await cache.holds(services).cover(rule.links)
            do {
                let progress = try await deleteBatch("\(sql: due) AND NOT \(sql: isHeld)", rule, kind, cutoff: cutoff)
                guard progress == .more else { return progress }
            } catch DatabaseError.refused(Self.lockNotAvailable, _) {
                return .postponed
            }
        } while ContinuousClock.now < end
        return .more
    }

    private func days(of rule: ExpiryRule, _ kind: DataKind) async throws -> Int? {
        if let days = rule.fixedDays { return days }
        if kind.id == DataKind.journeys.id { return try await ClusterPeriods.journeyDays(services) }
        return try await RetentionPeriods(in: services.database).days(of: kind)
    }

    private func deleteBatch(_ due: SQL, _ rule: ExpiryRule, _ kind: DataKind, cutoff: Date) async throws -> Progress {
        try await services.database.transaction { transaction in
            // Shorter than PostgreSQL's deadlock check, so that the sweep gives way and live work does not.
            try await transaction.run("SET LOCAL lock_timeout = '500ms'")
            guard try await rule.prepare(cutoff, transaction) else { return .postponed }
            let ids: [String] = try await transaction.query(
                "\(sql: due) LIMIT \(rule.batchSize) FOR UPDATE SKIP LOCKED", timeout: Self.queryTime
            ).map { try $0.get("ctid") }
            guard !ids.isEmpty else { return .finished }
            try await rule.delete(.init(rows: "ctid = ANY(\(ids)::tid[])", cutoff: cutoff, services, in: transaction))
            if rule.fixedDays == nil {
                try await RetentionPeriods.advanceHorizon(of: kind.tables.map(\.name), to: cutoff, in: transaction)
            }
            return ids.count == rule.batchSize ? .more : .finished
        }
    }

    private static func alert(_ titles: [String], lacksHolds: Bool) -> Alert {
        let cause =
            lacksHolds
            ? "The legal holds cannot be read from the cluster."
            : "Deleting fails for: \(Set(titles).sorted().joined(separator: ", "))."
        return Alert(
            key: "retention/failing", severity: .warning, title: "Old data is not being deleted",
            detail: "\(cause) Tandem keeps trying. The log of tandem-apps has the error.", link: "/admin/retention",
            audience: .permission(.manageRetention, division: nil))
    }
}
