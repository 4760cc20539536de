import Database
import Foundation
import JSONDocuments
import TandemSDK

/// The query parameters `from` and `to`, which select rows by their column `started_at`.
package struct QueryPeriod {
    package static let fields: [Schema.Field] = [
        .optional("from", .time, "The earliest start. Statistics default to seven days before the end."),
        .optional("to", .time, "The end of the period, exclusive."),
    ]

    package let from: Date
    private let to: Date

    package init(_ call: Call, defaultDays: Double = 7) throws {
        func time(_ name: String) throws -> Date? {
            guard let text = call.query[name] else { return nil }
            guard let time = try? TandemJSON.date(from: text), time.timeIntervalSince1970 >= 0 else {
                throw Problem.malformed(
                    "The query parameter '\(name)' must be a time after 1969, as 2026-01-31T12:00:00Z.")
            }
            return time
        }
        let end = try time("to")
        from = try time("from") ?? (end ?? call.services.now) - defaultDays * 86_400
        to = end ?? .distantFuture
        guard from < to else { throw Problem.malformed("The query parameter 'from' must be before 'to'.") }
    }

    package var condition: SQL { condition(on: "started_at") }

    package func condition(on column: String) -> SQL {
        "\(identifier: column) >= \(from) AND \(identifier: column) < \(to)"
    }
}
