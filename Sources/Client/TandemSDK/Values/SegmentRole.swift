/// What an agent does in a conversation. Later releases may add values.
public struct SegmentRole: RawRepresentable, Codable, Hashable, Sendable {
    public static let owner = Self(rawValue: "owner")
    public static let consult = Self(rawValue: "consult")
    public static let conference = Self(rawValue: "conference")
    public static let monitor = Self(rawValue: "monitor")
    public static let coach = Self(rawValue: "coach")

    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }
}
