/// A 64-bit hash that is the same in every process, build and version: FNV-1a with a final mix.
///
/// Shard placement and derived identifiers depend on it, so its golden values are tested and never change.
public enum StableHash {
    private static let basis: UInt64 = 0xCBF2_9CE4_8422_2325
    /// The running hash after the prefix `kind/`, indexed by the kind's number.
    private static let kinds: [UInt64] = (0...UInt8.max).map { number in
        EntityKind(rawValue: number).map { fold(text: "\($0.subject)/", into: basis) } ?? basis
    }

    public static func of(_ text: String) -> UInt64 { mix(fold(text: text, into: basis)) }

    public static func of(_ bytes: [UInt8]) -> UInt64 { mix(fold(bytes, into: basis)) }

    /// The hash of the prefix followed by the key's text.
    public static func of(key: EntityKey, after prefix: String = "") -> UInt64 {
        mix(fold(key: key, into: prefix.isEmpty ? basis : fold(text: prefix, into: basis)))
    }

    /// The hash of `kind/key`, without making that text.
    static func of(_ kind: EntityKind, _ key: EntityKey) -> UInt64 {
        mix(fold(key: key, into: kinds[Int(kind.rawValue)]))
    }

    private static func fold(key: EntityKey, into hash: UInt64) -> UInt64 {
        switch key.form {
        case .text(let text): return fold(text: text, into: hash)
        case .generated(let key):
            var hash = hash
            key.forEachByte { hash = fold(byte: $0, into: hash) }
            return hash
        }
    }

    private static func fold(text: String, into hash: UInt64) -> UInt64 {
        var text = text
        return text.withUTF8 { fold($0, into: hash) }
    }

    private static func fold(_ bytes: some Sequence<UInt8>, into hash: UInt64) -> UInt64 {
        bytes.reduce(hash) { fold(byte: $1, into: $0) }
    }

    private static func fold(byte: UInt8, into hash: UInt64) -> UInt64 { (hash ^ UInt64(byte)) &* 0x100_0000_01B3 }

    /// Folds a value into a running hash.
    @inlinable public static func combine(_ hash: UInt64, _ value: UInt64) -> UInt64 {
        mix(hash ^ (value &* 0x9E37_79B9_7F4A_7C15))
    }

    /// Spreads keys over a hash table that has this seed.
    @inlinable static func bucket(of key: UInt64, seed: Int) -> Int {
        Int(truncatingIfNeeded: combine(UInt64(truncatingIfNeeded: seed), key))
    }

    /// The finalizer of MurmurHash3: every input bit reaches the top bits, which choose the shard.
    @inlinable static func mix(_ value: UInt64) -> UInt64 {
        var mixed = value
        mixed = (mixed ^ (mixed >> 33)) &* 0xFF51_AFD7_ED55_8CCD
        mixed = (mixed ^ (mixed >> 33)) &* 0xC4CE_B9FE_1A85_EC53
        return mixed ^ (mixed >> 33)
    }
}
