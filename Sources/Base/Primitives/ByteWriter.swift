/// Writes the positional binary encoding of commands, replies, events and records (decision 0002).
///
/// Little-endian integers; variable-length counts (LEB128); strings as count and UTF-8. It is a struct passed `inout`,
/// because a class would pay an exclusivity check at each field.
public struct ByteWriter: Sendable {
    @inlinable static var stageSize: Int { 256 }

    /// The bytes before those in ``stage``.
    @usableFromInline var buffer: [UInt8] = []
    /// The newest bytes. An array checks its ownership and capacity at each write, and most values fit here whole.
    @usableFromInline var stage = InlineArray<256, UInt8>(repeating: 0)
    @usableFromInline var staged = 0
    private let expectedCount: Int

    /// The oldest format whose programs can decode everything written so far.
    public private(set) var requiredFormat = FormatVersion.v23

    /// - Parameter capacity: the expected size, which is reserved once the bytes no longer fit in the writer itself.
    public init(reserving capacity: Int = 0) { expectedCount = capacity }

    /// A copy of everything written, without spare capacity.
    public var bytes: [UInt8] {
        [UInt8](unsafeUninitializedCapacity: count) { target, filled in
            filled = target.initialize(fromContentsOf: buffer)
            stage.span.withUnsafeBufferPointer {
                filled = target[filled...].initialize(fromContentsOf: UnsafeBufferPointer(rebasing: $0[..<staged]))
            }
        }
    }

    /// Returns everything written, and leaves the writer empty. Unlike ``bytes`` it does not copy a large value.
    public mutating func take() -> [UInt8] {
        defer {
            buffer = []
            staged = 0
        }
        if buffer.isEmpty {
            return withUnsafeMutableBytes(of: &stage) { [staged] in
                [UInt8](UnsafeRawBufferPointer(rebasing: $0[..<staged]))
            }
        }
        flush()
        return buffer
    }

    @inlinable public var count: Int { buffer.count + staged }

    @usableFromInline mutating func flush() {
        if buffer.isEmpty { buffer.reserveCapacity(max(expectedCount, 2 * Self.stageSize)) }
        withUnsafeMutableBytes(of: &stage) { [staged] in
            buffer.append(contentsOf: UnsafeRawBufferPointer(rebasing: $0[..<staged]))
        }
        staged = 0
    }

    private mutating func append(_ other: UnsafeBufferPointer<UInt8>) {
        guard other.count <= Self.stageSize - staged else {
            flush()
            return buffer.append(contentsOf: other)
        }
        withUnsafeMutableBytes(of: &stage) { [staged] in
            UnsafeMutableRawBufferPointer(rebasing: $0[staged...]).copyMemory(from: UnsafeRawBufferPointer(other))
        }
        staged += other.count
    }

    /// Records that the value being written does not exist in formats before this one. Writes no bytes.
    public mutating func require(_ format: FormatVersion) { requiredFormat = max(requiredFormat, format) }

    @inlinable @inline(__always) public mutating func write<Number: FixedWidthInteger & BitwiseCopyable>(
        _ number: Number
    ) {
        if staged > Self.stageSize - MemoryLayout<Number>.size { flush() }
        withUnsafeMutableBytes(of: &stage) { [staged] in
            $0.storeBytes(of: number.littleEndian, toByteOffset: staged, as: Number.self)
        }
        staged &+= MemoryLayout<Number>.size
    }

    @inlinable public mutating func write(_ flag: Bool) { write(UInt8(flag ? 1 : 0)) }

    public mutating func write(_ number: Double) { write(number.bitPattern) }

    /// Writes a count or small number in as few bytes as it needs.
    @inlinable public mutating func writeCount(_ count: Int) { writeVariable(UInt64(count)) }

