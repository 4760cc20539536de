public import Foundation

/// The caller, as the cluster reads its token.
public struct TokenIdentity: Decodable, Sendable {
    public let subject: String
    public let roles: [String]
    public let divisions: [String]
    public let expiresAt: Date
}
