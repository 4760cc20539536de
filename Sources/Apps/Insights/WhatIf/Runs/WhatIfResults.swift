import AppCore
import Database
import Foundation

/// The recorded day and both replayed versions, in total, by queue and by half-hour.
struct WhatIfResults: APIModel {
    static let rules: [String: FieldRule] = [
        "deviation": FieldRule(
            note: "For each ratio, the mean absolute difference between the unchanged replay and the record, over all "
                + "queues and half-hours, weighted by contacts.")
    ]

    let total: WhatIfRow
    let queues: [WhatIfRow]
    let intervals: [WhatIfRow]
    let deviation: [String: Double]

    init(of run: WhatIfRun, queue: String?, in database: Database) async throws {
        let finished: SQL = "run = \(run.id) AND seed <= \(run.seedsDone)"
        let selected: SQL = "\(sql: finished) AND queue = coalesce(\(queue), queue)"
        let byQueue = try await Self.samples(by: "queue", where: finished, in: database)
        if let queue, byQueue[queue] == nil { throw Problem.notFound("result for the queue '\(queue)'") }
        queues = byQueue.sorted { $0.key < $1.key }.map { WhatIfRow($0.value, seeds: run.seedsDone, queue: $0.key) }
        total = WhatIfRow(
            try await Self.samples(by: "run", where: selected, in: database)[run.id] ?? [:], seeds: run.seedsDone)
        intervals = Self.halfHours(
            try await Self.samples(by: "greatest(start, -1)", where: selected, in: database), of: run)
        var deviation: [String: Double] = [:]
        for (metric, ratio) in Counts.ratios {
            let rows = try await database.query(
                """
                SELECT sum(gap * weight) / sum(weight) AS deviation FROM (
                    SELECT max(value) - min(value) AS gap, sum(base) FILTER (WHERE version = 'recorded') AS weight
                    FROM (
                        SELECT queue, start, version, sum(\(identifier: ratio.base)) AS base,
                            avg(\(identifier: ratio.sum) / \(identifier: ratio.base)) AS value
                        FROM what_if_counts
                        WHERE \(sql: selected) AND start >= 0 AND version <> 'changed' AND \(identifier: ratio.base) > 0
                        GROUP BY 1, 2, 3) AS versions
                    GROUP BY queue, start HAVING count(*) = 2) AS cells
                """)
            deviation[metric] = try rows[0].optional("deviation")
        }
        self.deviation = deviation
    }

    /// Intervals before the day contribute only to `waiting`.
    private static func samples(
        by key: SQL, where condition: SQL, in database: Database
    ) async throws -> [String: WhatIfRow.Samples] {
        let sums = Counts.names.map { name -> SQL in
            "sum(\(identifier: name)) FILTER (WHERE start >= 0) AS \(identifier: name)"
        }
        let rows = try await database.query(
            """
            SELECT \(sql: key) AS key, version || seed AS sample, sum(offered - "leftQueue") AS waiting,
                \(sql: sums.joined(", "))
            FROM what_if_counts WHERE \(sql: condition) GROUP BY 1, 2
            """)
        var samples: [String: WhatIfRow.Samples] = [:]
        for row in rows {
            var counts = Counts()
            for name in Counts.names + ["waiting"] { counts.sums[name] = try row.optional(name) }
            let key: String = try row.get("key")
            let sample: String = try row.get("sample")
            samples[key, default: [:]][sample] = counts
        }
        return samples
    }

    /// Returns every half-hour from the first with activity to the last. Each inherits the contacts that still wait.
    private static func halfHours(_ samples: [String: WhatIfRow.Samples], of run: WhatIfRun) -> [WhatIfRow] {
        let starts = samples.keys.compactMap { Int($0) }.filter { $0 >= 0 }
        guard let first = starts.min(), let last = starts.max() else { return [] }
        var previous = samples["-1"] ?? [:]
        return stride(from: first, through: last, by: Counts.halfHour).map { start in
            var current = samples["\(start)"] ?? [:]
            for (sample, counts) in previous { current[sample, default: Counts()]["waiting"] += counts["waiting"] }
            previous = current
            return WhatIfRow(current, seeds: run.seedsDone, start: run.from + Double(start))
        }
    }
}
