import APIClient
import Foundation
import JSONDocuments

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
                    "id": .text("sample-\(row)-\(number)"), "startedAt": .text(start.formatted(.iso8601)),
                    "origin": .object(group.source.map { ["utmSource": .text($0)] } ?? [:]),
                    "events": .list(steps.map(Self.event)),
                ])
            }
        }
        for first in stride(from: 0, to: visits.count, by: Self.visitsPerImport) {
            let batch = Array(visits[first...].prefix(Self.visitsPerImport))
            try await send("POST", "tracking-sites/demo/visit-imports", ["visits": .list(batch)])
        }
        try await send("POST", "site-outcomes/shop-purchase/model")
    }

    private static func event(_ step: String) -> JSONValue {
        guard step.hasPrefix("/") else { return .object(["type": .text(step)]) }
        return .object(["type": .text("pageView"), "attributes": .object(["path": .text(step)])])
    }
}
