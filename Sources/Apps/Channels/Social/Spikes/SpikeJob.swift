import Alerts
import AppCore
import Database
import Foundation

/// The recurring job that raises and resolves the alerts about negative posts. An unresolved alert is an episode.
struct SpikeJob: Sendable {
    static let name = "social.spikes"
    private static let prefix = "social/spikes/"
    private static let interval: TimeInterval = 10

    let rules: RuleStore
    let services: Services
    /// A busy watchlist's history is costly to read, and changes slowly.
    private let histories = ExpiringCache<String, [Int]>(lifetime: 300, capacity: 2_000)

    init(rules: RuleStore, services: Services) {
        self.rules = rules
        self.services = services
    }

    var job: JobKind {
        JobKind(Self.name, every: Self.interval, ownSlots: 1, timeLimit: 300) { _ in try await run() }
    }

    private func run() async throws -> JobKind.Outcome {
        let watched = try await rules.topics.readableDocuments(in: services.database).filter(\.document.spikeAlerts)
        let topics = Dictionary(uniqueKeysWithValues: watched.map { ($0.id, $0.document) })
        let inbox = AlertInbox(services)
        let ongoing = try await inbox.severities(under: Self.prefix)
        var alerts: [Alert] = []
        for series in topics.isEmpty ? [] : try await SpikeStore(services: services).recent(of: topics) {
            let key = "\(Self.prefix)\(series.topic)/\(series.division ?? "")"
            guard let topic = topics[series.topic],
                let usual = try await usualCount(ifSpike: series, of: topic, key: key, isOngoing: ongoing[key] != nil)
            else { continue }
            alerts.append(alert(key, series, topic, usual: usual))
        }
        try await inbox.reconcile(alerts, under: Self.prefix, in: services.database)
        return topics.isEmpty ? .done : .recur
    }

    private func usualCount(
        ifSpike series: SpikeStore.Series, of topic: SocialTopic, key: String, isOngoing: Bool
    ) async throws -> Double? {
        guard isOngoing || series.count >= topic.spikeMinimumAuthors else { return nil }
        func isSpike(_ rule: SpikeRule) -> Bool {
            rule.isSpike(count: series.count, earlierCount: series.earlierCount, isOngoing: isOngoing)
        }
        // A cached history may only confirm the present state.
        let cacheKey = "\(key) \(topic.spikeWindowMinutes)"
        if let rule = histories.value(for: cacheKey, now: services.now).flatMap(topic.spikeRule),
            isSpike(rule) == isOngoing
        {
            return isOngoing ? rule.usual : nil
        }
        let history = try await SpikeStore(services: services).history(of: series, topic)
        histories.set(history, for: cacheKey, now: services.now)
        guard let rule = topic.spikeRule(history: history) else {
            // A rule was changed during the episode.
            return isOngoing && series.count >= topic.spikeMinimumAuthors ? 0 : nil
        }
        return isSpike(rule) ? rule.usual : nil
    }

    private func alert(_ key: String, _ series: SpikeStore.Series, _ topic: SocialTopic, usual: Double) -> Alert {
        let period = [-topic.spikeWindow, 86_400].map { (services.now + $0).ISO8601Format() }.joined(separator: "..")
        return Alert(
            key: key, severity: .warning, title: "\(topic.name): negative posts are rising",
            detail: "\(series.count) authors wrote negative posts within \(topic.spikeWindowMinutes) minutes. "
                + "The usual number at this time of day is \(usual < 1 ? "below 1" : "\(Int(usual.rounded()))").",
            link: "/listening?tab=posts&topics=\(series.topic)&sentiments=negative&period=\(period)",
            audience: .permission(.receiveSocialAlerts, division: series.division))
    }
}
