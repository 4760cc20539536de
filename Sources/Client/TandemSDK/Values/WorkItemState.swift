/// Where a work item is in routing. Later releases may add values.
public struct WorkItemState: RawRepresentable, Codable, Hashable, Sendable {
    /// In a workbin. It is not called `none`, which would read as nil on an optional value.
    public static let unrouted = Self(rawValue: "none")
    public static let queued = Self(rawValue: "queued")
    public static let alerting = Self(rawValue: "alerting")
    public static let connected = Self(rawValue: "connected")
    public static let held = Self(rawValue: "held")
    public static let parked = Self(rawValue: "parked")
    public static let disconnected = Self(rawValue: "disconnected")

    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }
}
