/// A fast hash of short texts, for the keys of tables in memory. Its values differ in each process and are never
/// stored.
///
/// The standard SipHash costs as much as the rest of a lookup. This one folds wide products of the text and a secret of
/// the process, so that a client still cannot compute keys that collide.
public enum TableHash {
    /// The standard library hashes with a random key of the process.
    private static let secret = (
        UInt64(truncatingIfNeeded: 1._rawHashValue(seed: 0)), UInt64(truncatingIfNeeded: 2._rawHashValue(seed: 0))
    )

    /// Returns the value for a key's `_rawHashValue(seed:)`. Equal strings have equal hashes, in any normalization.
    /// - Parameter tag: the rest of the key.
    public static func of(_ text: String, tag: UInt8 = 0, seed: Int) -> Int {
        let seed = seed &+ Int(tag)
        var text = text
        if let hash = text.withUTF8({ ofASCII($0, seed: seed) }) { return hash }
        let bytes = text.unicodeScalars.map(asciiEquivalent)
        return bytes.withUnsafeBufferPointer { ofASCII($0, seed: seed) } ?? text._rawHashValue(seed: seed)
    }

    static func of(_ key: GeneratedKey, seed: Int) -> Int {
        let (first, second) = secret
        var hash = fold(UInt64(truncatingIfNeeded: seed) ^ first, UInt64(key.letter) ^ second)
        hash = fold(key.high ^ first, hash ^ second)
        return Int(truncatingIfNeeded: StableHash.mix(fold(key.low ^ first, hash ^ second)))
    }

    /// Returns the ASCII character that is canonically equivalent, or a byte outside ASCII if there is none.
    private static func asciiEquivalent(_ scalar: Unicode.Scalar) -> UInt8 {
        switch scalar {
        case "\u{37E}": UInt8(ascii: ";")
        case "\u{1FEF}": UInt8(ascii: "`")
        case "\u{212A}": UInt8(ascii: "K")
        default: UInt8(clamping: scalar.value)
        }
    }

    /// Returns nil unless all bytes are ASCII.
    @inline(__always) private static func ofASCII(_ text: UnsafeBufferPointer<UInt8>, seed: Int) -> Int? {
        let (bytes, (first, second)) = (UnsafeRawBufferPointer(text), secret)
        var hash = fold(UInt64(truncatingIfNeeded: seed) ^ first, UInt64(bytes.count) ^ second)
        var (offset, allBits, tail) = (0, UInt64(0), UInt64(0))
        while bytes.count - offset >= 8 {
            let word = bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
            hash = fold(word ^ first, hash ^ second)
            allBits = allBits | word
            offset = offset + 8
        }
        for index in offset..<bytes.count { tail = tail << 8 | UInt64(bytes[index]) }
        guard (allBits | tail) & 0x8080_8080_8080_8080 == 0 else { return nil }
        return Int(truncatingIfNeeded: StableHash.mix(fold(tail ^ first, hash ^ second)))
    }

    @inline(__always) private static func fold(_ left: UInt64, _ right: UInt64) -> UInt64 {
        let (high, low) = left.multipliedFullWidth(by: right)
        return high ^ low
    }
}