    @inlinable public mutating func writeVariable(_ number: UInt64) {
        var rest = number
        while rest >= 0x80 {
            write(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        write(UInt8(truncatingIfNeeded: rest))
    }

    /// Writes a number of either sign; the nearer to 0, the fewer bytes (zigzag, then LEB128).
    @inlinable public mutating func write(signed number: Int64) {
        writeVariable(UInt64(bitPattern: (number << 1) ^ (number >> 63)))
    }

    public mutating func write(_ text: String) {
        var text = text
        text.withUTF8 {
            writeCount($0.count)
            append($0)
        }
    }

    /// Writes the key's text as a string.
    mutating func write(generated key: GeneratedKey) {
        writeCount(GeneratedKey.length)
        if staged > Self.stageSize - GeneratedKey.length { flush() }
        withUnsafeMutableBytes(of: &stage) { [staged] in
            key.write(to: UnsafeMutableRawBufferPointer(rebasing: $0[staged...]))
        }
        staged += GeneratedKey.length
    }

    /// Writes a count and the bytes.
    public mutating func write(bytes other: [UInt8]) {
        writeCount(other.count)
        write(raw: other)
    }

    /// Writes bytes without a count; the reader must know the length.
    public mutating func write(raw other: [UInt8]) { other.withUnsafeBufferPointer { append($0) } }
    public mutating func write(raw other: ArraySlice<UInt8>) { other.withUnsafeBufferPointer { append($0) } }

    @inlinable public mutating func write(_ instant: Instant) { write(instant.microseconds) }

    @inlinable public mutating func write<Value: WireValue>(_ value: Value) { value.encode(into: &self) }

    @inlinable public mutating func write<Value: WireValue>(_ value: Value?) {
        write(value != nil)
        if let value { value.encode(into: &self) }
    }

    public mutating func write(optional number: UInt64?) {
        write(number != nil)
        if let number { write(number) }
    }

    @inlinable public mutating func write<Value: WireValue>(_ values: [Value]) {
        writeCount(values.count)
        for value in values { value.encode(into: &self) }
    }

    /// Overwrites four bytes, for a length known only at the end.
    public mutating func patch(_ number: UInt32, at offset: Int) {
        flush()
        for index in 0..<4 { buffer[offset + index] = UInt8(truncatingIfNeeded: number >> (8 * UInt32(index))) }
    }
}

/// A value with a positional binary encoding. Decoding any bytes returns a value or throws a ``WireError``.
///
/// Logs and backups outlive the program that wrote them, so a released encoding never changes:
/// - A new enum case takes an unused tag. A released tag keeps its layout and meaning.
/// - A new field has a default value and is written only when it differs from it (``AddedFields``).
/// - An entity's state (``Entity/encodeState(into:)``) starts with a version byte, and every version stays readable.
/// - New cases, fields and versions are stored or sent only once the cluster's version floor allows their format.
///
/// `Scripts/generate-codecs` writes both methods for an annotated type: see `docs/contributor/codecs.md`.
public protocol WireValue: Sendable {
    func encode(into writer: inout ByteWriter)
    init(from reader: inout ByteReader) throws(WireError)
}

extension WireValue {
    /// The bytes of this value alone.
    @inlinable public var encoded: [UInt8] {
        var writer = ByteWriter()
        encode(into: &writer)
        return writer.take()
    }

    /// The oldest format that can represent this value. Costs one encoding.
    public var requiredFormat: FormatVersion {
        var writer = ByteWriter()
        encode(into: &writer)
        return writer.requiredFormat
    }

    /// Decodes a value that fills `bytes` completely.
    @inlinable public init(decoding bytes: [UInt8]) throws(WireError) {
        var reader = ByteReader(bytes)
        try self.init(from: &reader)
        try reader.finish()
    }
}

extension String: WireValue {
    public func encode(into writer: inout ByteWriter) { writer.write(self) }
    public init(from reader: inout ByteReader) throws(WireError) { self = try reader.readString() }
}

extension Instant: WireValue {
    public func encode(into writer: inout ByteWriter) { writer.write(microseconds) }
    public init(from reader: inout ByteReader) throws(WireError) {
        self.init(microseconds: try reader.read(Int64.self))
    }
}

extension EntityID: WireValue {
    public func encode(into writer: inout ByteWriter) {
        writer.write(kind.rawValue)
        writer.write(compactKey)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        let raw = try reader.read(UInt8.self)
        guard let kind = EntityKind(rawValue: raw) else { throw .unknownTag("entity kind", Int(raw)) }
        self.init(kind, compactKey: try EntityKey(from: &reader))
    }
}
