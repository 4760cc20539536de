import AppCore
import Foundation

/// The signed content of a widget's token. Only an outage makes use of its deployment, origin and conversations.
struct VisitorToken: Codable, Sendable {
    static let purpose = "widget"
    /// Longer than a session's 72 hours, which an open conversation extends while the visitor is away.
    private static let lifetime: TimeInterval = 30 * 86_400

    let session: String
    let expires: Date
    let deployment: String?
    /// A site that the deployment allowed.
    let origin: String?
    /// The newest conversations of the session, oldest first.
    let conversations: [String]?
    /// The expiry of the signed identity for which it was issued. Renewing the token does not extend it.
    let verifiedUntil: Date?

    init(
        session: String, deployment: String, origin: String?, conversations: [String], verifiedUntil: Date? = nil,
        now: Date
    ) {
        self.verifiedUntil = verifiedUntil
        self.session = session
        self.deployment = deployment
        self.origin = origin.map { String($0.prefix(SiteOrigins.lengthLimit)) }
        self.conversations = conversations.suffix(VisitorThread.conversationLimit)
        expires = now + Self.lifetime
    }

    /// PostgreSQL was available at this time.
    var issuedAt: Date { expires - Self.lifetime }

    func text(_ services: Services) throws -> String { try services.signer.sign(self, for: Self.purpose) }
}
