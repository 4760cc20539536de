/// The state of one agent's part in a conversation. Later releases may add values.
public struct SegmentState: RawRepresentable, Codable, Hashable, Sendable {
    public static let alerting = Self(rawValue: "alerting")
    public static let connected = Self(rawValue: "connected")
    public static let wrapUp = Self(rawValue: "wrapUp")
    public static let completed = Self(rawValue: "completed")
    public static let declined = Self(rawValue: "declined")
    public static let unanswered = Self(rawValue: "unanswered")
    public static let withdrawn = Self(rawValue: "withdrawn")

    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }
}
