/// A version of everything that nodes store and send: commands, events, states and log records.
///
/// This build reads every case. It writes an encoding only once the cluster's version floor has reached the format that
/// introduced it (docs/contributor/formats.md).
public enum FormatVersion: UInt32, Sendable, Comparable, CaseIterable, WireValue, CustomStringConvertible {
    /// The first released format.
    case v23 = 23
    case v24 = 24
    case v25 = 25
    case v26 = 26

    public static let oldest = FormatVersion.v23
    public static let newest = FormatVersion.v26

    /// The format of a version floor, or nil if this build does not know it.
    public init?(floor: UInt32) { self.init(rawValue: Self.number(ofFloor: floor)) }

    /// The version floor that enables this format. Floor 1 is format 23.
    public var floor: UInt32 { rawValue - Self.v23.rawValue + 1 }

    /// The format number of any version floor, including those of later releases.
    public static func number(ofFloor floor: UInt32) -> UInt32 { floor &+ v23.rawValue &- 1 }

    public var description: String { "\(rawValue)" }

    public static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }

    public func encode(into writer: inout ByteWriter) { writer.write(rawValue) }

    public init(from reader: inout ByteReader) throws(WireError) {
        let number = try reader.read(UInt32.self)
        guard let format = Self(rawValue: number) else { throw .unknownTag("format version", Int(number)) }
        self = format
    }
}
