import Database
import JSONDocuments
import Reporting

/// Sums by name, as in the `intervals` of a replay, and the metrics that follow from them.
struct Counts {
    static let halfHour = 1_800
    static let names = [
        "offered", "answered", "abandoned", "flowOuts", "leftQueue", "answeredInTime", "serviceLevelBase",
        "waitSeconds",
    ]
    static let columns = names.map { name -> SQL in "\(identifier: name)" }.joined(", ")
    static let ratios: [String: (sum: String, base: String)] = [
        "serviceLevel": ("answeredInTime", "serviceLevelBase"), "abandonRate": ("abandoned", "leftQueue"),
        "averageSpeedOfAnswerSeconds": ("waitSeconds", "answered"),
    ]
    static let metrics: [String] = ["offered", "answered", "abandoned", "flowOuts", "waiting"] + ratios.keys
    private static let shortAbandonSeconds = 5.0

    var sums: [String: Double] = [:]

    subscript(name: String) -> Double {
        get { sums[name] ?? 0 }
        set { sums[name] = newValue }
    }

    /// Returns nil for a ratio without a base.
    func value(of metric: String) -> Double? {
        guard let ratio = Self.ratios[metric] else { return self[metric] }
        return self[ratio.base] > 0 ? self[ratio.sum] / self[ratio.base] : nil
    }

    /// Counts the record as a queue does: an entry when it arrives, and its outcome when its wait ends.
    static func intervals(of work: RecordedWork, until end: Double) -> JSONValue {
        var queues: [String: [Int: Counts]] = [:]
        for entry in work.entries where entry.isCounted {
            func add(_ name: String, _ amount: Double = 1, at time: Double) {
                let start = Int(time + Double(DayModel.lead)) / halfHour * halfHour
                queues[entry.queue, default: [:]][start, default: Counts()][name] += amount
            }
            add("offered", at: entry.began)
            if let time = entry.overflowed, time < end { add("flowOuts", at: time) }
            guard let time = entry.waitEnd, time < end else { continue }
            let wait = time - entry.time
            add("leftQueue", at: time)
            if entry.outcome == .abandoned { add("abandoned", at: time) }
            if entry.target != nil, entry.outcome != .abandoned || wait >= shortAbandonSeconds {
                add("serviceLevelBase", at: time)
            }
            guard entry.outcome == .answered else { continue }
            add("answered", at: time)
            add("waitSeconds", wait, at: time)
            if let target = entry.target, wait <= target { add("answeredInTime", at: time) }
        }
        var rows: [JSONValue] = []
        for (queue, intervals) in queues {
            for (start, counts) in intervals {
                let row = JSONValue.object(names.map { .init($0, .number(counts[$0])) })
                rows.append(row.setting("queue", to: .text(queue)).setting("start", to: .integer(Int64(start))))
            }
        }
        return .list(rows)
    }
}
