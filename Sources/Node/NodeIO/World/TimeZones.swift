import Foundation
public import Primitives
import Synchronization

/// The IANA time zones that Foundation knows, as values.
public enum TimeZones {
    /// Years whose clock changes are looked up; later ones go by the last.
    private static let years = 2_000...2_060
    /// Names that are remembered; there are some six hundred.
    private static let limit = 1_000
    private static let known = Mutex<[String: ZoneOffsets]>([:])

    /// Nil for a name that is no zone.
    public static func offsets(of name: String) -> ZoneOffsets? {
        if let offsets = known.withLock({ $0[name] }) { return offsets }
        // Foundation also takes offsets and abbreviations, which say nothing of clock changes.
        guard name == "UTC" || name.contains("/"), name.utf8.count <= 64, let zone = TimeZone(identifier: name)
        else { return nil }
        let offsets = offsets(of: zone)
        known.withLock { known in
            if known.count >= limit { known = [:] }
            known[name] = offsets
        }
        return offsets
    }

    private static func offsets(of zone: TimeZone) -> ZoneOffsets {
        func january(_ year: Int) -> Date {
            Date(timeIntervalSince1970: Double(CivilTime(year: Int64(year), month: 1, day: 1)?.seconds ?? 0))
        }
        var time = january(years.lowerBound)
        let end = january(years.upperBound)
        let before = Int64(zone.secondsFromGMT(for: time))
        var changes: [ZoneOffsets.Change] = []
        while let next = zone.nextDaylightSavingTimeTransition(after: time), next > time, next < end {
            let offset = Int64(zone.secondsFromGMT(for: next))
            if offset != changes.last?.offset ?? before {
                changes.append(.init(at: Int64(next.timeIntervalSince1970), offset: offset))
            }
            time = next
        }
        return ZoneOffsets(before: before, changes)
    }
}
