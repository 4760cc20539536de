import AppCore
import Database
import NIOPosix
import Planning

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
            let schedule = try await ScheduleStore(database: database).published(in: id, during: date..<date + 1).first
            let forecasts = ForecastStore(database: database)
            let forecast =
                schedule?.forecast == nil
                ? try await forecasts.newest(in: id, covering: date) : try await forecasts.find(schedule?.forecast)
            if date == timeline.firstDay {
                demand.forecast = forecast?.id
                demand.schedule = schedule?.id
            }
            let weekStart = date.startOfWeek(on: business.weekStart.number)
            var source = self.timeline(from: weekStart, weeks: 1)
            var corrections = groups.map { _ in [Double]() }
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
