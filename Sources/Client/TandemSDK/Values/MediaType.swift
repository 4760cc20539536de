/// The medium of an interaction. Later releases may add values.
public struct MediaType: RawRepresentable, Codable, Hashable, Sendable {
    public static let voice = Self(rawValue: "voice")
    public static let callback = Self(rawValue: "callback")
    public static let chat = Self(rawValue: "chat")
    public static let message = Self(rawValue: "message")
    public static let email = Self(rawValue: "email")
    public static let social = Self(rawValue: "social")
    public static let workitem = Self(rawValue: "workitem")

    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }
}
