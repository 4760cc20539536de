import APIClient
import Foundation

extension SampleLoader {
    private static let visitsPerImport = 500

    /// Tracks the demo shop, and learns the score of a purchase from past visits.
    func createTrackedSite(of sample: Sample, now: Date) async throws {
        try await apply(sample.website)
        let visits: [JSONValue] = sample.visits.enumerated().flatMap { row, group in
            (0..<group.visits).map { number in
                let steps = group.steps + (number < group.purchases ? ["purchase"] : [])
                let start = now.addingTimeInterval(-Double(number + 1) * 3_600)
                return JSONValue.object([
                    "id": .string("sample-\(row)-\(number)"), "startedAt": .string(start.formatted(.iso8601)),
                    "origin": .object(group.source.map { ["utmSource": .string($0)] } ?? [:]),
                    "events": .array(steps.map(Self.event)),
                ])
            }
        }
        for first in stride(from: 0, to: visits.count, by: Self.visitsPerImport) {
            let batch = Array(visits[first...].prefix(Self.visitsPerImport))
            try await send("POST", "tracking-sites/demo/visit-imports", ["visits": .array(batch)])
        }
        try await send("POST", "site-outcomes/shop-purchase/model")
    }

    private static func event(_ step: String) -> JSONValue {
        guard step.hasPrefix("/") else { return .object(["type": .string(step)]) }
        return .object(["type": .string("pageView"), "attributes": .object(["path": .string(step)])])
    }
}
