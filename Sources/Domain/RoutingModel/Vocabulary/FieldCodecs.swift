internal import Primitives

// Released encodings of single fields that the generator has no option for. A field names one with `codec=`.

/// An optional positive number as a varint, with 0 for nil.
enum NilAsZero {
    static func write(_ value: Int?, into writer: inout ByteWriter) { writer.writeVariable(UInt64(value ?? 0)) }

    static func read(from reader: inout ByteReader) throws(WireError) -> Int? {
        let value = Int(clamping: try reader.readVariable())
        return value == 0 ? nil : value
    }
}

/// Like `as=signed`, but a number outside the range of `Int32` is refused instead of clamped.
enum SignedInt32 {
    static func write(_ value: Int32, into writer: inout ByteWriter) { writer.write(signed: Int64(value)) }

    static func read(from reader: inout ByteReader) throws(WireError) -> Int32 {
        let wide = try reader.readSigned()
        guard let value = Int32(exactly: wide) else { throw .tooLong(Int(clamping: wide)) }
        return value
    }
}

/// A duration as a signed varint of microseconds.
enum SignedSpan {
    static func write(_ value: TimeSpan, into writer: inout ByteWriter) { writer.write(signed: value.microseconds) }

    static func read(from reader: inout ByteReader) throws(WireError) -> TimeSpan {
        TimeSpan(microseconds: try reader.readSigned())
    }
}
