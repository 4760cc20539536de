/// Encrypts data that is stored for years, so that deleting the key makes it unreadable for good.
public protocol Sealer: Sendable {
    /// Returns a new, unpredictable key.
    func newKey() -> [UInt8]
    /// A new key of the smallest secure size, for keys that stay in memory by the million.
    func newShortKey() -> [UInt8]
    func seal(_ content: [UInt8], with key: [UInt8]) -> [UInt8]
    /// Returns nil if the data was not sealed with this key, or has been modified.
    func open(_ sealed: [UInt8], with key: [UInt8]) -> [UInt8]?
}

extension Sealer {
    public func newShortKey() -> [UInt8] { newKey() }
}

/// Does not encrypt. For replays and simulations, which have no secrets.
public struct NoSealer: Sealer {
    public init() {}
    public func newKey() -> [UInt8] { [0] }
    public func seal(_ content: [UInt8], with key: [UInt8]) -> [UInt8] { content }
    public func open(_ sealed: [UInt8], with key: [UInt8]) -> [UInt8]? { sealed }
}
