import AppCore
import Foundation
import JSONDocuments
import Planning
import Reporting

/// A day as it goes, against its forecast and schedule.
enum IntradayRoutes {
    private struct IntradayGroup: APIModel {
        static let rules = [
            "forecast": FieldRule(note: "Contacts."), "onQueue": FieldRule(note: "The agents who really were."),
            "inTarget": FieldRule(note: "Divided by rated, the service level by the queue's own target."),
        ]
        let group: String
        let name: String
        let goalPercent: Double
        let forecast: [Double]
        let forecastHandleSeconds: [Double]
        let required: [Int]
        let scheduled: [Int]
        let onQueue: [Int]
        let offered: [Double]
        let handled: [Double]
        let handleSeconds: [Double]
        let rated: [Double]
        let inTarget: [Double]
    }

    private struct Intraday: APIModel {
        static let rules = [
            "startsAt": FieldRule(note: "The time of the first value. Each is for a real quarter-hour.")
        ]
        let startsAt: Date
        let now: Date
        let timeZone: String
        let forecast: Int?
        let schedule: Int?
        let groups: [IntradayGroup]
    }

    static let routes = [
        Route(
            .get, "/business-units/{id}/intraday", "Compare days with their forecast and schedule",
            access: .permission(.readWorkforce),
            query: [Call.periodFields[0], .optional("days", .integer(1...7), "By default 1.")]
        ) { call, user in
            let unit = try await PlanningUnit(call["id"], for: user, call.services)
            let services = call.services
            let timeline = try call.timeline(in: unit.zone, days: 1)
            let agents = Array(unit.members.keys)
            let demand = try await unit.publishedDemand(on: timeline, in: services.database)
            let recorded = try await unit.recorded(on: timeline, services)
            let teams = Teams(try await Staff(services, division: unit.business.division).abilities(in: unit))
            let agenda = try await Agenda.published(for: agents, dates: timeline.dates, unit, in: services.database)
            let statuses = try await RecordedDemand(services).statuses(of: agents, in: timeline.start..<timeline.end)
            let scheduled = teams.coverage(need: demand.need, on: timeline, times: agenda.queueTimes).staffed
            let present = teams.coverage(need: demand.need, on: timeline) {
                (statuses[$0] ?? []).filter(\.isOnQueue).map(\.period)
            }.staffed
            let groups = unit.groups.indices.map { index in
                let counts = recorded[index]
                let (id, group) = unit.groups[index]
                return IntradayGroup(
                    group: id, name: group.name,
                    goalPercent: Double(unit.goals[group.serviceGoal]?.answeredPercent ?? 0),
                    forecast: demand.offered[index],
                    forecastHandleSeconds: demand.handleSeconds[index], required: demand.need[index],
                    scheduled: scheduled[index], onQueue: present[index],
                    offered: counts.map(\.offered), handled: counts.map(\.handled),
                    handleSeconds: counts.map(\.handleSeconds), rated: counts.map(\.rated),
                    inTarget: counts.map(\.inTarget))
            }
            return Intraday(
                startsAt: timeline.start, now: services.now, timeZone: unit.business.timeZone,
                forecast: demand.forecast, schedule: demand.schedule, groups: groups)
        }
    ]
}
