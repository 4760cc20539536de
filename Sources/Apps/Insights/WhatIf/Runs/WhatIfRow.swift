import AppCore
import Foundation

/// The metrics of one queue, one half-hour or the whole day, in each version.
struct WhatIfRow: APIModel {
    /// Counts by version and seed, under keys such as `changed3`.
    typealias Samples = [String: Counts]

    /// The mean, lowest and highest value of the seeds.
    struct WhatIfSpread: APIModel {
        private static let signed = FieldRule(.number(-1e15...1e15, step: nil))
        static let rules = ["mean": signed, "low": signed, "high": signed]

        let mean: Double
        let low: Double
        let high: Double

        init?(_ values: [Double]) {
            guard let low = values.min(), let high = values.max() else { return nil }
            self.low = low
            self.high = high
            mean = low == high ? low : values.reduce(0, +) / Double(values.count)
        }
    }

    static let rules = [
        "recorded": FieldRule(
            note: "By metric: \(Counts.metrics.sorted().joined(separator: ", ")). A ratio without a base is absent."),
        "difference": FieldRule(note: "Changed minus unchanged, for each seed."),
    ]

    let queue: String?
    let start: Date?
    var recorded: [String: Double] = [:]
    var unchanged: [String: WhatIfSpread] = [:]
    var changed: [String: WhatIfSpread] = [:]
    var difference: [String: WhatIfSpread] = [:]

    init(_ samples: Samples, seeds: Int, queue: String? = nil, start: Date? = nil) {
        self.queue = queue
        self.start = start
        for metric in Counts.metrics where seeds > 0 {
            func values(_ version: String) -> [Double?] {
                (1...seeds).map { samples["\(version)\($0)", default: Counts()].value(of: metric) }
            }
            let before = values("unchanged")
            let after = values("changed")
            var differences: [Double] = []
            for case (let old?, let new?) in zip(before, after) { differences.append(new - old) }
            recorded[metric] = values("recorded")[0]
            unchanged[metric] = WhatIfSpread(before.compactMap(\.self))
            changed[metric] = WhatIfSpread(after.compactMap(\.self))
            difference[metric] = WhatIfSpread(differences)
        }
    }
}
