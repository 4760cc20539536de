package import Primitives

// Compact encodings that the entities' states share. Differences wrap around, so every pair of values round-trips
// exactly.

extension ByteWriter {
    /// Writes a time as an offset from one that the reader knows.
    package mutating func write(_ instant: Instant, since base: Instant) {
        write(signed: instant.microseconds &- base.microseconds)
    }
}

extension ByteReader {
    /// Reads the version at the start of a state's encoding.
    @discardableResult
    package mutating func readStateVersion(of kind: EntityKind, newest: UInt8) throws(WireError) -> UInt8 {
        let version = try read(UInt8.self)
        guard version >= 1, version <= newest else { throw .unknownTag("version of the \(kind) state", Int(version)) }
        return version
    }

    package mutating func readInstant(since base: Instant) throws(WireError) -> Instant {
        Instant(microseconds: base.microseconds &+ (try readSigned()))
    }
}
