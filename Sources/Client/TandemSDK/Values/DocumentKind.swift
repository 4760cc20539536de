/// A kind of configuration document, by its name in the API. Later releases may add values.
public struct DocumentKind: RawRepresentable, Codable, Hashable, Sendable {
    public static let queues = Self(rawValue: "queues")
    public static let agents = Self(rawValue: "agents")
    public static let skills = Self(rawValue: "skills")
    public static let groups = Self(rawValue: "groups")
    public static let wrapUpCodes = Self(rawValue: "wrap-up-codes")
    public static let schedules = Self(rawValue: "schedules")
    public static let serviceLines = Self(rawValue: "service-lines")
    public static let treatments = Self(rawValue: "treatments")
    public static let worktypes = Self(rawValue: "worktypes")
    public static let workbins = Self(rawValue: "workbins")
    public static let rulesSchemas = Self(rawValue: "rules-schemas")
    public static let decisionTables = Self(rawValue: "decision-tables")
    public static let eventTypes = Self(rawValue: "event-types")

    public let rawValue: String

    public init(rawValue: String) { self.rawValue = rawValue }
}
