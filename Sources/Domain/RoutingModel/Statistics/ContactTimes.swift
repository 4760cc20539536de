public import Primitives

/// The time that an agent spent on one interaction, by phase (routing-semantics 10).
public struct ContactTimes: Sendable, Equatable, WireValue {
    public var talk: TimeSpan
    /// Held or parked by the agent.
    public var hold: TimeSpan
    public var afterContactWork: TimeSpan

    public init(talk: TimeSpan, hold: TimeSpan = .zero, afterContactWork: TimeSpan = .zero) {
        self.talk = talk
        self.hold = hold
        self.afterContactWork = afterContactWork
    }

    public var total: TimeSpan { talk + hold + afterContactWork }

    static func + (left: Self, right: Self) -> Self {
        Self(
            talk: left.talk + right.talk, hold: left.hold + right.hold,
            afterContactWork: left.afterContactWork + right.afterContactWork)
    }

    static func - (left: Self, right: Self) -> Self {
        Self(
            talk: left.talk - right.talk, hold: left.hold - right.hold,
            afterContactWork: left.afterContactWork - right.afterContactWork)
    }

    static func / (times: Self, count: UInt64) -> Self {
        func part(_ span: TimeSpan) -> TimeSpan { TimeSpan(microseconds: span.microseconds / Int64(clamping: count)) }
        return Self(talk: part(times.talk), hold: part(times.hold), afterContactWork: part(times.afterContactWork))
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(signed: talk.microseconds)
        writer.write(signed: hold.microseconds)
        writer.write(signed: afterContactWork.microseconds)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        talk = TimeSpan(microseconds: try reader.readSigned())
        hold = TimeSpan(microseconds: try reader.readSigned())
        afterContactWork = TimeSpan(microseconds: try reader.readSigned())
    }
}
