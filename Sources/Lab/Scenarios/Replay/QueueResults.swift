package import JSONDocuments
internal import Primitives
internal import Routing

/// The counts of a replay by queue and half-hour, copied from the queues' own statistics.
package struct QueueResults: Sendable {
    struct Counts: Sendable {
        var all = ContactCounts()
        /// Only the media that have a service-level target.
        var withTarget = ContactCounts()

        static func + (left: Self, right: Self) -> Self {
            Counts(all: left.all + right.all, withTarget: left.withTarget + right.withTarget)
        }
    }

    /// A queue retains one day, so a longer replay collects twice a day.
    private static let collectionGap = TimeSpan.seconds(43_200)

    private(set) var nextCollection = Replay.origin + collectionGap
    /// By queue, and by the second at which the half-hour starts.
    private var counts: [String: [Int64: Counts]] = [:]

    var total: Counts { counts.values.flatMap(\.values).reduce(Counts(), +) }

    mutating func collect(from replay: Replay) {
        nextCollection = replay.now + Self.collectionGap
        for queue in replay.scenario.queues.compactMap({ replay.queue($0.id) }) {
            var halfHours = counts.removeValue(forKey: queue.id.key) ?? [:]
            for halfHour in queue.figures.halfHours.all {
                var sum = Counts()
                for (media, part) in halfHour.figures.media {
                    let hasTarget = queue.settings.answerTime(of: media) != nil
                    sum = sum + Counts(all: part, withTarget: hasTarget ? part : ContactCounts())
                }
                halfHours[(halfHour.start - Replay.origin).microseconds / 1_000_000] = sum
            }
            counts[queue.id.key] = halfHours
        }
    }

    /// One row for each queue, by id.
    package var totals: JSONValue {
        .list(counts.sorted { $0.key < $1.key }.map { Self.row($0.key, nil, $0.value.values.reduce(Counts(), +)) })
    }

    /// Returns one row for each queue and interval in which something happened.
    /// - Parameter length: a multiple of a half-hour.
    package func intervals(ofSeconds length: Int64) -> JSONValue {
        var rows: [JSONValue] = []
        for (queue, halfHours) in counts.sorted(by: { $0.key < $1.key }) {
            let merged = Dictionary(halfHours.map { ($0.key / length * length, $0.value) }, uniquingKeysWith: +)
            rows += merged.sorted { $0.key < $1.key }.map { Self.row(queue, $0.key, $0.value) }
        }
        return .list(rows)
    }

    private static func row(_ queue: String, _ start: Int64?, _ counts: Counts) -> JSONValue {
        let target = counts.withTarget
        let key = JSONValue.fields(["queue": .text(queue), "start": start.map(JSONValue.integer)])
        let statistics = ScenarioResult.Statistics(counts).json.setting("occupancy", to: nil)
        return JSONValue.object((key.members ?? []) + (statistics.members ?? []))
            .setting("leftQueue", to: .integer(Int64(counts.all.leftQueue)))
            .setting("answeredInTime", to: .integer(Int64(target.answeredInTime)))
            .setting("serviceLevelBase", to: .integer(Int64(target.leftQueue) - Int64(target.shortAbandons)))
            .setting("waitSeconds", to: .number(counts.all.waited.seconds))
    }
}
