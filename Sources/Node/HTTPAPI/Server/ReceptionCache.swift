import Primitives
import Routing
import Synchronization

/// How service lines receive customers, worked out once until that changes: hours may take long to follow.
final class ReceptionCache: Sendable {
    private struct Entry {
        let line: UInt64
        let schedule: UInt64
        let span: Range<Instant>
        let reception: Reception
    }

    private let entries = Mutex<[String: Entry]>([:])

    /// Lines that are remembered.
    private static let limit = 10_000
    /// Where nothing changes within a year, it is looked at again after this.
    private static let longest = Span.seconds(86_400)

    /// - Parameter zones: what is known of a time zone by its name.
    func reception(
        of id: String, in centre: CentreState, at now: Instant, _ zones: (String) -> ZoneOffsets?
    ) -> Reception? {
        guard let line = centre.serviceLines[id] else { return nil }
        let schedule = line.document.schedule.flatMap { centre.schedules[$0]?.version } ?? 0
        let known = entries.withLock { $0[id] }
        if let known, known.line == line.version, known.schedule == schedule, known.span.contains(now) {
            return known.reception
        }
        let reception = centre.reception(at: line.document, now, zones)
        let end = max(min(reception.until ?? .distantFuture, now + Self.longest), now + .microseconds(1))
        entries.withLock { entries in
            if entries.count >= Self.limit { entries = [:] }
            entries[id] = Entry(line: line.version, schedule: schedule, span: now..<end, reception: reception)
        }
        return reception
    }
}
