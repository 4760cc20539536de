import AppCore
import Database
import Foundation
import JSONDocuments
import Planning
import Workforce

/// Scorecards and leaderboards.
enum PointRoutes {
    private struct PointEntry: APIModel {
        static let rules = [
            "value": FieldRule(.number(-1e15...1e15, step: nil)), "points": FieldRule(.integer(-1_000_000...1_000_000)),
        ]
        let date: LocalDate
        let metric: String
        let value: Double
        let points: Int
    }

    private struct Scorecard: APIModel {
        static let rules = [
            "profile": FieldRule(note: "Absent for an employee who is in none."),
            "total": FieldRule(.integer(-1 << 50...1 << 50), note: "Of all time."),
        ]
        let agent: String
        let name: String
        let active: Bool
        let today: LocalDate
        let profile: String?
        let profileName: String?
        let objectives: [GamificationProfile.Objective]
        let total: Int
        let entries: [PointEntry]
    }

    private struct Standing: APIModel {
        static let rules = [
            "rank": FieldRule(note: "Equal points share a place."), "points": FieldRule(.integer(-1 << 50...1 << 50)),
        ]
        let rank: Int
        let agent: String
        let name: String
        let points: Int
    }

    private struct Leaderboard: APIModel {
        static let rules = ["standings": FieldRule(note: "An employee gets the first ten and their own.")]
        let members: Int
        let standings: [Standing]
    }

    /// Reading asks for fresh points once they are this old.
    private static let freshness: TimeInterval = 10

    static var routes: [Route] {
        let any = Access.anyPermission([.viewActivity, .readPerformance])
        let period: [Schema.Field] = [
            .optional("from", LocalDate.schema, "By default the period ends today."),
            .optional("days", .integer(1...3_660), "By default 30."),
        ]
        return [
            Route(.get, "/gamification", "Read whether points are given", access: any) { call, _ in
                try await Gamification.read(in: call.services.database).settings
            },
            Route(
                .put, "/gamification", "Switch points on or off for the whole organization",
                access: .permission(.managePerformance), handler: configure),
            Route(
                .get, "/scorecards/{id}", "Read an employee's points and values", access: any, query: period,
                handler: scorecard),
            Route(
                .get, "/gamification-profiles/{id}/leaderboard", "Rank a profile's members", access: any,
                query: period + [
                    .optional("metric", .choice(PerformanceMetric.allCases.map(\.rawValue)), "By default all together.")
                ], handler: leaderboard),
            Route(
                .post, "/gamification-profiles/{id}/reset", "Delete a profile's points; they start again tomorrow",
                access: .permission(.resetPoints)
            ) { call, user in
                let (id, services) = (call["id"], call.services)
                let tomorrow =
                    LocalDate(
                        of: services.now,
                        in: try await ConfigurationStore<GamificationProfile>(services).document(id, for: user).zone)
                    + 1
                try await services.database.transaction { transaction in
                    try await transaction.query(
                        "INSERT INTO gamification_runs VALUES (\(id), NULL, \(tomorrow)) ON CONFLICT (profile) DO UPDATE SET first_day = excluded.first_day"
                    )
                    let total: Int = try await transaction.query(
                        "WITH gone AS (DELETE FROM points WHERE profile = \(id) RETURNING points) SELECT coalesce(sum(points), 0) AS total FROM gone"
                    )[0].get("total")
                    try await AuditLog.record(
                        kind: "gamification-resets", id: id, before: ["points": .integer(Int64(total))],
                        after: ["points": 0], by: user, at: services.now, in: transaction)
                }
                return NoContent()
            },
        ]
    }

    @Sendable private static func configure(
        _ call: Call, _ user: Principal, _ input: Gamification
    ) async throws -> Gamification {
        guard user.seesAllDivisions else {
            throw Problem.forbidden("This setting is shared, and needs access to all divisions.")
        }
        let services = call.services
        try await services.database.transaction { transaction in
            let (old, since) = try await Gamification.read(in: transaction)
            try await transaction.query(
                """
                INSERT INTO gamification VALUES (true, \(input.active ? since ?? services.now : nil), \(input.startDate))
                ON CONFLICT (one) DO UPDATE SET active_since = excluded.active_since, start_date = excluded.start_date
                """)
            try await AuditLog.record(
                kind: "gamification", id: "settings", before: old.json(), after: input.json(), by: user,
                at: services.now, in: transaction)
            for (id, _) in try await ConfigurationStore<GamificationProfile>(services).documents(in: transaction) {
                try await PointsJob(services: services).wake(id, in: transaction)
            }
        }
        return input
    }

