import AppCore
import BusinessHours
import Database
import Foundation
import TandemSDK

/// Measures the part of each new response time that lies within opening hours.
///
/// The hours are those of the conversation's service line, or else of all lines that lead to its queue.
struct OpenResponseJob: Sendable {
    private struct Response: Codable {
        let conversation: String
        let interaction: Int
        let number: Int
        let began: Date
        /// In milliseconds, like `open`.
        let response: Double
        let queue: String
        let line: String?
        var open: Double?

        var wait: Range<Date> { began.addingTimeInterval(-response / 1_000)..<began }
    }

    /// Also the lock that prevents a deadlock with changes of deliveries, which update the same rows.
    static let name = "reports.measureResponses"
    /// Responses collect for this many seconds, and share a run.
    static let delay: TimeInterval = 5
    private static let batchSize = 1_000
    /// The cluster lists at most 366 days at once.
    private static let window: TimeInterval = 365 * 86_400

    let services: Services

    var kind: JobKind { JobKind(Self.name, .atLeastOnce(attempts: 100), ownSlots: 1) { _ in try await run() } }

    private func run() async throws -> JobKind.Outcome {
        var responses = try await services.database.query(
            """
            SELECT conversation, interaction, number, began, response, queue, open_response AS open,
                (SELECT line FROM report_interactions
                WHERE conversation = message.conversation AND number = message.interaction)
            FROM report_messages message WHERE unmeasured ORDER BY began LIMIT \(Self.batchSize)
            """
        ).decode(Response.self)
        guard let end = responses.last?.began else { return .done }
        let lines = try await lines(of: responses)
        for case (let ids?, let indices) in Dictionary(grouping: responses.indices, by: { lines[$0] }) {
            let start = indices.map { responses[$0].wait.lowerBound }.min() ?? end
            let periods = try await openPeriods(of: ids, from: start - 1, to: end + 1)
            for index in indices { responses[index].open = Self.milliseconds(of: responses[index].wait, in: periods) }
        }
        try await save(responses, writtenAt: end)
        return responses.count == Self.batchSize ? .again(at: services.now) : .done
    }

    /// Returns the service lines of each response, or nil if its own was deleted and its hours are unknown.
    private func lines(of responses: [Response]) async throws -> [[String]?] {
        var all: [ServiceLine] = []
        var cursor: String?
        repeat {
            let page: Page<ServiceLine> = try await services.reportingClient.configurations(
                .serviceLines, after: cursor)
            all += page.items
            cursor = page.nextCursor
        } while cursor != nil
        var provided: [String: String] = [:]
        for source in services.providers(of: (any ServiceLineSource.Type).self) {
            provided.merge(try await source.serviceLines(of: responses.map(\.conversation), services)) { $1 }
        }
        let existing = Set(all.map(\.id))
        let scheduled = Set(all.filter { $0.schedule != nil }.map(\.id))
        let inherited = existing.contains(BusinessHours.organization) ? [BusinessHours.organization] : nil
        let byQueue = Dictionary(grouping: all.filter { $0.id != BusinessHours.organization }, by: \.queue)
        return responses.map { response in
            let own = [response.line, provided[response.conversation]].compactMap(\.self)
            guard !own.isEmpty else { return byQueue[response.queue]?.map(\.id) ?? inherited ?? [] }
            if let line = own.first(where: scheduled.contains) { return [line] }
            return own.first(where: existing.contains).map { inherited ?? [$0] }
        }
    }

    /// Returns periods in the order of their starts; they can overlap. Without a line, the centre is always open.
    private func openPeriods(of lines: [String], from start: Date, to end: Date) async throws -> [Range<Date>] {
        guard !lines.isEmpty else { return [start..<end] }
        var periods: [Range<Date>] = []
        for line in lines {
            for offset in stride(from: 0, to: end.timeIntervalSince(start), by: Self.window) {
                let from = start + offset
                periods += try await services.reportingClient
                    .openings(ofServiceLine: line, from: from, to: min(from + Self.window, end + 1))
                    .map { $0.start..<$0.end }
            }
        }
        return periods.sorted { $0.lowerBound < $1.lowerBound }
    }

    private static func milliseconds(of wait: Range<Date>, in periods: [Range<Date>]) -> Double {
        var counted = wait.lowerBound
        var total = 0.0
        for period in periods {
            let part = period.clamped(to: counted..<wait.upperBound)
            total += part.upperBound.milliseconds(since: part.lowerBound)
            counted = part.upperBound
        }
        return total
    }

    /// Leaves out the responses that a failed delivery has changed in the meantime.
    private func save(_ responses: [Response], writtenAt time: Date) async throws {
        try await services.database.transaction { transaction in
            try await transaction.lock(Self.name)
            try await transaction.query(
                """
                UPDATE report_messages message SET unmeasured = false, open_response = measured.open
                FROM json_to_recordset(\(try responses.jsonText()))
                    AS measured (
                        conversation text COLLATE "C", interaction integer, number integer, response float8,
                        open float8)
                WHERE message.conversation = measured.conversation AND message.number = measured.number
                    AND message.interaction = measured.interaction AND message.response = measured.response
                """)
            let quarters = Set(responses.map(\.began.quarter))
            try await FactSource.messages.invalidate(quarters, now: time, in: transaction)
        }
    }
}
