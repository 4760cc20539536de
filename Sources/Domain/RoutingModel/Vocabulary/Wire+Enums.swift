package import Primitives

/// Reads the tag of an enum with raw values. An unknown tag throws an error that names the type.
package func readCase<Case: RawRepresentable>(
    _ type: Case.Type, from reader: inout ByteReader
) throws(WireError) -> Case where Case.RawValue == UInt8 {
    let raw = try reader.read(UInt8.self)
    guard let value = Case(rawValue: raw) else { throw .unknownTag("\(type)", Int(raw)) }
    return value
}

extension ByteWriter {
    /// Writes a value for each of some media, in the order of `MediaType.allCases`.
    package mutating func write<Value>(perMedia values: [MediaType: Value], _ write: (inout ByteWriter, Value) -> Void)
    {
        writeCount(values.count)
        for media in MediaType.allCases {
            guard let value = values[media] else { continue }
            self.write(media)
            write(&self, value)
        }
    }
}

extension ByteReader {
    mutating func readPerMedia<Value>(
        _ read: (inout ByteReader) throws(WireError) -> Value
    ) throws(WireError) -> [MediaType: Value] {
        var values: [MediaType: Value] = [:]
        for _ in 0..<(try readCount(each: 2, limit: MediaType.allCases.count)) {
            let media = try self.read(MediaType.self)
            values[media] = try read(&self)
        }
        return values
    }
}
