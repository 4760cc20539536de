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

}

/// Turns a profile's metrics into points. A day is final after the next one, so later changes of the bands leave it
/// alone. Only a changed value of an external metric reopens it.
struct PointsJob {
    /// Reading and new values ask for fresh points once they are this old.
    static let freshness: TimeInterval = 10
    private static let name = "performance.points"
    private static let interval: TimeInterval = 300
    private static let catchUpDays: Int = 31

    let services: Services

    var kind: JobKind {
        JobKind(Self.name, every: Self.interval, isPerKey: true, ownSlots: 2, timeLimit: 600, isInteractive: true) {
            try await run($0.key)
        }
    }

    func wake(_ profile: String, in database: some SQLExecutor) async throws {
        try await services.jobs.schedule(Self.name, key: profile, at: services.now, in: database)
    }

    /// Lets a stream of values share one run.
    func wakeSoon(_ profile: String, in transaction: Transaction) async throws {
        let due = try await PointStore(services, in: transaction).computedAt(of: profile).map { $0 + Self.freshness }
        guard let due, due > services.now else { return try await wake(profile, in: transaction) }
        try await services.jobs.schedule(Self.name, key: profile, at: due, in: transaction)
    }

    private func run(_ id: String) async throws -> JobKind.Outcome {
        let database = services.database
        let now = services.now
        guard let profile = try await ConfigurationStore<GamificationProfile>(services).document(id, in: database)
        else { return .done }
        let selected = Array(try await profile.members.agents(in: profile.division, services).keys)
        let store = PointStore(services)
        try await store.setMembers(selected, of: id)
        let (settings, since) = try await store.gamification()
        guard let since else { return .done }
        let members = try await store.members(of: id)
        let computed = try await store.computedAt(of: id)
        let zone = try profile.zone()
        let today = LocalDate(of: now, in: zone)
        let recent = max(today - Self.catchUpDays, computed.map { LocalDate(of: $0, in: zone) - 1 } ?? today)
        let start = profile.firstDay(settings, activeSince: since, in: zone)
        let first = max(recent, start)
        var awards: [PointStore.Award] = []
        for day in first..<max(first, today + 1) {
            for (objective, agent, value) in try await values(of: profile, on: day) where members.contains(agent) {
                let entry = PointEntry(
                    date: day, metric: objective.metric.rawValue, value: value, points: objective.points(for: value))
                awards.append((agent, entry))
            }
        }
        let open = min(first, max(start, today - ExternalValueActions.openDays - 2))
        try await database.transaction { transaction in
            let external = try await ExternalPoints(
                of: profile, id: id, members: Array(members), earlier: open..<first,
                recent: first..<max(first, today + 1), services, in: transaction)
            let store = PointStore(services, in: transaction)
            try await store.replace(awards + external.recent, of: id, from: first, today: today, computedAt: now)
            for (metric, agents, awards) in external.corrections {
                try await store.correct(awards, of: agents, metric: metric, in: id, during: open..<first)
            }
        }
        return .recur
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
        for (view, objectives) in Dictionary(
            grouping: profile.objectives.filter { $0.metric != .external }, by: \.metric.view)
        {
            var first = ReportQuery(view: view)
            first.from = day.description
            first.to = (day + 1).description
            first.timeZone = profile.timeZone
            first.limit = 5_000
            first.groupBy = ["agent"]
            first.columns = Set(objectives.flatMap(\.metric.columns)).sorted()
            let pages = try await Reports(services).withPages(of: first, as: reader) { report in
                var pages = [try await report.start()]
                while let next = try await report.page(after: pages[pages.count - 1]) { pages.append(next) }
                return pages
            }
            for page in pages {
                for objective in objectives {
                    let type = page.columns.first { $0.id == objective.metric.rawValue }?.type
                    for row in page.rows {
                        guard let agent = row.key["agent"], let value = objective.metric.value(in: row.numbers),
                            type != .count || value > 0
                        else { continue }
                        found.append(
                            (
                                objective, agent,
                                (value * (type == .ratio ? 100 : 1)).rounded(places: type == .seconds ? 0 : 1)
                            ))
                    }
                }
            }
        }
        return found
    }
}
