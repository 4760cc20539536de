import AppCore
import Database
import Foundation
import JSONDocuments
import NIOPosix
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
            let (unit, services) = (try await PlanningUnit(call["id"], for: user, call.services), call.services)
            let (timeline, agents) = (try call.timeline(in: unit.zone, days: 1), Array(unit.members.keys))
            let (demand, recorded) = try await (
                unit.publishedDemand(on: timeline, in: services.database), unit.recorded(on: timeline, services)
            )
            let teams = Teams(try await Staff(services, division: unit.business.division).abilities(in: unit))
            let agenda = try await Agenda.published(for: agents, dates: timeline.dates, unit, in: services.database)
            let statuses = try await RecordedDemand(services).statuses(of: agents, in: timeline.start..<timeline.end)
            let scheduled = teams.coverage(need: demand.need, on: timeline, times: agenda.queueTimes).staffed
            let present = teams.coverage(need: demand.need, on: timeline) {
                (statuses[$0] ?? []).filter(\.isOnQueue).map(\.period)
            }.staffed
            let groups = unit.groups.indices.map { index in
                let (counts, (id, group)) = (recorded[index], unit.groups[index])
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

/// The plan for some days, by group and slot.
struct PublishedDemand {
    var offered: [[Double]]
    var handleSeconds: [[Double]]
    var need: [[Int]]
    /// Those of the first day.
    var forecast: Int?
    var schedule: Int?
}

extension PlanningUnit {
    /// Each day follows the forecast of its published schedule, or else the newest that covers it.
    func publishedDemand(on timeline: Timeline, in database: Database) async throws -> PublishedDemand {
        var demand = PublishedDemand(
            offered: groups.map { _ in [] }, handleSeconds: groups.map { _ in [] }, need: groups.map { _ in [] })
        var date = timeline.firstDay
        while date < timeline.dates.upperBound {
            let schedule = try await Schedule.published(in: id, during: date..<date + 1, database).first
            let condition: SQL =
                schedule?.forecast.map { "id = \($0)" }
                ?? "unit = \(id) AND first_day <= \(date) AND first_day + 7 * weeks > \(date) ORDER BY id DESC LIMIT 1"
            let forecast = try await Forecast.all(where: condition, in: database).first
            if date == timeline.firstDay { (demand.forecast, demand.schedule) = (forecast?.id, schedule?.id) }
            let weekStart = date.startOfWeek(on: business.weekStart.number)
            var (source, corrections) = (self.timeline(from: weekStart, weeks: 1), groups.map { _ in [Double]() })
            let workloads: [Workload]
            if let schedule, schedule.forecast != nil {
                (workloads, corrections) = try await schedule.demand(of: self, in: database)
                source = self.timeline(from: schedule.start, weeks: schedule.weeks)
            } else {
                workloads = try await self.workloads(of: forecast, on: source, in: database)
            }
            let end = min(weekStart + 7, timeline.dates.upperBound)
            let slots = source.slots(of: date).lowerBound..<source.slots(of: end - 1).upperBound
            let needs = try await NIOThreadPool.singleton.runIfActive { [corrections] in
                zip(workloads, corrections).map { $0.need(corrections: $1, in: slots) }
            }
            for (group, workload) in workloads.enumerated() {
                demand.offered[group] += workload.offered[slots]
                demand.handleSeconds[group] += workload.handleSeconds[slots]
                demand.need[group] += needs[group]
            }
            date = end
        }
        return demand
    }

    func settings(of agent: String) -> ManagementUnit? { members[agent].flatMap { units[$0.unit] } }
}
