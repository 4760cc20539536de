import AppCore
import Foundation
import Planning
import Reporting

/// The past contacts of a unit's planning groups.
extension PlanningUnit {
    /// Returns each group's recorded contacts by slot.
    func recorded(on timeline: Timeline, _ services: Services) async throws -> [[RecordedDemand.Counts]] {
        var counts = groups.map { _ in [RecordedDemand.Counts](repeating: .init(), count: timeline.count) }
        for quarter in try await RecordedDemand(services).quarters(
            in: timeline.start..<timeline.end, queues: groups.map(\.document.queue))
        {
            guard let group = group(queue: quarter.queue, mediaType: quarter.mediaType, skills: quarter.skills) else {
                continue
            }
            counts[group][timeline.slot(at: quarter.start)].add(quarter.counts)
        }
        return counts
    }

    /// Returns, by group, the skills that its contacts of the last four weeks needed, and that it does not name.
    func unplannedSkills(_ services: Services) async throws -> [String: Set<String>] {
        var skills: [String: Set<String>] = [:]
        let period = [services.now - 28 * 86_400, services.now]
        for row in try await RecordedDemand(services).totals(between: period, queues: groups.map(\.document.queue)) {
            guard let group = group(queue: row.queue, mediaType: row.mediaType, skills: row.skills) else { continue }
            skills[groups[group].id, default: []].formUnion(Set(row.skills).subtracting(groups[group].document.skills))
        }
        return skills
    }

    /// Returns each group's whole days. Imported days replace recorded ones.
    ///
    /// Days without a contact in the week up to them, and those of which reporting missed a part, have no data.
    func history(of dates: Range<LocalDate>, _ services: Services) async throws -> [[DemandDay]] {
        var days = groups.map { _ in [LocalDate: DemandDay]() }
        let past = dates.clamped(to: LocalDate(number: 0)..<LocalDate(of: services.now, in: zone))
        let gaps = try await RecordedDemand(services).gaps()
        for start in stride(from: past.lowerBound, to: past.upperBound, by: 7) {
            let week = Timeline(from: start, days: min(7, past.upperBound - start), in: zone)
            let clock = week.clock
            for (group, counts) in try await recorded(on: week, services).enumerated() {
                for date in week.dates {
                    var day = DemandDay(date)
                    // Of the hour that the clock shows twice, the first stands for both.
                    for slot in week.slots(of: date).reversed() {
                        let quarter = clock[slot].quarter
                        day.offered[quarter] = counts[slot].offered
                        day.handled[quarter] = counts[slot].handled
                        day.handleSeconds[quarter] = counts[slot].handleSeconds
                    }
                    let isWhole = !gaps.contains { $0.overlaps(date.start(in: zone)..<(date + 1).start(in: zone)) }
                    let isInUse = day.total > 0 || (1...7).contains { days[group][date - $0]?.total ?? 0 > 0 }
                    if isWhole, isInUse { days[group][date] = day }
                }
            }
        }
        for (group, id) in groups.map(\.id).enumerated() {
            for day in try await DemandStore(database: services.database).days(of: id, during: dates) {
                days[group][day.date] = day
            }
        }
        return days.map { Array($0.values) }
    }

    /// Returns each group's contacts for each day of the years in which a season is looked for; none without an end.
    ///
    /// They come from the reports' totals, which are quicker to read than single contacts, and are retained longer.
    func seasonTotals(before end: LocalDate?, _ services: Services) async throws -> [[LocalDate: Double]] {
        var totals = groups.map { _ in [LocalDate: Double]() }
        guard let end, business.seasonYears > 0 else { return totals }
        let dates = end - 366 * business.seasonYears..<end
        let past = dates.clamped(to: LocalDate(number: 0)..<LocalDate(of: services.now, in: zone))
        let demand = RecordedDemand(services)
        for start in stride(from: past.lowerBound, to: past.upperBound, by: 31) {
            let midnights = (start...min(start + 31, past.upperBound)).map { $0.start(in: zone) }
            for row in try await demand.totals(between: midnights, queues: groups.map(\.document.queue)) {
                guard let group = group(queue: row.queue, mediaType: row.mediaType, skills: row.skills) else {
                    continue
                }
                totals[group][start + row.period, default: 0] += row.offered
            }
        }
        let gaps = try await demand.missedPeriods().map {
            LocalDate(of: $0.lowerBound, in: zone)...LocalDate(of: $0.upperBound, in: zone)
        }
        for (group, id) in groups.map(\.id).enumerated() {
            if let first = totals[group].keys.min() {
                for date in first..<past.upperBound {
                    totals[group][date] = gaps.contains { $0.contains(date) } ? nil : totals[group][date] ?? 0
                }
            }
            let imported = try await DemandStore(database: services.database).totals(of: id, during: dates)
            totals[group].merge(imported) { $1 }
        }
        return totals
    }
}
