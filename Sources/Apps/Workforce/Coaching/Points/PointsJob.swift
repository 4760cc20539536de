import AppCore
import Database
import Foundation
import Planning
import Reporting
import Workforce

/// The organization's switch.
struct Gamification: APIModel {
    static let schemaName = "GamificationSettings"
    static let rules = [
        "startDate": FieldRule(note: "Earlier days give no points, and neither do those before the activation.")
    ]

    let active: Bool
    let startDate: LocalDate?

    static func read(in database: some SQLExecutor) async throws -> (settings: Gamification, activeSince: Date?) {
        let row = try await database.query("SELECT * FROM gamification").first
        let since: Date? = try row?.optional("active_since")
        return (Gamification(active: since != nil, startDate: try row?.optional("start_date")), since)
    }
}

/// Turns a profile's metrics into points. A day is final after the next one, so later changes of the bands leave it alone.
struct PointsJob {
    private static let name = "performance.points"
    private static let (interval, catchUpDays): (TimeInterval, Int) = (300, 31)

    let services: Services

    var kind: JobKind {
        JobKind(Self.name, .atLeastOnce(attempts: 1_000), ownSlots: 2, timeLimit: 600, isInteractive: true) {
            try await run($0.key)
        }
    }

    func wake(_ profile: String, in database: some SQLExecutor) async throws {
        try await services.jobs.schedule(Self.name, key: profile, at: services.now, in: database)
        try await services.hub.publish(JobKind.dueSignal(Self.name), onCommitOf: database)
    }

    private func run(_ id: String) async throws -> JobKind.Outcome {
        let (database, now) = (services.database, services.now)
        guard let profile = try await ConfigurationStore<GamificationProfile>(services).document(id, in: database)
        else { return .done }
        let selected = Array(try await profile.members.agents(in: profile.division, services).keys)
        try await database.query("DELETE FROM gamification_members WHERE profile = \(id) AND agent <> ALL(\(selected))")
        try await database.query(
            "INSERT INTO gamification_members SELECT unnest(\(selected)::text[]), \(id) ON CONFLICT DO NOTHING")
        let (settings, since) = try await Gamification.read(in: database)
        guard let since else { return .done }
        let members = Set<String>(
            try await database.query("SELECT agent FROM gamification_members WHERE profile = \(id)").map {
                try $0.get("agent")
            })
        let state = try await database.query("SELECT * FROM gamification_runs WHERE profile = \(id)").first
        let (today, computed): (LocalDate, Date?) = (
            LocalDate(of: now, in: profile.zone), try state?.optional("computed_at")
        )
        let recent = max(today - Self.catchUpDays, computed.map { LocalDate(of: $0, in: profile.zone) - 1 } ?? today)
        let first =
            [recent, LocalDate(of: since, in: profile.zone), settings.startDate, profile.startDate].compactMap(\.self)
            .max() ?? today
        var rows: [[String]] = []
        for day in first..<max(first, today + 1) {
            for (objective, agent, value) in try await values(of: profile, on: day) where members.contains(agent) {
                rows.append([
                    agent, day.description, objective.metric.rawValue, "\(value)", "\(objective.points(for: value))",
                ])
            }
        }
        let columns: [SQL] = ["text", "date", "text", "float8", "integer"].enumerated().map { column, type in
            "\(rows.map { $0[column] })::\(raw: type)[]"
        }
        try await database.transaction { transaction in
            // The row's lock orders this with a reset.
            let afterReset: LocalDate? = try await transaction.query(
                "INSERT INTO gamification_runs VALUES (\(id), \(now)) ON CONFLICT (profile) DO UPDATE SET computed_at = excluded.computed_at RETURNING first_day"
            )[0].optional("first_day")
            try await transaction.query("DELETE FROM points WHERE profile = \(id) AND day >= \(min(first, today))")
            try await transaction.query(
                """
                INSERT INTO points SELECT agent, day, metric, \(id), value, points FROM unnest(\(sql: columns.joined(", "))) AS earned (agent, day, metric, value, points)
                WHERE day >= \(afterReset ?? first) ON CONFLICT DO NOTHING
                """)
        }
        return .again(at: now + Self.interval)
    }

    /// An agent without a value, as on a day off, gets no points for it.
    private func values(
        of profile: GamificationProfile, on day: LocalDate
    ) async throws -> [(GamificationProfile.Objective, String, Double)] {
        let reader = Principal(
            id: "apps:performance", name: "performance", clusterRoles: [.reporting],
            divisions: [profile.division ?? "*"],
            permissions: [Permission.readReports.id, Permission.readAllReports.id])
        var found: [(GamificationProfile.Objective, String, Double)] = []
        for (view, objectives) in Dictionary(grouping: profile.objectives, by: \.metric.view) {
            var first = ReportQuery(view: view)
            first.from = day.description
            first.to = (day + 1).description
            first.timeZone = profile.timeZone
            first.limit = 5_000
            first.groupBy = ["agent"]
            first.columns = objectives.map(\.metric.rawValue)
            var next: ReportQuery? = first
            while let query = next {
                let page = try await Reports(services).run(query, as: reader, budget: .job)
                for objective in objectives {
                    let type = page.columns.first { $0.id == objective.metric.rawValue }?.type
                    for row in page.rows {
                        guard let agent = row.key["agent"], let value = row.numbers[objective.metric.rawValue],
                            type != .count || value > 0
                        else { continue }
                        found.append(
                            (
                                objective, agent,
                                (value * (type == .ratio ? 100 : 1)).rounded(places: type == .seconds ? 0 : 1)
                            ))
                    }
                }
                next = query.following(page)
            }
        }
        return found
    }
}
