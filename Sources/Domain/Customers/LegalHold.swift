public import Primitives

/// A duty to retain a customer's data, which blocks its erasure and its expiry.
public struct LegalHold: Sendable, Equatable, WireValue {  // wire: since=24
    public let reason: String
    /// The subject of the token that placed it.
    public let author: String
    public let time: Instant

    public init(reason: String, author: String, time: Instant) {
        self.reason = reason
        self.author = author
        self.time = time
    }
}

extension IndexTerm {
    public static let legalHold = IndexTerm("legal hold")
}
