/// Seals what is kept for years, so that it can be read as long as its key exists, and never again.
public protocol Sealer: Sendable {
    /// A new key, which nobody can foretell.
    func newKey() -> [UInt8]
    /// A new key of the smallest secure size, for keys that stay in memory by the million.
    func newShortKey() -> [UInt8]
    func seal(_ content: [UInt8], with key: [UInt8]) -> [UInt8]
    /// Nil for what was not sealed with this key, or has changed since.
    func open(_ sealed: [UInt8], with key: [UInt8]) -> [UInt8]?
}

extension Sealer {
    public func newShortKey() -> [UInt8] { newKey() }
}

/// Leaves everything as it is: for replays and simulations, in which nobody has secrets.
public struct NoSealer: Sealer {
    public init() {}
    public func newKey() -> [UInt8] { [0] }
    public func seal(_ content: [UInt8], with key: [UInt8]) -> [UInt8] { content }
    public func open(_ sealed: [UInt8], with key: [UInt8]) -> [UInt8]? { sealed }
}
