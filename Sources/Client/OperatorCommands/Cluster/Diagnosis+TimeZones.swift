import Foundation
import JSONDocuments

/// Findings about the nodes' time zone data.
extension Diagnosis {
    private static let tzdataAdvice = "Install the newest tzdata package on every node. No restart is needed."

    static func timeZones(_ nodes: [JSONValue]) -> [Finding] {
        let releases = timeZoneReleases(nodes)
        guard releases.count > 1 else { return [] }
        let text = "the nodes have different releases, and can disagree about opening hours: \(describe(releases))"
        return [Finding(.warning, "time zones", text, advice: tzdataAdvice)]
    }

    /// Age is only a hint, because a node cannot know whether a newer release exists.
    static func timeZoneHint(_ reading: ClusterReading, at now: Date) -> String? {
        // A release counts as old from July of the following year.
        let year = Calendar(identifier: .gregorian).component(.year, from: now.addingTimeInterval(-181 * 86_400))
        let old = timeZoneReleases(reading.health["items"]?.list ?? []).filter { Int($0.key.prefix(4)) ?? 0 < year }
        return old.isEmpty ? nil : "The time zone data may be out of date: \(describe(old)). \(tzdataAdvice)"
    }

    private static func timeZoneReleases(_ nodes: [JSONValue]) -> [String: [String]] {
        var names: [String: [String]] = [:]
        for node in nodes {
            if let release = node["timeZoneRelease"]?.shown { names[release, default: []].append(name(node)) }
        }
        return names
    }

    private static func describe(_ releases: [String: [String]]) -> String {
        releases.map { "\($0.key) on \($0.value.joined(separator: ", "))" }.sorted().joined(separator: "; ")
    }
}
