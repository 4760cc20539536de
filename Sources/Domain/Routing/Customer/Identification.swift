public import Primitives

/// What is known of who it is, when an interaction comes (CE05, BL1).
public enum Identification: Sendable, Equatable, WireValue {
    case known(CustomerID)
    /// It came with nothing by which its medium knows customers.
    case anonymous
    /// Several customers share what it came with: none of them is treated as its customer.
    case ambiguous
    /// Nobody could tell in time: it is routed as if it were anonymous.
    case degraded
    /// Its customer was forgotten after it had ended.
    case forgotten

    public var customer: CustomerID? { if case .known(let customer) = self { customer } else { nil } }

    /// The one word for it.
    public var name: String {
        switch self {
        case .known: "known"
        case .anonymous: "anonymous"
        case .ambiguous: "ambiguous"
        case .degraded: "degraded"
        case .forgotten: "forgotten"
        }
    }

    public static let names = [known(CustomerID("")), anonymous, ambiguous, degraded, forgotten].map(\.name)

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .known(let customer):
            writer.write(UInt8(1))
            writer.write(customer)
        case .anonymous: writer.write(UInt8(2))
        case .ambiguous: writer.write(UInt8(3))
        case .degraded: writer.write(UInt8(4))
        case .forgotten: writer.write(UInt8(5))
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .known(try reader.read())
        case 2: self = .anonymous
        case 3: self = .ambiguous
        case 4: self = .degraded
        case 5: self = .forgotten
        case let tag: throw .unknownTag("identification", Int(tag))
        }
    }
}
