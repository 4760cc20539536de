import Alerts
import AppCore
import Database
import Foundation
import TandemSDK

/// Compares the queues with their thresholds, and raises and resolves alerts.
/// It recurs while any threshold raises alerts.
struct ThresholdJob: Sendable {
    static let name = "supervision.thresholds"
    private static let interval: TimeInterval = 10
    private static let keyPrefix = "thresholds/"

    let services: Services
    let store: ConfigurationStore<QueueThreshold>
    let activity: CentreActivity

    var kind: JobKind {
        JobKind(Self.name, every: Self.interval) { _ in
            let thresholds = try await store.readableDocuments(in: services.database).filter(\.document.raiseAlerts)
            try await evaluate(thresholds)
            return thresholds.isEmpty ? .done : .recur
        }
    }

    private func evaluate(_ thresholds: [(id: String, document: QueueThreshold)]) async throws {
        let now = services.now
        let queues = try await readQueues(for: thresholds.map(\.document))
        let before: [String: DelayedSwitch] = try await services.database.query("SELECT * FROM threshold_switches")
            .reduce(into: [:]) { $0[try $1.get("key")] = try $1.json("state", as: DelayedSwitch.self) }
        var switches: [String: DelayedSwitch] = [:]
        var alerts: [Alert] = []
        for (id, threshold) in thresholds {
            for queue in queues[threshold.mediaType] ?? [] where threshold.covers(queue) {
                var mostSevere: Alert?
                for (severity, limit) in threshold.limits {
                    // The key has the condition, so that editing a threshold replaces its alerts.
                    let key =
                        "\(Self.keyPrefix)\(id)/\(queue.id)/\(threshold.metric.rawValue)/\(severity.rawValue)/\(limit)"
                    var state = before[key] ?? DelayedSwitch()
                    // Unknown staffing is no recovery.
                    if threshold.metric != .agentsOnQueue || queue.agentsOnQueue != nil {
                        state.observe(
                            threshold.isBreached(limit, by: queue), delay: TimeInterval(threshold.delaySeconds),
                            now: now)
                    }
                    if state != DelayedSwitch() { switches[key] = state }
                    if state.isOn, mostSevere == nil { mostSevere = alert(key, severity, limit, threshold, queue) }
                }
                if let mostSevere { alerts.append(mostSevere) }
            }
        }
        try await services.database.transaction { transaction in
            try await AlertInbox(services).reconcile(alerts, under: Self.keyPrefix, in: transaction)
            guard switches != before else { return }
            let json = try switches.jsonText()
            try await transaction.query("DELETE FROM threshold_switches")
            try await transaction.query("INSERT INTO threshold_switches SELECT * FROM jsonb_each(\(json))")
        }
    }

    /// Returns the queues' figures for each media type that a threshold names.
    private func readQueues(for thresholds: [QueueThreshold]) async throws -> [String?: [LiveQueue]] {
        let reader = SharedActivity.reader
        let ofStaffing = thresholds.filter { $0.metric == .agentsOnQueue }
        let whole = ofStaffing.isEmpty ? nil : try await activity.agents(for: reader)
        var queues: [String?: [LiveQueue]] = [:]
        for mediaType in Set(thresholds.map(\.mediaType)) {
            for var queue in try await activity.queues(mediaType: mediaType) {
                if var agents = whole, ofStaffing.contains(where: { $0.mediaType == mediaType && $0.covers(queue) }) {
                    if agents.missing > 0 {
                        agents = try await activity.agents(for: reader, queue: queue.id, from: whole)
                    }
                    queue = queue.staffed(from: agents, for: reader)
                }
                queues[mediaType, default: []].append(queue)
            }
        }
        return queues
    }

    private func alert(
        _ key: String, _ severity: Alert.Severity, _ limit: Int, _ threshold: QueueThreshold, _ queue: LiveQueue
    ) -> Alert {
        let metric = threshold.metric
        let side = metric.isBetterWhenHigh ? "below" : "above"
        let value = metric.value(of: queue).map(metric.format) ?? "unknown"
        let view = metric == .agentsOnQueue ? "agents" : "waiting"
        let filter = threshold.mediaType.map { "&mediaType=\($0)" } ?? ""
        return Alert(
            key: key, severity: severity, title: "\(queue.name): \(metric.title) \(side) \(metric.format(limit))",
            detail: "The \(metric.title) was \(value). Threshold: \(threshold.name).",
            link: "/live/\(view)?queue=\(queue.id)\(filter)",
            audience: .permission(.receiveQueueAlerts, division: queue.division.isEmpty ? nil : queue.division))
    }
}
