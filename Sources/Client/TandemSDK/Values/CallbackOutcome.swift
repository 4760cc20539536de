/// The result of an attempt to call back. Later releases may add values.
public struct CallbackOutcome: RawRepresentable, Codable, Hashable, Sendable {
    public static let connected = Self(rawValue: "connected")
    public static let busy = Self(rawValue: "busy")
    public static let noAnswer = Self(rawValue: "noAnswer")
    public static let wrongNumber = Self(rawValue: "wrongNumber")
    public static let machine = Self(rawValue: "machine")
    public static let failed = Self(rawValue: "failed")

    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }
}
