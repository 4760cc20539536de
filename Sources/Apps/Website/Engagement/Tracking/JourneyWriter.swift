import AppCore
import Database
import Foundation
import JSONDocuments
import TandemSDK

/// Copies stored events to their visitors' journeys in the cluster.
///
/// The cluster recognises a repeated line by the batch's key and the line's number, so an erased event leaves a blank line.
struct JourneyWriter: Sendable {
    static let jobName = "engagement.journeys"
    private static let batchesPerRound = 20

    private let services: Services
    private let records: VisitorRecords
    private let sites: ConfigurationStore<TrackingSite>
    private let fullSites = ExpiringCache<String, Bool>(lifetime: 10, capacity: 1_000)

    init(_ services: Services) {
        self.services = services
        records = VisitorRecords(services)
        sites = ConfigurationStore(services)
    }

    var job: JobKind {
        JobKind(Self.jobName, .atLeastOnce(attempts: 1_000), ownSlots: 1, timeLimit: 60) { _ in
            try await services.jobs.schedule(VisitorData.expiryName, key: "all", at: services.now + 3_600)
            let began = ContinuousClock.now
            repeat {
                let batches = try await services.database.query(
                    "SELECT id, key FROM web_outbox ORDER BY id LIMIT \(Self.batchesPerRound)")
                for batch in batches where ContinuousClock.now < began + .seconds(20) {
                    try await write(batch.get("id"), key: batch.get("key"))
                }
                if batches.isEmpty { return .done }
            } while ContinuousClock.now < began + .seconds(20)
            return .again(at: services.now)
        }
    }

    private func write(_ batch: Int, key: String) async throws {
        let rows = try await services.database.query(
            """
            SELECT event.time, event.type, event.attributes, visitor.id, visitor.record, visitor.division, visitor.site
            FROM web_outbox, unnest(events) WITH ORDINALITY AS listed(id, line)
                LEFT JOIN web_events AS event ON event.id = listed.id LEFT JOIN web_visits AS visit ON visit.id = event.visit
                LEFT JOIN web_visitors AS visitor ON visitor.id = visit.visitor
            WHERE web_outbox.id = \(batch) ORDER BY line
            """)
        var missing: [String: String] = [:]
        for row in rows where try row.optional("record", as: String.self) == nil {
            if let id: String = try row.optional("id"), try await !isFull(row.get("site")) {
                missing[id] = try row.get("division")
            }
        }
        let created = try await records.create(for: missing)
        let lines: [[UInt8]] = try rows.map { row in
            guard let visitor: String = try row.optional("id"),
                let record = try row.optional("record") ?? created[visitor]
            else { return [] }
            var event = VisitEvent(try row.get("type"), try row.json("attributes")).inJourney
            event.attributes["site"] = try row.get("site")
            let line: JSONValue = [
                "customer": .text(record), "type": .text(event.type),
                "time": .text(try row.get("time", as: Date.self).sqlText),
                "attributes": .object(event.attributes.sorted(by: <).map { .init($0, .text($1)) }),
            ]
            return line.encoded
        }
        if lines.contains(where: { !$0.isEmpty }) { try await send(Array(lines.joined(separator: [10])), key: key) }
        try await services.database.query("DELETE FROM web_outbox WHERE id = \(batch)")
    }

    private func isFull(_ site: String) async throws -> Bool {
        try await fullSites.value(for: site, now: services.now) {
            let rows = try await services.database.query(
                "SELECT count(*) FROM web_visitors WHERE site = \(site) AND record IS NOT NULL")
            return try await rows[0].get("count") >= sites.document(site)?.journeyLimit ?? 0
        }
    }

    private func send(_ lines: [UInt8], key: String) async throws {
        let type = "application/x-ndjson"
        let response = try await records.cluster.send(
            "POST", TandemClient.basePath + "/journey-events/batch", body: lines,
            headers: [("Idempotency-Key", key), ("Content-Type", type), ("Accept", type)])
        guard ![400, 413, 422].contains(response.status) else {
            return services.failures.report(
                "the cluster refused a batch of tracked events for good", TandemError(response))
        }
        guard response.status == 200 else { throw TandemError(response) }
        // A line is refused for good if its customer is erased, or its type is kept for a shorter time.
        for line in response.body.split(separator: 10) {
            let result = try JSONParser.parse(Array(line))
            if let status = result["status"]?.integer, status >= 500 || status == 429 {
                throw Problem.unavailable(result["detail"]?.text ?? "The cluster did not take an event.")
            }
        }
    }
}
