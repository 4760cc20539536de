import AppCore
import Database
import Foundation

/// Computes the roll-ups of stale quarter-hours from the facts. Any number of instances can run it.
struct RollUps: Sendable {
    private static let quartersAtOnce = 32
    private static let timeLimit = Duration.seconds(300)
    /// A change makes its quarter-hour due a minute later at the earliest.
    private static let interval = Duration.seconds(5)

    private let services: Services
    private let loop: Loop

    init(_ services: Services) {
        self.services = services
        loop = services.scheduler.loop("roll-ups", every: Self.interval, followsClock: true)
    }

    private var sources: [String: FactSource] {
        Dictionary(ReportView.all.flatMap(\.parts).map { ($0.source.table, $0.source) }) { first, _ in first }
    }

    @Sendable func run() async {
        await loop.run {
            let due = try await services.database.query(
                "SELECT DISTINCT source FROM report_stale_quarters WHERE due <= \(services.now)")
            for source in try due.compactMap({ sources[try $0.get("source")] }) {
                async let second: Void = computeAll(of: source)
                try await computeAll(of: source)
                try await second
            }
        }
    }

    /// Marks every day that has a fact or a roll-up as stale.
    func rebuild() async throws {
        for (table, source) in sources where !source.rollUps.isEmpty {
            let rolledUp = source.rollUps.map { "SELECT quarter FROM \($0.table)" }.joined(separator: " UNION ALL ")
            let marks: SQL = """
                WITH rolled_up AS NOT MATERIALIZED (\(raw: rolledUp))
                INSERT INTO report_stale_quarters SELECT \(table), quarter, 'epoch' FROM generate_series(
                    date_trunc('day', least((SELECT min(began) FROM \(raw: table)),
                        (SELECT min(quarter) FROM rolled_up))),
                    \(services.now), '1 day') AS day, generate_series(day, day + '23:45', '15 minutes') AS quarter
                WHERE EXISTS (SELECT FROM rolled_up WHERE quarter >= day AND quarter < day + '1 day' OFFSET 0)
                    OR EXISTS (SELECT FROM \(sql: source.rows(in: "tstzmultirange(tstzrange(day, day + '1 day'))")))
                ON CONFLICT (source, quarter) DO UPDATE SET due = excluded.due
                """
            try await services.database.transaction { transaction in
                try await transaction.run(Reports.plannerSettings)
                try await transaction.query(marks)
            }
            loop.wake()
        }
    }

    /// Returns the number of quarter-hours that are due to be computed.
    func backlog() async throws -> Int {
        try await services.database.query(
            "SELECT count(DISTINCT quarter) FROM report_stale_quarters WHERE due <= \(services.now)")[0].get("count")
    }

    private func computeAll(of source: FactSource) async throws {
        while !Task.isCancelled, try await services.database.transaction({ try await compute(source, in: $0) }) {}
    }

    /// Computes the newest quarter-hours that are due. Returns false if there were none.
    private func compute(_ source: FactSource, in transaction: Transaction) async throws -> Bool {
        try await Reporting.retainFacts(during: transaction)
        let row = try await transaction.query(
            """
            WITH claimed AS (
                DELETE FROM report_stale_quarters WHERE source = \(source.table) AND quarter = ANY(ARRAY(
                    SELECT quarter FROM report_stale_quarters WHERE source = \(source.table) AND due <= \(services.now)
                    ORDER BY quarter DESC LIMIT \(Self.quartersAtOnce) FOR UPDATE SKIP LOCKED)) RETURNING quarter)
            SELECT count(*), range_agg(tstzrange(quarter, quarter + '15 minutes'))
                FILTER (WHERE \(sql: source.hasFactsOfQuarter)) AS periods
            FROM claimed
            """)[0]
        guard let claimed: String = try row.optional("periods") else { return try row.get("count", as: Int.self) > 0 }
        try await transaction.run("\(Reports.plannerSettings); SET LOCAL enable_sort = off")
        let periods: SQL = "\(claimed)::tstzmultirange"
        var computed: [FactSource.RollUp] = []
        for rollUp in source.rollUps.reversed() {
            let measures = rollUp.measures
            let subtotals = Subtotals(interval: .quarterHour, columns: rollUp.columns, measures: measures)
            let finer = computed.last { $0.covers(rollUp.columns, measures) }
            let parts =
                finer.map { [subtotals.ofRollUp($0, in: periods, present: measures)] }
                ?? subtotals.ofFacts(source.rows(in: periods), present: measures)
            let columns = rollUp.columns.joined(separator: ", ")
            try await transaction.query(
                """
                WITH removed AS (
                    DELETE FROM \(raw: rollUp.table) USING \(sql: Subtotals.each(periods))
                    WHERE \(raw: Subtotals.isInPeriod("quarter")))
                INSERT INTO \(raw: rollUp.table) (quarter, \(raw: columns),
                    \(raw: measures.map(\.name).joined(separator: ", ")))
                SELECT start, \(raw: columns), \(raw: measures.map(\.overSubtotals).joined(separator: ", "))
                FROM (\(sql: parts.joined(" UNION ALL "))) AS part GROUP BY start, \(raw: columns)
                """, timeout: Self.timeLimit)
            computed.append(rollUp)
        }
        return true
    }
}