    private static func profile(of agent: String, _ services: Services) async throws -> String? {
        try await services.database.query("SELECT profile FROM gamification_members WHERE agent = \(agent)").first?.get(
            "profile")
    }

    /// Returns a condition on `points` for the request's days, and has them brought up to date.
    private static func days(_ call: Call, of id: String?, in zone: TimeZone) async throws -> SQL {
        let (services, asked) = (call.services, try call.timeline(in: zone, days: 30))
        let isStale = try await !services.database.query(
            "SELECT FROM gamification_runs WHERE profile = \(id) AND computed_at < \(services.now - freshness)"
        ).isEmpty
        if let id, isStale, try await Gamification.read(in: services.database).settings.active {
            try await PointsJob(services: services).wake(id, in: services.database)
        }
        let first = call.query["from"] == nil ? asked.firstDay + 1 - asked.days : asked.firstDay
        return "profile = \(id) AND day >= \(first) AND day < \(first + asked.days)"
    }

    @Sendable private static func scorecard(_ call: Call, _ user: Principal) async throws -> Scorecard {
        let (agent, services, database) = (call["id"], call.services, call.services.database)
        if agent != user.id {
            try user.require(.readPerformance)
            do { _ = try await user.division(ofAgent: agent, at: "", services) } catch let problem as Problem
                where problem.status == 422
            { throw Problem.notFound("such employee") }
        }
        let id = try await profile(of: agent, services)
        let profile = try await ConfigurationStore<GamificationProfile>(services).document(id ?? "", in: database)
        let entries = try await database.query(
            "SELECT * FROM points WHERE agent = \(agent) AND \(sql: days(call, of: id, in: profile?.zone ?? .gmt)) ORDER BY day, metric"
        ).map {
            try PointEntry(
                date: $0.get("day"), metric: $0.get("metric"), value: $0.get("value"), points: $0.get("points"))
        }
        return try await Scorecard(
            agent: agent, name: Staff.names(of: [agent], in: database)[agent] ?? agent,
            active: Gamification.read(in: database).settings.active,
            today: LocalDate(of: services.now, in: profile?.zone ?? .gmt), profile: id, profileName: profile?.name,
            objectives: profile?.objectives ?? [],
            total: database.query(
                "SELECT coalesce(sum(points), 0) AS total FROM points WHERE agent = \(agent) AND profile = \(id)")[0]
                .get("total"), entries: entries)
    }

    @Sendable private static func leaderboard(_ call: Call, _ user: Principal) async throws -> Leaderboard {
        let (id, services, store) = (call["id"], call.services, ConfigurationStore<GamificationProfile>(call.services))
        let isMember = try await profile(of: user.id, services) == id
        guard isMember || user.has(.readPerformance),
            let profile = isMember ? try await store.document(id) : try await store.document(id, for: user)
        else { throw Problem.notFound("such profile") }
        let rows = try await services.database.query(
            """
            SELECT agent, coalesce(total, 0) AS total, rank() OVER (ORDER BY coalesce(total, 0) DESC) FROM gamification_members LEFT JOIN (
                SELECT agent, sum(points) AS total FROM points
                WHERE \(sql: days(call, of: id, in: profile.zone)) AND metric = coalesce(\(call.query["metric"]), metric) GROUP BY agent) AS earned USING (agent)
            WHERE profile = \(id) ORDER BY rank, agent
            """)
        let seesAll =
            user.has(.readPerformance)
            && (user.seesAllDivisions || profile.division.map(user.divisions.contains) == true)
        let shown = try rows.enumerated().filter { try seesAll || $0 < 10 || $1.get("agent") == user.id }.map(\.element)
        let names = try await Staff.names(of: shown.map { try $0.get("agent") }, in: services.database)
        return Leaderboard(
            members: rows.count,
            standings: try shown.map {
                try Standing(
                    rank: $0.get("rank"), agent: $0.get("agent"), name: names[$0.get("agent")] ?? "",
                    points: $0.get("total"))
            })
    }
}
