/// The state of work that is assigned to an agent. Later releases may add values.
public struct AssignmentState: RawRepresentable, Codable, Hashable, Sendable {
    public static let alerting = Self(rawValue: "alerting")
    public static let connected = Self(rawValue: "connected")
    public static let held = Self(rawValue: "held")
    public static let parked = Self(rawValue: "parked")
    public static let wrapUp = Self(rawValue: "wrapUp")

    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }
}
