/// Variable-length numbers of one to ten bytes (LEB128): seven bits in each byte, lowest first.
extension [UInt8] {
    mutating func append(variable number: UInt64) {
        var left = number
        while left >= 0x80 {
            append(UInt8(truncatingIfNeeded: left) | 0x80)
            left >>= 7
        }
        append(UInt8(left))
    }

    /// Appends the signed difference between two numbers.
    mutating func append(from old: UInt64, to new: UInt64) {
        let distance = Int64(bitPattern: new &- old)
        append(variable: UInt64(bitPattern: (distance << 1) ^ (distance >> 63)))
    }

    mutating func append(text: String) {
        append(variable: UInt64(text.utf8.count))
        append(contentsOf: text.utf8)
    }
}

/// Reads those encodings. Any input is safe: invalid bytes give nil.
struct VariableReader {
    private let bytes: [UInt8]
    private var place = 0

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    var isAtEnd: Bool { place == bytes.count }
    var left: Int { bytes.count - place }

    mutating func number() -> UInt64? {
        var number: UInt64 = 0
        for shift in stride(from: UInt64(0), through: 63, by: 7) {
            guard place < bytes.count else { return nil }
            let byte = bytes[place]
            place += 1
            // The tenth byte can hold only one bit.
            guard shift < 63 || byte <= 1 else { return nil }
            number |= UInt64(byte & 0x7F) << shift
            if byte < 0x80 { return number }
        }
        return nil
    }

    /// Reads a number that is encoded as its difference from another one.
    mutating func number(from old: UInt64) -> UInt64? {
        number().map { old &+ (($0 >> 1) ^ (0 &- ($0 & 1))) }
    }

    /// Reads a count of items of at least one byte each. It cannot exceed the remaining bytes.
    mutating func count() -> Int? {
        guard let number = number(), number <= UInt64(left) else { return nil }
        return Int(number)
    }

    mutating func run() -> [UInt8]? { slice().map(Array.init) }

    /// Reads length-prefixed bytes without copying them.
    mutating func slice() -> ArraySlice<UInt8>? {
        guard let count = count() else { return nil }
        defer { place += count }
        return bytes[place..<place + count]
    }

    mutating func text() -> String? { slice().flatMap { $0.isEmpty ? "" : String(validating: $0, as: UTF8.self) } }
}
