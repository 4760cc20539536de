import AppCore
import Database
import Foundation
import Synchronization

/// The instances of the applications and their latest readings. Heartbeats use the database's clock, so that neither
/// a machine's wrong clock nor the test clock makes an instance look missing.
final class InstanceRoster: Sendable {
    private struct Member: Decodable {
        let name: String
        let version: String
        let url: String
        let checks: [CheckStatus]
        let silentSeconds: Double
        let hasLeft: Bool
        let isLive: Bool
    }

    private struct State {
        var others: [Member] = []
        var readAt = ContinuousClock.now
        /// The first and last of this instance's uninterrupted heartbeats.
        var heartbeats: ClosedRange<ContinuousClock.Instant>?
    }

    private static let memberLimit = 200

    let name: String
    private let run = UUID().uuidString
    private let services: Services
    private let state = Mutex(State())
    private var expected: [String] { services.settings.health.instances }
    /// At least three heartbeats.
    private var silenceLimit: Int { max(15, services.settings.health.alertSeconds * 3 / 2) }
    /// After an outage of the database, the other instances get this long to report.
    private let gracePeriod = Duration.seconds(15)

    init(_ services: Services) {
        self.services = services
        name = services.settings.instanceName
    }

    var check: HealthCheck {
        HealthCheck(
            "instances", "Application instances", group: .machines,
            advice: "Start tandem-apps on that machine, and check that it reaches PostgreSQL. If the machine is "
                + "lost, replace it."
        ) { try await self.readings() }
    }

    /// Whether this instance raises the alerts. With several, a difference of views would make alerts flap.
    var isFirst: Bool { !others.contains { $0.isLive && $0.name < name } }

    /// The addresses of the other instances, as last read.
    var peerURLs: [String] { state.withLock { $0.others.map(\.url) } }

    private var others: [Member] {
        state.withLock { $0.readAt.duration(to: .now) < .seconds(silenceLimit) ? $0.others : [] }
    }

    func status(with results: [HealthChecks.Result]) -> SystemStatus {
        let others = others
        var checks = results.compactMap { CheckStatus($0, on: name) }
        for check in others.filter(\.isLive).flatMap(\.checks) {
            if let index = checks.firstIndex(where: { $0.id == check.id }) {
                checks[index].merge(check)
            } else {
                checks.append(check)
            }
        }
        for index in checks.indices where checks[index].id == EtcdQuorum.id {
            if let outage = EtcdQuorum.outage(among: checks[index].readings) { checks[index].add(outage) }
        }
        return SystemStatus(
            level: checks.map(\.level).max() ?? .unknown, instance: name, asOf: services.now, checks: checks,
            removableInstances: others.filter { !$0.isLive && !expected.contains($0.name) }.map(\.name))
    }

    func publish(in transaction: Transaction) async throws {
        let checks = try services.health.latest.compactMap { CheckStatus($0, on: name) }.jsonText()
        try await transaction.query(
            """
            INSERT INTO health_instances AS old
            VALUES (\(name), \(run), \(BuildVersion.current), \(checks), now(), \(services.settings.instanceAPIURL))
            ON CONFLICT (name) DO UPDATE SET run = excluded.run, version = excluded.version, checks = excluded.checks,
                seen_at = excluded.seen_at, url = excluded.url, has_left = old.has_left AND old.run = excluded.run
            """)
    }

    func didPublish() {
        state.withLock { state in
            let now = ContinuousClock.now
            let start = state.heartbeats.flatMap { $0.upperBound + gracePeriod > now ? $0.lowerBound : nil }
            state.heartbeats = (start ?? now)...now
        }
    }

    /// Records an orderly stop, which is a problem only for an instance that `health.instances` lists.
    func leave() async throws {
        try await services.database.query("UPDATE health_instances SET has_left = true WHERE run = \(run)")
    }

    /// Deletes the instances that have been gone for a week. A server of Tandem's own moves with its only instance,
    /// whose earlier names are deleted at once.
    func prune() async throws {
        try await services.database.query(
            """
            DELETE FROM health_instances WHERE seen_at < now() - interval '7 days'
                OR \(services.settings.runsOwnDatabase) AND seen_at < pg_postmaster_start_time()
            """)
    }

    func remove(_ instance: String) async throws {
        guard !expected.contains(instance) else {
            throw Problem.conflict("health.instances lists \(instance). Remove it there, on every machine.")
        }
        let member = try await readOthers().first { $0.name == instance }
        guard instance != name, member?.isLive != true else { throw Problem.conflict("\(instance) is running.") }
        guard member != nil else { throw Problem.notFound("instance \(instance)") }
        try await services.database.query("DELETE FROM health_instances WHERE name = \(instance)")
    }

    private func readOthers() async throws -> [Member] {
        try await services.database.query(
            """
            SELECT *, extract(epoch FROM now() - seen_at) AS silent_seconds,
                NOT has_left AND extract(epoch FROM now() - seen_at) < \(silenceLimit) AS is_live
            FROM health_instances
            WHERE name <> \(name) AND (NOT has_left OR name = ANY(\(expected)))
            ORDER BY seen_at DESC LIMIT \(Self.memberLimit)
            """
        ).decodeReadable(Member.self, key: "name", services)
    }

    private func readings() async throws -> [HealthReading] {
        let others = try await readOthers()
        let heartbeats = state.withLock { state in
            state.others = others
            state.readAt = .now
            return state.heartbeats
        }
        let grace = gracePeriod
        let canJudge = heartbeats.map { $0.lowerBound + grace <= $0.upperBound && $0.upperBound + grace > .now }
        let missing: HealthReading.Level = canJudge == true ? .warning : .unknown
        var readings = [HealthReading(.ok, subject: name, "Running, build \(BuildVersion.current).")]
        readings += others.map { member in
            let silence = HealthReading.span(member.silentSeconds)
            if member.hasLeft { return HealthReading(.warning, subject: member.name, "Was stopped \(silence) ago.") }
            return member.isLive
                ? HealthReading(.ok, subject: member.name, "Running, build \(member.version).")
                : HealthReading(missing, subject: member.name, "Has not reported for \(silence).")
        }
        let unlisted = Set(expected).subtracting(readings.map(\.subject))
        let earlier = unlisted.isEmpty ? 0 : try await PreviousRelease.machineCount(services.database)
        let doubt = earlier == 0 ? "" : " Of the \(unlisted.count) that do not, \(earlier) run an earlier release."
        readings += unlisted.map {
            earlier >= unlisted.count
                ? HealthReading(.notice, subject: $0, "Running an earlier release. Finish the upgrade.")
                : HealthReading(missing, subject: $0, "Does not report.\(doubt)")
        }
        return readings.sorted { $0.subject < $1.subject }
            + BuildVersion.differences(others.filter(\.isLive).map(\.version) + [BuildVersion.current])
    }
}
