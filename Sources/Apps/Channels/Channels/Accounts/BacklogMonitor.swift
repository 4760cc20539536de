import Alerts
import AppCore
import Database
import Foundation

/// Reports messages that wait too long for routing or for a decision on consent.
/// It is not a job, because jobs can be the cause.
struct BacklogMonitor: Sendable {
    private static let interval = Duration.seconds(10)
    private static let alertPrefix = "channels/unrouted/"

    let directory: ChannelDirectory
    private var services: Services { directory.services }

    @Sendable func run() async {
        let loop = services.scheduler.loop(
            "unrouted messages", every: Self.interval, waitsFirst: true, followsClock: true)
        await loop.run {
            try await reconcileAlerts()
            try await ConsentReviews(services).reconcileAlerts()
        }
    }

    @Sendable func metrics() async throws -> [MetricFamily] {
        let backlogs = try await ChannelBacklog.all(services).values
        let now = services.now
        let oldest: Date = backlogs.map(\.oldest).min() ?? now
        var count = MetricFamily("tandem_apps_unrouted_messages", "Accepted messages that are in no conversation yet.")
        var age = MetricFamily("tandem_apps_unrouted_age_seconds", "How long the oldest unrouted message has waited.")
        count.add(backlogs.map(\.count).reduce(0, +), [:])
        age.add(max(0, Int(now.timeIntervalSince(oldest))), [:])
        return [count, age]
    }

    private func reconcileAlerts() async throws {
        var alerts: [Alert] = []
        for (key, backlog) in try await ChannelBacklog.all(services) where backlog.isOverdue(at: services.now) {
            // A lasting failure has its own alert.
            guard let context = try await directory.account(key), try await !context.health.keepsFailing(.routing)
            else { continue }
            alerts.append(
                Alert(
                    key: Self.alertPrefix + key, severity: .critical,
                    title: "\(context.account.name) has unrouted messages",
                    detail: "\(ChannelBacklog.overdueReason) Tandem keeps trying. Check the log of tandem-apps.",
                    link: "/admin/channels/\(key)",
                    audience: .permission(.manageChannels, division: context.account.division)))
        }
        try await AlertInbox(services).reconcile(alerts, under: Self.alertPrefix, in: services.database)
    }
}
