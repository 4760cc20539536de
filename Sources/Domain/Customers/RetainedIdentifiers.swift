public import Primitives

/// The identifiers of an erased customer, which participants need to find what they store by address.
public struct RetainedIdentifiers: Sendable, Equatable, WireValue {  // wire: since=25
    /// The most customers and identifiers of all erasures together. Further erasures wait.
    public static let limit = 50_000
    /// The most customers in one read.
    public static let pageLimit = 50

    public let erasure: UInt64  // wire: as=varint
    public let customer: CustomerID
    public internal(set) var identifiers: [CustomerIdentifier]  // wire: limit=CustomerState.identifierLimit
    /// The step at which the last confirmation emptied `identifiers`. Logs and snapshots have them until the next
    /// purge.
    public internal(set) var released: UInt64?
}
