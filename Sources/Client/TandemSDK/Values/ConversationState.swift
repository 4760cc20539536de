/// Where a conversation is in its life. Later releases may add values.
public struct ConversationState: RawRepresentable, Codable, Hashable, Sendable {
    public static let new = Self(rawValue: "new")
    public static let selfService = Self(rawValue: "selfService")
    public static let scheduled = Self(rawValue: "scheduled")
    public static let waiting = Self(rawValue: "waiting")
    public static let alerting = Self(rawValue: "alerting")
    public static let dialing = Self(rawValue: "dialing")
    public static let connected = Self(rawValue: "connected")
    public static let held = Self(rawValue: "held")
    public static let parked = Self(rawValue: "parked")
    public static let snoozed = Self(rawValue: "snoozed")
    public static let ended = Self(rawValue: "ended")

    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }
}
