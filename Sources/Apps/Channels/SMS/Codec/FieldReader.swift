/// Reads SMPP's field types, and throws ``MalformedPDU`` at the end of the bytes.
struct FieldReader {
    var rest: ArraySlice<UInt8>

    mutating func bytes(_ count: Int) throws -> [UInt8] {
        guard count <= rest.count else { throw MalformedPDU(description: "a field is cut off") }
        defer { rest = rest.dropFirst(count) }
        return Array(rest.prefix(count))
    }

    mutating func byte() throws -> UInt8 { try bytes(1)[0] }
    mutating func integer(_ size: Int) throws -> Int { try bytes(size).bigEndian }

    /// Reads a string that ends with NUL. No field has more than 65 bytes.
    mutating func string() throws -> String {
        guard let end = rest.prefix(65).firstIndex(of: 0) else {
            throw MalformedPDU(description: "a text field has no end")
        }
        return try bytes(end - rest.startIndex + 1).terminatedString
    }

    mutating func address() throws -> SMSAddress { try SMSAddress(type: bytes(2)[0], text: string()) }
}

extension [UInt8] {
    init(bigEndian value: Int, size: Int) {
        self = (0..<size).reversed().map { (index: Int) in UInt8(truncatingIfNeeded: value >> (8 * index)) }
    }

    init(terminated text: String) { self = Array(text.utf8) + [0] }

    var bigEndian: Int { suffix(4).reduce(0) { (value: Int, byte: UInt8) in value << 8 | Int(byte) } }
    var terminatedString: String { Alphabet.latin1.decode(Array(prefix { $0 != 0 })) }
}
