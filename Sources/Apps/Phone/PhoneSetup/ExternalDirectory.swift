import AppCore

/// A feature that knows the users of other phone systems.
package protocol ExternalDirectoryFeature: Feature {
    static func directory(_ services: Services) -> any ExternalDirectory
}

/// The users of other phone systems that are shared, or in the given divisions.
package protocol ExternalDirectory: Sendable {
    /// Returns the users by an id that no user of the centre has.
    func entries(for divisions: [String]) async throws -> [String: AttendantEntry]
    /// Returns nil also while the database is down.
    func name(ofNumber number: String, for divisions: [String]) async -> String?
}
