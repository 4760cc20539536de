import Database
import Alerts
import AppCore
import Logging

/// Sends this instance's health alerts while it cannot write to the database. If another instance announces the
/// outage, this one adds only the problems of its own machine.
struct OutageNotifier: Sendable {
    private static let interval = Duration.seconds(2)

    let monitor: HealthMonitor
    let peers: OutagePeers
    let destinations: DestinationCache
    let services: Services

    @Sendable func run() async {
        var states: [String: Announcements] = [:]
        var covered: Set<String> = []
        await services.scheduler.loop("outage notices", every: Self.interval, waitsFirst: true).run {
            let isDown = !monitor.isDatabaseUp
            let announced = publish(states, isDown: isDown)
            // The last result stays after the outage, while its alert is ending.
            if isDown { covered = await peers.covered().subtracting(announced) }
            states = await withTaskGroup(of: (String, Announcements).self) { [states, covered] group in
                for (id, destination) in destinations.active {
                    let old = states[id] ?? Announcements()
                    group.addTask {
                        let state = await send(to: destination, after: old, isCovered: covered.contains(id))
                        return (id, state)
                    }
                }
                var next: [String: Announcements] = [:]
                for await (id, state) in group { next[id] = state }
                return next
            }
            publish(states, isDown: isDown)
        }
    }

    /// Tells the other instances this one's part. Returns the destinations that it has notified of the outage.
    @discardableResult
    private func publish(_ states: [String: Announcements], isDown: Bool) -> Set<String> {
        let announced = Set(states.filter { $0.value.known.contains { $0.key == HealthMonitor.databaseKey } }.keys)
        let ready = destinations.active.keys.filter { isDown && states[$0]?.error == nil }
        peers.publish(announced: announced, ready: Set(ready))
        return announced
    }

    private func send(
        to destination: AlertDestination, after old: Announcements, isCovered: Bool
    ) async -> Announcements {
        let present = monitor.alerts.filter { destination.minimumSeverity.andAbove.contains($0.severity) }.map(
            AlertSummary.init)
        let isOutage = !monitor.isDatabaseUp && present.contains { $0.key == HealthMonitor.databaseKey }
        // After the outage, this only follows what it has announced. New alerts go through the inbox again.
        let open = present.filter { isOutage || $0.key == HealthMonitor.databaseKey || old.known.contains($0) }
            .filter { !isCovered || $0.key.contains("/\(services.settings.instanceName):") }
        let ended = Set(old.known.filter { known in !present.contains { $0.key == known.key } }.map(\.id))
        let pace = isOutage ? destination.pace : .init(interval: destination.pace.interval, reminder: nil)
        guard let notice = old.notice(open: open, ended: ended, pace, now: services.now) else { return old }
        let error = await destination.send(notice, services)
        if let error {
            services.failures.logger.error(
                "an alert was not delivered", metadata: ["destination": "\(destination.name)", "error": "\(error)"])
        }
        var state = old
        state.record(notice, open: open, error: error, now: services.now)
        return state
    }
}
