import AppCore
import Database
import Foundation
import Planning

/// Finds and books the times of coaching in the schedules. This is the interface for other features.
package struct Bookings: Sendable {
    package struct Slot: APIModel {
        package static let schemaName = "CoachingSlot"
        package static let rules = [
            "spareAgents": FieldRule(
                .integer(-100_000...100_000),
                note: "The fewest agents above the need in the attendees' planning groups, without them.")
        ]
        package let start: Date
        let spareAgents: Int
    }

    private let services: Services
    private let unit: PlanningUnit
    private let people: [String]

    /// Returns nil for an agent without a management unit.
    package init?(agent: String, facilitator: String, _ services: Services) async throws {
        guard let unit = try await PlanningUnit.of(agent: agent, services, in: services.database) else { return nil }
        self.services = services
        self.unit = unit
        people = [agent, facilitator]
    }

    package var zone: TimeZone { unit.zone }

    /// Returns the times that harm the service least, best first. No two overlap.
    package func bestSlots(
        on timeline: Timeline, minutes: Int, count: Int, except source: String?
    ) async throws -> [Slot] {
        let agenda = try await Agenda.published(
            for: Array(Set(unit.members.keys).union(people)), dates: timeline.dates, unit, in: services.database,
            except: source)
        let teams = Teams(try await Staff(services, division: unit.business.division).abilities(in: unit))
        let need = try await unit.publishedDemand(on: timeline, in: services.database).need
        let staffed = teams.coverage(need: need, on: timeline) { people.contains($0) ? [] : agenda.queueTimes(of: $0) }
            .staffed
        let groups = Set(people.compactMap { teams.team[$0] }.flatMap { teams.groups[$0] })
        var candidates: [Slot] = []
        for slot in 0..<timeline.count {
            let period = timeline.time(of: slot)..<timeline.time(of: slot) + 60 * Double(minutes)
            guard period.lowerBound > services.now, isFree(period, agenda) else { continue }
            let slots = (slot..<timeline.slot(at: period.upperBound - 1) + 1).clamped(to: 0..<timeline.count)
            candidates.append(
                Slot(
                    start: period.lowerBound,
                    spareAgents: groups.flatMap { group in slots.map { staffed[group][$0] - need[group][$0] } }.min()
                        ?? 0))
        }
        var best: [Slot] = []
        for slot in candidates.sorted(by: { ($1.spareAgents, $0.start) < ($0.spareAgents, $1.start) })
        where best.count < count
            && best.allSatisfy({ abs($0.start.timeIntervalSince(slot.start)) >= 60 * Double(minutes) })
        { best.append(slot) }
        return best
    }

    /// Replaces the source's earlier booking.
    /// - Throws: a 409 ``Problem`` unless both are free.
    package func book(
        _ period: Range<Date>, for source: String, title: String, link: String, in transaction: Transaction
    ) async throws {
        for person in people.sorted() { try await transaction.lock("bookings/\(person)") }
        try await Self.release(source, in: transaction)
        let date = LocalDate(of: period.lowerBound, in: unit.zone)
        guard isFree(period, try await Agenda.published(for: people, dates: date..<date + 2, unit, in: transaction))
        else {
            throw Problem.conflict(
                "The agent or the facilitator is not free at that time. Choose one of the offered times.")
        }
        try await BookingStore(database: transaction).add(period, for: people, source: source, title: title, link: link)
    }

    package static func release(_ source: String, in transaction: Transaction) async throws {
        try await BookingStore(database: transaction).delete(source: source)
    }

    /// Whoever has a work plan must be at work, and so must the agent. Others are free apart from their appointments.
    private func isFree(_ period: Range<Date>, _ agenda: Agenda) -> Bool {
        people.allSatisfy { person in
            let entries = (agenda.entries[person] ?? []).filter {
                $0.start < period.upperBound && period.lowerBound < $0.end
            }
            let covered = entries.map {
                min($0.end, period.upperBound).timeIntervalSince(max($0.start, period.lowerBound))
            }.sum
            let mustBeAtWork = person == people[0] || unit.members[person]?.plan != nil
            return entries.allSatisfy { $0.category == .onQueue || $0.category == .offQueue }
                && agenda.daysOff[person]?.contains(LocalDate(of: period.lowerBound, in: unit.zone)) != true
                && (!mustBeAtWork || covered >= period.upperBound.timeIntervalSince(period.lowerBound))
        }
    }
}
