public import Primitives

/// Why events of a type are kept, and for how long (GDPR, article 5).
public struct EventType: Sendable, Equatable, WireValue {
    /// Days that anything is kept for at most.
    public static let longest = 3_650

    public var purpose: String
    /// Since it happened; nil: as long as the journey.
    public var keepDays: UInt16?

    public init(purpose: String, keepDays: UInt16? = nil) { (self.purpose, self.keepDays) = (purpose, keepDays) }

    public func end(from time: Instant) -> Instant? { keepDays.map { time + .seconds(86_400) * Int64($0) } }

    public func encode(into writer: inout ByteWriter) {
        writer.write(purpose)
        writer.write(optional: keepDays.map { UInt64($0) })
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        purpose = try reader.readString()
        keepDays = (try reader.readOptionalNumber()).map { UInt16(clamping: $0) }
    }
}

extension CentreState {
    /// Whether somebody may still be told of it: by what was said when it came, and by what is said now.
    public func isKept(_ event: JourneyEvent, at now: Instant) -> Bool {
        if event.isOver(at: now) { return false }
        return eventTypes[event.type]?.document.end(from: event.time).map { $0 > now } ?? true
    }
}
