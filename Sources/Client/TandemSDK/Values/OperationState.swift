/// The state of a cluster operation or an erasure. Later releases may add values.
public struct OperationState: RawRepresentable, Codable, Hashable, Sendable {
    public static let running = Self(rawValue: "running")
    public static let cancelled = Self(rawValue: "cancelled")
    public static let erasing = Self(rawValue: "erasing")
    public static let purging = Self(rawValue: "purging")
    public static let awaitingApplications = Self(rawValue: "awaitingApplications")
    public static let awaitingBackup = Self(rawValue: "awaitingBackup")
    public static let done = Self(rawValue: "done")

    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }
}
