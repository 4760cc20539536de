import AppCore
import Database
import Foundation

/// The period of a query, in whole quarter-hours. PostgreSQL does all arithmetic with time zones.
struct ReportPeriod {
    private static let dayLimit = 731.0
    private static let zones = ExpiringCache<Bool, Set<String>>(lifetime: 86_400, capacity: 1)

    var from: Date
    var to: Date

    /// The period as a multirange.
    var sql: SQL { "tstzmultirange(tstzrange(\(from), \(max(from, to))))" }

    /// Also sets the transaction's time zone.
    init(_ query: ReportQuery, now: Date, in transaction: Transaction) async throws {
        if let zone = query.timeZone, zone != "UTC" {
            let known = try await Self.zones.value(for: true, now: now) {
                Set(try await transaction.query("SELECT name FROM pg_timezone_names").map { try $0.get("name") })
            }
            guard known.contains(zone) else {
                throw Problem.invalid("/timeZone", "must be an IANA time zone, such as Europe/Berlin")
            }
            try await transaction.query("SELECT set_config('TimeZone', \(zone), true)")
        }
        let (start, end) = try Self.bounds(of: query, now: now)
        from = try await Self.time(start, rounded: "floor", at: "/from", in: transaction)
        to = try await Self.time(end, rounded: "ceil", at: "/to", in: transaction)
        guard from < to else { throw Problem.invalid("/to", "must be later than from") }
        guard to.timeIntervalSince(from) < (Self.dayLimit + 1) * 86_400 else {
            throw Problem.invalid("/to", "must be at most \(Int(Self.dayLimit)) days after from")
        }
    }

    func gaps(in transaction: Transaction) async throws -> [ReportPage.Gap] {
        try await transaction.query(
            """
            SELECT json_build_object('from', began, 'to', ended) AS gap FROM report_gaps
            WHERE began < \(to) AND ended > \(from) ORDER BY began LIMIT 100
            """
        ).map { try $0.json("gap") }
    }

    private static func bounds(of query: ReportQuery, now: Date) throws -> (SQL, SQL) {
        if query.from != nil || query.to != nil {
            guard query.period == nil else { throw Problem.invalid("/period", "cannot be combined with from and to") }
            return (try literal(query.from, at: "/from"), try literal(query.to, at: "/to"))
        }
        let (unit, first, end): (String, Int, Int) =
            switch query.period ?? .today {
            case .today: ("day", 0, 1)
            case .yesterday: ("day", -1, 0)
            case .last7Days: ("day", -6, 1)
            case .last30Days: ("day", -29, 1)
            case .thisWeek: ("week", 0, 1)
            case .lastWeek: ("week", -1, 0)
            case .thisMonth: ("month", 0, 1)
            case .lastMonth: ("month", -1, 0)
            }
        func bound(_ offset: Int) -> SQL {
            "date_trunc(\(unit), \(now)::timestamptz::timestamp) + \("\(offset) \(unit)")::interval"
        }
        return (bound(first), bound(end))
    }

    private static func literal(_ text: String?, at pointer: String) throws -> SQL {
        let form = /2\d{3}-\d\d-\d\d(?:T\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)?)?/
        guard let text, text.wholeMatch(of: form) != nil else {
            throw Problem.invalid(pointer, "must be a date or time from 2000 on, as 2026-01-05 or 2026-01-05T09:00:00Z")
        }
        return "\(text)"
    }

    private static func time(
        _ value: SQL, rounded: String, at pointer: String, in transaction: Transaction
    ) async throws -> Date {
        do {
            let seconds: Int = try await transaction.query(
                """
                SELECT \(raw: rounded)(date_part('epoch', (\(sql: value))::timestamptz) / 900)::bigint * 900 AS seconds
                """
            )[0].get("seconds")
            return Date(timeIntervalSince1970: Double(seconds))
        } catch DatabaseError.refused(let code, _) where code.hasPrefix("22") {
            throw Problem.invalid(pointer, "is not a date or time that exists")
        }
    }
}
