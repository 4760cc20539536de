import AppCore
import Database
import JSONDocuments
import NIOPosix
import Planning
import TextFiles

/// Imports history and finished forecasts from CSV. A bad row refuses the whole file.
enum ImportRoutes {
    private struct HistoryImport: APIModel {
        let groups: [String]
        let firstDay: LocalDate
        let lastDay: LocalDate
        let days: Int
    }

    private static let transfers = TransferBudget(
        total: 4 * DemandFile.limits.bytes, perClient: DemandFile.limits.bytes)
    private static let group = Schema.Field.optional("group", .identifier, "The planning group of rows that name none.")

    static let routes = [
        Route(
            .post, "/business-units/{id}/history",
            "Import past volumes from CSV; they replace the days that they cover", access: .permission(.planSchedules),
            query: [group], input: .bytes
        ) { call, user in
            let (unit, groups) = try await read(call, user)
            try await call.services.database.transaction { transaction in
                for (group, days) in groups {
                    try await DemandStore(database: transaction).replace(days, of: unit.groups[group].id)
                }
            }
            let dates = Set(groups.values.joined().map(\.date)).sorted()
            return HistoryImport(
                groups: groups.keys.sorted().map { unit.groups[$0].id }, firstDay: dates[0],
                lastDay: dates[dates.count - 1], days: dates.count)
        },
        Route(
            .delete, "/planning-groups/{id}/history", "Delete a planning group's imported history",
            access: .permission(.planSchedules)
        ) { call, user in
            _ = try await ConfigurationStore<PlanningGroup>(call.services).document(call["id"], for: user)
            try await DemandStore(database: call.services.database).deleteAll(of: call["id"])
            return NoContent()
        },
        Route(
            .post, "/business-units/{id}/forecast-imports", "Import a forecast from CSV",
            access: .permission(.planSchedules),
            query: [group, .optional("description", .text(0...200))], input: .bytes, statuses: [201]
        ) { call, user in
            let (unit, groups) = try await read(call, user)
            let dates = groups.values.joined().map(\.date).sorted()
            let start = dates[0].startOfWeek(on: unit.business.weekStart.number)
            let weeks = (dates[dates.count - 1] - start) / 7 + 1
            guard weeks <= ForecastRoutes.weekLimit else {
                throw refusal("it covers \(weeks) weeks, and a forecast can have \(ForecastRoutes.weekLimit)")
            }
            let timeline = unit.timeline(from: start, weeks: weeks)
            let series = groups.map { ForecastSeries(Forecaster.Result(days: $1), of: unit.groups[$0], on: timeline) }
            return try await ForecastStore.add(
                series, of: unit, on: timeline, .imported, call.query["description"] ?? "", by: user, call.services)
        },
    ]

    private static func refusal(_ reason: String) -> Problem {
        Problem(422, "invalid-file", "The file cannot be imported", "Nothing was imported: \(reason).")
    }

    /// Returns the days by the position of their group.
    private static func read(_ call: Call, _ user: Principal) async throws -> (PlanningUnit, [Int: [DemandDay]]) {
        let unit = try await PlanningUnit(call["id"], for: user, call.services)
        let reservation = try transfers.reserve(DemandFile.limits.bytes, for: user.id)
        defer { withExtendedLifetime(reservation) {} }
        let bytes = try await call.bytes(limit: DemandFile.limits.bytes)
        var groups: [Int: [DemandDay]] = [:]
        do {
            for (text, (line, days)) in try await NIOThreadPool.singleton.runIfActive({
                try DemandFile(bytes: bytes, zone: unit.zone).groups.sorted { $0.value.line < $1.value.line }
            }) {
                let name =
                    text.isEmpty
                    ? call.query["group"] ?? (unit.groups.count == 1 ? unit.groups[0].id : "") : CSVCell.unguarded(text)
                guard
                    let group = unit.groups.firstIndex(where: { $0.id == name })
                        ?? unit.groups.firstIndex(where: { $0.document.name.lowercased() == name.lowercased() })
                else {
                    throw TextFileError(
                        line: line,
                        name.isEmpty
                            ? "it names no planning group; add the column group, or choose one"
                            : "the business unit has no planning group “\(name.prefix(100))”")
                }
                guard Set(groups[group]?.map(\.date) ?? []).isDisjoint(with: days.map(\.date)) else {
                    throw TextFileError(line: line, "earlier rows of the same day name its planning group differently")
                }
                groups[group, default: []] += days
            }
        } catch let error as TextFileError { throw refusal(error.description) }
        return (unit, groups)
    }
}
