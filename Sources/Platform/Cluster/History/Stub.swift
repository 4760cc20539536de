package import Primitives

/// The in-memory record of an evicted entity: enough to list it, and to find and decrypt its state.
///
/// A stub is a view of packed bytes, which are also its encoding (docs/log-format.md). Four one-byte lengths come
/// first, then the times, the entry number, the name, the encryption key, the term fingerprints and the sort values.
/// An ended entity has two times. An idle one has only that of its timer, if any.
package struct Stub: WireValue, Equatable {
    /// Where a state is stored, and the key that opens it.
    struct Location: Equatable {
        let isIdle: Bool
        let entry: UInt32
        let key: [UInt8]
    }

    private static let lengthsSize = 4
    /// The bits above these in the key's length count the times that are left out.
    private static let keyLengthBits = 6
    private static let longestKey = 1 << keyLengthBits - 1

    private let storage: [UInt8]
    let range: Range<Int>

    /// Views the stub that starts at `start`.
    init(in storage: [UInt8], at start: Int) {
        self.storage = storage
        range = start..<start + Self.size(in: storage, at: start)
    }

    /// Returns nil if the name, the key or the terms do not fit a one-byte length.
    package init?(_ entity: EntityID, lifetime: Lifetime, terms: [IndexTerm], values: [Int64] = [], key: [UInt8]) {
        self.init(entity, times: [lifetime.created, lifetime.ended], terms: terms, values: values, key: key)
    }

    package init?(idle entity: EntityID, due: Instant?, terms: [IndexTerm], key: [UInt8]) {
        self.init(entity, times: due.map { [$0] } ?? [], terms: terms, values: [], key: key)
    }

    private init?(_ entity: EntityID, times: [Instant], terms: [IndexTerm], values: [Int64], key: [UInt8]) {
        guard key.count <= Self.longestKey else { return nil }
        let keyLength = (2 - times.count) << Self.keyLengthBits | key.count
        let name = Self.name(of: entity)
        let fingerprints = Set(terms.filter { $0 != .ended }.map(Self.fingerprint)).sorted()
        var writer = ByteWriter()
        for count in [name.count, keyLength, fingerprints.count, values.count] {
            guard let length = UInt8(exactly: count) else { return nil }
            writer.write(length)
        }
        for number in times.map(Self.seconds) + [0] { writer.write(number) }
        writer.write(raw: name + key)
        for fingerprint in fingerprints { writer.write(fingerprint) }
        for value in values { writer.write(value) }
        self.init(in: writer.bytes, at: 0)
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        let lengths = try reader.readRaw(Self.lengthsSize)
        guard Self.timeCount(in: lengths, at: 0) >= 0 else { throw .unknownTag("form of a stub", Int(lengths[1])) }
        let rest = try reader.readRaw(Self.size(in: lengths, at: 0) - Self.lengthsSize)
        self.init(in: lengths + rest, at: 0)
        guard let kind = name.first, EntityKind(rawValue: kind) != nil else {
            throw .unknownTag("entity kind of a stub", Int(name.first ?? 0))
        }
    }

    package func encode(into writer: inout ByteWriter) {
        if isIdle { writer.require(.v25) }
        writer.write(raw: bytes)
    }

    package static func == (left: Stub, right: Stub) -> Bool { left.bytes == right.bytes }

    /// The bytes by which stubs are sorted.
    static func name(of entity: EntityID) -> [UInt8] { [entity.kind.rawValue] + entity.key.utf8 }
    static func fingerprint(_ term: IndexTerm) -> UInt32 { UInt32(truncatingIfNeeded: term.hash) }
    static func seconds(_ time: Instant) -> UInt32 { UInt32(clamping: time.microseconds / 1_000_000) }

    /// Returns the offset of the first of these sorted stubs whose name is not before `name`.
    static func offset(of name: [UInt8], in storage: [UInt8]) -> Int {
        var start = 0
        while start < storage.count, precedes(name, in: storage, at: start) { start += size(in: storage, at: start) }
        return start
    }

    private static func precedes(_ name: [UInt8], in storage: [UInt8], at start: Int) -> Bool {
        let (length, first) = (Int(storage[start]), start + headerSize(in: storage, at: start))
        for offset in 0..<min(length, name.count) where storage[first + offset] != name[offset] {
            return storage[first + offset] < name[offset]
        }
        return length < name.count
    }

    private static func size(in storage: [UInt8], at start: Int) -> Int {
        let numbers: Int = 4 * Int(storage[start + 2]) + 8 * Int(storage[start + 3])
        let keyLength = Int(storage[start + 1]) & longestKey
        return headerSize(in: storage, at: start) + Int(storage[start]) + keyLength + numbers
    }

    private static func timeCount(in storage: [UInt8], at start: Int) -> Int {
        2 - Int(storage[start + 1]) >> keyLengthBits
    }

    private static func headerSize(in storage: [UInt8], at start: Int) -> Int {
        lengthsSize + 4 * timeCount(in: storage, at: start) + 4
    }

    var bytes: ArraySlice<UInt8> { storage[range] }
    var isIdle: Bool { timeCount < 2 }
    var location: Location { Location(isIdle: isIdle, entry: entry, key: key) }
    /// These times are `UInt32.max` if the stub lacks them, so retention never deletes an idle entity.
    var created: UInt32 { isIdle ? .max : number(at: range.lowerBound + Self.lengthsSize) }
    var ended: UInt32 { isIdle ? .max : number(at: range.lowerBound + Self.lengthsSize + 4) }
    var due: UInt32 { timeCount == 1 ? number(at: range.lowerBound + Self.lengthsSize) : .max }
    /// The number of its archive entry. It is 0 in a log record, since replicas number the entries.
    var entry: UInt32 { number(at: nameStart - 4) }
    var name: ArraySlice<UInt8> { storage[nameStart..<keyStart] }
    var key: [UInt8] { Array(storage[keyStart..<termsStart]) }
    var fingerprints: some Sequence<UInt32> {
        stride(from: termsStart, to: valuesStart, by: 4).lazy.map { number(at: $0) }
    }

    var valueCount: Int { Int(storage[range.lowerBound + 3]) }

    /// Returns a sort value, or `Int64.max` if it has none in this column.
    func value(in column: Int) -> Int64 {
        guard column < valueCount else { return .max }
        let offset = valuesStart + 8 * column
        return Int64(number(at: offset + 4)) << 32 | Int64(number(at: offset))
    }

    func matches(_ clauses: [[UInt32]]) -> Bool { clauses.allSatisfy { fingerprints.contains(where: $0.contains) } }

    func hasAny(of wanted: Set<UInt32>) -> Bool { fingerprints.contains(where: wanted.contains) }

    var kind: EntityKind {
        guard let kind = name.first.flatMap(EntityKind.init) else { preconditionFailure("a stub has no entity kind") }
        return kind
    }

    var entity: EntityID { EntityID(kind, String(decoding: name.dropFirst(), as: UTF8.self)) }

    func numbered(_ entry: UInt32) -> Stub {
        var writer = ByteWriter()
        writer.write(raw: bytes)
        writer.patch(entry, at: nameStart - 4 - range.lowerBound)
        return Stub(in: writer.bytes, at: 0)
    }

    private var timeCount: Int { Self.timeCount(in: storage, at: range.lowerBound) }
    private var nameStart: Int { range.lowerBound + Self.headerSize(in: storage, at: range.lowerBound) }
    private var keyStart: Int { nameStart + Int(storage[range.lowerBound]) }
    private var valuesStart: Int { range.upperBound - 8 * valueCount }
    private var termsStart: Int { keyStart + (Int(storage[range.lowerBound + 1]) & Self.longestKey) }

    private func number(at offset: Int) -> UInt32 {
        UInt32(littleEndian: storage.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: offset, as: UInt32.self) })
    }
}
