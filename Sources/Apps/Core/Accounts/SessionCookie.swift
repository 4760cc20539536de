import AppCore
import Foundation

/// The signed content of a session cookie.
struct SessionCookie: Codable, Sendable {
    /// Browsers drop a cookie above 4,096 bytes, which hold 3,000 of JSON. Field names and fixed values take up to 450.
    private static let textLimit = 2_550

    let session: String
    let username: String
    var roles: [String]
    var principal: Principal
    /// The identity provider that signed the user in.
    let provider: String?
    /// When the database last confirmed it.
    let checkedAt: Date
    /// The user's version at that time. Nil in the cookies of earlier releases.
    let userVersion: Int?
    /// The roles from which the rights came, if `roles` has been narrowed.
    var sourceRoles: [String]?
    var rightsWarning: String?
    /// True if rights were left out for size. The roles from which the others came are then unknown.
    var isAbridged: Bool?

    /// Returns the value to sign. If the rights do not fit, it has the desktop's permissions and the first divisions.
    ///
    /// Only an instance without a copy of the users takes rights from a cookie, and it serves only the desktop.
    func fitted(_ permissions: [Permission]) -> SessionCookie {
        func size(_ texts: [String]) -> Int { texts.reduce(0) { $0 + $1.utf8.count + 3 } }
        var fitted = self
        fitted.rightsWarning = nil
        // Names count twice, for their escapes.
        var room = Self.textLimit - 2 * size([username, principal.name]) - size([principal.id, provider ?? ""])
        let lists: [[String]] = [roles, sourceRoles ?? [], principal.permissions, principal.divisions]
        guard lists.map(size).reduce(0, +) > room else { return fitted }
        let kept: [String] = permissions.filter { $0.isEmbeddable && principal.has($0) }.map(\.id)
        room -= size(kept)
        let divisions = principal.divisions.prefix {
            room -= size([$0])
            return room >= 0
        }
        fitted.roles = []
        fitted.sourceRoles = nil
        fitted.isAbridged = true
        fitted.principal = Principal(
            id: principal.id, name: principal.name, clusterRoles: principal.clusterRoles, divisions: Array(divisions),
            permissions: kept)
        return fitted
    }
}
