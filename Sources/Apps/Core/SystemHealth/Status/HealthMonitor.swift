import Alerts
import AppCore
import Database
import Logging
import Synchronization

/// Runs the checks in the background, and turns lasting problems into alerts. It uses no job, because jobs can be the
/// cause.
final class HealthMonitor: Sendable {
    private struct State {
        var history: ProblemHistory
        var alerts: [String: Alert] = [:]
        var isDatabaseUp = false
        /// An outage of the database that the inbox does not show yet.
        var unrecorded: Alert?
    }

    static let databaseKey = "health/\(HealthCheck.database)/"

    private let roster: InstanceRoster
    private let services: Services
    private let interval: Duration
    /// Follows each observation.
    private let inboxUpdates: Loop
    private let state: Mutex<State>

    init(_ roster: InstanceRoster, _ services: Services) {
        self.roster = roster
        self.services = services
        let delay = Duration.seconds(services.settings.health.alertSeconds)
        interval = min(.seconds(5), delay / 2)
        inboxUpdates = services.scheduler.loop("health alerts", every: .seconds(60), waitsFirst: true)
        state = Mutex(State(history: ProblemHistory(raiseDelay: delay)))
    }

    /// The problems that have lasted and are not over.
    var alerts: [Alert] { state.withLock { $0.alerts.values.sorted { $0.key < $1.key } } }
    var isDatabaseUp: Bool { state.withLock { $0.isDatabaseUp } }

    @Sendable func observe() async {
        let start = ContinuousClock.now
        await services.scheduler.loop("health checks", every: interval).run {
            let status = roster.status(with: await services.health.results(inBackground: true))
            record(status, now: start.duration(to: .now))
            inboxUpdates.wake()
        }
    }

    @Sendable func updateInbox() async {
        try? await roster.prune()
        await inboxUpdates.run { if isDatabaseUp { try await reconcile() } }
        // The stop does not wait for a frozen server: cancelling the timer ends the wait as soon as the row is written.
        let timer = Task { try? await Task.sleep(for: .seconds(2)) }
        Task {
            try? await roster.leave()
            timer.cancel()
        }
        _ = await timer.value
    }

    private func record(_ status: SystemStatus, now: Duration) {
        let failed = status.checks.filter { $0.level == .critical }.map(\.id)
        // An outage explains why other checks cannot run. Without one, that is a problem of its own.
        let isOutage = failed.contains(HealthCheck.database) || failed.contains(ClusterChecks.routing)
        let threshold: HealthReading.Level = isOutage ? .warning : .unknown
        var problems: [Alert] = []
        // Without the database, the other instances' readings are missing too.
        var unknown: Set<String> = failed.contains(HealthCheck.database) ? ["health/"] : []
        for check in status.checks where check.raisesAlerts {
            problems += check.readings.filter { $0.level >= threshold }.map { alert($0, of: check) }
            if check.readings.contains(where: { $0.level == .unknown }) { unknown.insert("health/\(check.id)/") }
        }
        // An instance that does not report has not recovered from its own problems.
        for absent in status.checks.first(where: { $0.id == roster.check.id })?.readings ?? []
        where absent.level >= .unknown && !absent.subject.isEmpty {
            unknown.formUnion(status.checks.map { "health/\($0.id)/\(absent.subject):" })
        }
        state.withLock { state in
            state.isDatabaseUp = !failed.contains(HealthCheck.database)
            state.history.observe(Set(problems.map(\.key)), unknown: unknown, now: now)
            state.alerts = state.alerts.filter { [history = state.history] in !history.isOver($0.key) }
            for alert in problems where state.history.hasLasted(alert.key) {
                let known = state.alerts[alert.key]?.severity
                guard known != .critical, known != alert.severity else { continue }
                state.alerts[alert.key] = alert
                if alert.key == Self.databaseKey { state.unrecorded = alert }
                services.failures.logger.warning(
                    "a health check fails", metadata: ["check": "\(alert.title)", "detail": "\(alert.detail)"])
            }
        }
    }

    private func alert(_ reading: HealthReading, of check: CheckStatus) -> Alert {
        let subject = reading.subject.isEmpty ? "" : ": \(reading.subject)"
        let place = reading.instance.map { " on \($0)" } ?? ""
        return Alert(
            key: "health/\(check.id)/\(reading.instance.map { $0 + ":" } ?? "")\(reading.subject.prefix(300))",
            severity: reading.level == .critical ? .critical : .warning, title: check.title + subject + place,
            detail: "\(reading.text) \(check.advice)", link: "/admin/status",
            audience: .permission(.receiveSystemAlerts, division: nil))
    }

    private func reconcile() async throws {
        let current = state.withLock { $0 }
        if roster.isFirst { try await store(current) }
        if current.unrecorded != nil { state.withLock { $0.unrecorded = nil } }
    }

    private func store(_ current: State) async throws {
        try await roster.prune()
        let inbox = AlertInbox(services)
        let stored = try await inbox.severities(under: "health/")
        let ended = stored.keys.filter(current.history.isOver)
        let raised = current.alerts.values.filter {
            $0.key != Self.databaseKey && current.history.hasLasted($0.key) && stored[$0.key] != .critical
                && stored[$0.key] != $0.severity
        }
        guard !ended.isEmpty || !raised.isEmpty || current.unrecorded != nil else { return }
        try await services.database.transaction { transaction in
            for key in ended + raised.map(\.key) { try await inbox.resolve(key, in: transaction) }
            for alert in raised { try await inbox.raise(alert, in: transaction) }
            // `OutageNotifier` has announced it, so it only enters the history.
            guard let outage = current.unrecorded else { return }
            try await inbox.raise(outage, in: transaction)
            try await inbox.resolve(outage.key, in: transaction)
        }
    }
}
