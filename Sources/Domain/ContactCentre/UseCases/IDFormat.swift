internal import Primitives

/// The format of a generated id: a prefix for its kind, then 128 bits in base32.
public struct IDFormat: Sendable {
    private static let alphabet = GeneratedKey.alphabet.withUTF8Buffer { Array($0) }
    private static let digits = 26

    public static let conversation = IDFormat(prefix: "c-")
    public static let workItem = IDFormat(prefix: "w-")
    public static let customer = IDFormat(prefix: "p-")
    public static let thread = IDFormat(prefix: "t-")
    static let reason = IDFormat(prefix: "r-")

    private let prefix: String

    public init(prefix: String) { self.prefix = prefix }

    /// Returns the same id for the same source, on every node and in every release.
    public func derived(from source: String) -> String {
        name(StableHash.of("high \(source)"), StableHash.of("low \(source)"))
    }

    /// Returns a new id.
    public func random(using next: () -> UInt64) -> String { name(next(), next()) }

    private func name(_ high: UInt64, _ low: UInt64) -> String {
        var rest = (UInt128(high) << 64) | UInt128(low)
        var text: [UInt8] = []
        text.reserveCapacity(prefix.utf8.count + Self.digits)
        text += prefix.utf8
        for _ in 0..<Self.digits {
            text.append(Self.alphabet[Int(truncatingIfNeeded: rest & 31)])
            rest >>= 5
        }
        return String(decoding: text, as: UTF8.self)
    }

    /// Returns whether the text has this format.
    public func fits(_ text: String) -> Bool {
        text.hasPrefix(prefix) && text.utf8.count == prefix.utf8.count + Self.digits
            && text.utf8.dropFirst(prefix.utf8.count).allSatisfy(Self.alphabet.contains)
    }
}
