/// Whether a service line takes customers. Later releases may add values.
public struct ReceptionState: RawRepresentable, Codable, Hashable, Sendable {
    public static let open = Self(rawValue: "open")
    public static let closed = Self(rawValue: "closed")
    public static let specialDay = Self(rawValue: "specialDay")
    public static let emergency = Self(rawValue: "emergency")

    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }
}
