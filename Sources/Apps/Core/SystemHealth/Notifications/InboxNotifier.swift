import Alerts
import AppCore
import Foundation

/// Sends the inbox's alerts to their destinations, at least once, from whichever instance claims a notice first.
struct InboxNotifier: Sendable {
    private static let interval = Duration.seconds(3)
    private static let alertLimit = 500

    let destinations: DestinationCache
    let services: Services
    private var store: AnnouncementStore { AnnouncementStore(database: services.database) }

    var check: HealthCheck {
        HealthCheck(
            "notifications", "Alert delivery", group: .messages,
            advice: "Set up a destination under Settings, Alert destinations, and send a test.", read: readings)
    }

    @Sendable func run() async {
        let loop = services.scheduler.loop("alert delivery", every: Self.interval, followsClock: true)
        await loop.woken(by: ConfigurationStore<AlertDestination>.topic, on: services.hub).run {
            let active = try await destinations.refresh()
            if active.isEmpty { loop.setNextInterval(Loop.restInterval) } else { try await sendAll(to: active) }
        }
    }

    private func sendAll(to active: [String: AlertDestination]) async throws {
        let entries = try await store.entries(services)
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (id, destination) in active {
                group.addTask { try await send(to: destination, id: id, after: entries.first { $0.destination == id }) }
            }
            try await group.waitForAll()
        }
    }

    private func send(to destination: AlertDestination, id: String, after entry: AnnouncementStore.Entry?) async throws
    {
        var announcements = entry?.announcements ?? Announcements()
        let permissions = services.permissions.filter {
            destination.coverage == .all || ($0.roles == [.admin] && $0.extraRoles.isEmpty)
        }
        let (open, ended) = try await AlertInbox(services).summaries(
            for: permissions, severities: destination.minimumSeverity.andAbove, known: announcements.known.map(\.id),
            limit: Self.alertLimit)
        guard let notice = announcements.notice(open: open, ended: ended, destination.pace, now: services.now),
            let claim = try await store.claim(id, after: entry)
        else { return }
        let error = await destination.send(notice, services)
        announcements.record(notice, open: open, error: error, now: services.now)
        try await store.release(claim, with: announcements)
    }

    @Sendable private func readings() async throws -> [HealthReading] {
        let active = try await destinations.refresh()
        guard !active.isEmpty else { return [HealthReading(.notice, "Alerts reach only the inbox.")] }
        let entries = try await store.entries(services)
        return active.keys.sorted().map { id in
            let state = entries.first { $0.destination == id }?.announcements
            if let state, let error = state.error {
                let level: HealthReading.Level = state.isFailing(at: services.now) ? .warning : .notice
                return HealthReading(level, subject: id, "The last notice was not delivered (\(error)).")
            }
            let age = state?.sentAt.map { HealthReading.span(services.now.timeIntervalSince($0)) }
            return HealthReading(.ok, subject: id, age.map { "The last notice left \($0) ago." } ?? "No notice yet.")
        }
    }
}
