/// How routing sees an agent. Later releases may add values.
public struct RoutingStatus: RawRepresentable, Codable, Hashable, Sendable {
    public static let offQueue = Self(rawValue: "offQueue")
    public static let idle = Self(rawValue: "idle")
    public static let interacting = Self(rawValue: "interacting")
    public static let communicating = Self(rawValue: "communicating")
    public static let notResponding = Self(rawValue: "notResponding")

    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }
}
