/// The availability that an agent has chosen. Later releases may add values.
public struct Presence: RawRepresentable, Codable, Hashable, Sendable {
    public static let available = Self(rawValue: "available")
    public static let busy = Self(rawValue: "busy")
    public static let away = Self(rawValue: "away")
    public static let `break` = Self(rawValue: "break")
    public static let meal = Self(rawValue: "meal")
    public static let meeting = Self(rawValue: "meeting")
    public static let training = Self(rawValue: "training")
    public static let offline = Self(rawValue: "offline")

    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }
}
