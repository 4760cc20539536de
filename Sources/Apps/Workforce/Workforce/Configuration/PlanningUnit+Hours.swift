import AppCore
import BusinessHours
import Foundation
import Planning

/// The organization's hours and holidays, which apply to the planning groups without staffed hours of their own.
extension PlanningUnit {
    /// Returns, for each group and slot, whether it is staffed.
    func openSlots(on timeline: Timeline) async throws -> [[Bool]] {
        let clock = timeline.clock
        let inherited = inheritsHours ? try await organizationSlots(on: timeline) : nil
        return groups.map { ($1.hours.isEmpty ? inherited : nil) ?? clock.map($1.isOpen) }
    }

    /// Returns each group's unusual days with their share of the usual volume. The business unit's own come first.
    /// Only calls and chats are turned away on the organization's holidays; other work still arrives.
    func holidays(during dates: Range<LocalDate>) async throws -> [[LocalDate: Double]] {
        let own = Dictionary(uniqueKeysWithValues: business.holidays.map { ($0.date, Double($0.volumePercent) / 100) })
        let closed = try await inheritedHolidays(during: dates).map { ($0, 0.0) }
        return groups.map { $1.hours.isEmpty && $1.mediaType.isLive ? own.merging(closed) { own, _ in own } : own }
    }

    /// Returns the organization's holidays if a group inherits them.
    func inheritedHolidays(during dates: Range<LocalDate>) async throws -> Set<LocalDate> {
        inheritsHours ? try await organizationHolidays(during: dates, in: zone) : []
    }

    /// Returns the days on which the business unit or the organization is closed for a holiday.
    func closedDays(during dates: Range<LocalDate>, _ services: Services) async throws -> Set<LocalDate> {
        let inherited = try await organizationHolidays(during: dates, in: services.timeZone())
        let reopened = business.holidays.filter { $0.volumePercent > 0 }.map(\.date)
        return inherited.subtracting(reopened).union(business.holidays.filter { $0.volumePercent == 0 }.map(\.date))
    }

    private var inheritsHours: Bool { groups.contains(where: \.document.hours.isEmpty) }

    /// Returns the days that are closed although their weekday is open in other weeks. Days before the hours came into
    /// force are no holidays.
    private func organizationHolidays(during dates: Range<LocalDate>, in zone: TimeZone) async throws -> Set<LocalDate>
    {
        let margin = 35
        let timeline = Timeline(from: dates.lowerBound - margin, days: dates.count + 2 * margin, in: zone)
        guard let slots = try await organizationSlots(on: timeline) else { return [] }
        let open = Set(timeline.dates.filter { slots[timeline.slots(of: $0)].contains(true) })
        let weekdays = Set(open.map(\.weekday))
        guard let first = open.min() else { return [] }
        return Set(dates.filter { $0 > first && weekdays.contains($0.weekday) && !open.contains($0) })
    }

    /// Returns nil if the organization has no hours.
    private func organizationSlots(on timeline: Timeline) async throws -> [Bool]? {
        guard let periods = try await hours.openPeriods(in: timeline.start..<timeline.end) else { return nil }
        var slots = [Bool](repeating: false, count: timeline.count)
        for period in periods {
            let covered = timeline.slot(at: period.lowerBound)..<timeline.slot(at: period.upperBound - 1) + 1
            for slot in covered.clamped(to: slots.indices) { slots[slot] = true }
        }
        return slots
    }
}
