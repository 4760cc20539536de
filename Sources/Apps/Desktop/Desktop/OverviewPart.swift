import AppCore
import JSONDocuments

/// A value that a feature adds to a conversation's overview, because the desktop needs it for all of an agent's work.
package struct OverviewPart: Sendable {
    let name: String
    /// Gets a conversation whose transcript the user may read. Nil or an error leaves the part out.
    let read: @Sendable (_ conversation: String, _ user: Principal) async throws -> JSONValue?

    package init(_ name: String, read: @escaping @Sendable (String, Principal) async throws -> JSONValue?) {
        self.name = name
        self.read = read
    }
}

package protocol OverviewSource: Sendable {
    /// Called once, when the routes are installed.
    static func overviewPart(_ services: Services) -> OverviewPart
}
