/// Writes JSON texts without spaces.
struct JSONWriter {
    var bytes: [UInt8] = []
    private static let digits = Array("0123456789abcdef".utf8)

    /// Reserves capacity for a typical response or event.
    init() { bytes.reserveCapacity(960) }

    mutating func write(_ value: JSONValue) {
        switch value {
        case .null: write(raw: "null")
        case .flag(let flag): write(raw: flag ? "true" : "false")
        case .integer(let integer): write(raw: "\(integer)")
        case .number(let number): write(number)
        case .text(let text): write(text)
        case .list(let items):
            write(mark: "[")
            for (index, item) in items.enumerated() {
                if index > 0 { write(mark: ",") }
                write(item)
            }
            write(mark: "]")
        case .object(let members):
            write(mark: "{")
            for (index, member) in members.enumerated() {
                if index > 0 { write(mark: ",") }
                write(member.name)
                write(mark: ":")
                write(member.value)
            }
            write(mark: "}")
        }
    }

    mutating func write(mark: Unicode.Scalar) { bytes.append(UInt8(ascii: mark)) }

    private mutating func write(raw text: String) {
        var text = text
        text.withUTF8 { bytes.append(contentsOf: $0) }
    }

    /// JSON has no infinities: they become null.
    private mutating func write(_ number: Double) {
        if let integer = Int64(exactly: number), abs(integer) < 1 << 53 { return write(raw: "\(integer)") }
        write(raw: number.isFinite ? "\(number)" : "null")
    }

    private mutating func write(_ text: String) {
        write(mark: "\"")
        var text = text
        text.withUTF8 { if $0.allSatisfy(Self.isPlain) { bytes.append(contentsOf: $0) } else { write(escaping: $0) } }
        write(mark: "\"")
    }

    private static func isPlain(_ byte: UInt8) -> Bool {
        byte >= 0x20 && byte != 0x7F && byte != UInt8(ascii: "\"") && byte != UInt8(ascii: "\\")
    }

    private mutating func write(escaping text: UnsafeBufferPointer<UInt8>) {
        for byte in text {
            switch byte {
            case UInt8(ascii: "\""), UInt8(ascii: "\\"): bytes += [UInt8(ascii: "\\"), byte]
            case 0x0A: write(raw: "\\n")
            case 0x0D: write(raw: "\\r")
            case 0x09: write(raw: "\\t")
            case 0..<0x20, 0x7F:
                write(raw: "\\u00"); bytes += [Self.digits[Int(byte >> 4)], Self.digits[Int(byte & 15)]]
            default: bytes.append(byte)
            }
        }
    }
}

extension JSONValue {
    /// The JSON text in UTF-8.
    package var encoded: [UInt8] {
        var writer = JSONWriter()
        writer.write(self)
        return writer.bytes
    }
}
