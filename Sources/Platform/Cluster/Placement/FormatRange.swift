public import Primitives

/// The version floors at which a node can work. Floor 1 is format 23 (``FormatVersion``).
///
/// The bounds are plain numbers, because a peer may name floors that this build does not know.
public struct FormatRange: Sendable, Equatable, WireValue, CustomStringConvertible {
    /// The range of this build. Replicated state must never be computed from it, since it differs between replicas.
    public static let ours = FormatRange(through: .newest)

    public let oldest: UInt32
    public let newest: UInt32

    public init(oldest: UInt32, newest: UInt32) {
        self.oldest = oldest
        self.newest = newest
    }

    /// The range of a release that reads every format up to this one.
    public init(through format: FormatVersion) { self.init(oldest: FormatVersion.oldest.floor, newest: format.floor) }

    public func contains(_ floor: UInt32) -> Bool { oldest <= floor && floor <= newest }

    public func overlaps(_ other: FormatRange) -> Bool { max(oldest, other.oldest) <= min(newest, other.newest) }

    /// For example "format 23" or "formats 23 to 24".
    public var description: String {
        let (first, last) = (FormatVersion.number(ofFloor: oldest), FormatVersion.number(ofFloor: newest))
        return first == last ? "format \(last)" : "formats \(first) to \(last)"
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(oldest)
        writer.write(newest)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        oldest = try reader.read(UInt32.self)
        newest = try reader.read(UInt32.self)
    }
}
