import AppCore
import Cryptography
import Foundation
import JSONDocuments
import Primitives

/// A signed-in customer for whom a site has vouched, with a JSON Web Token (RFC 7519) signed by HS256.
package struct SignedIdentity: Sendable {
    static let schema = Schema.text(1...4_000)
    static let expired = Problem(
        401, "identity-expired", "The identity has expired", "The signed identity has expired. Sign a new one.")

    private static let longestLifetime: TimeInterval = 86_400
    /// The site's clock may be ahead by this much.
    private static let clockTolerance: TimeInterval = 60

    /// A hash of the deployment and the claim `sub`.
    package let subject: String
    package let name: String?
    package let email: String?
    package let externalID: String?
    package let expires: Date

    /// - Throws: a 401 ``Problem`` that names the reason.
    package init(_ token: String, for deployment: String, secrets: [String], now: Date) throws {
        let claims = try Self.verifiedClaims(of: token, secrets: secrets)
        guard let expires = try Self.time("exp", in: claims) else { throw Self.refusal("it lacks the claim exp") }
        guard now < expires else { throw Self.expired }
        guard expires <= now + Self.longestLifetime + Self.clockTolerance else {
            throw Self.refusal("exp must be at most 24 hours ahead, in seconds since 1970")
        }
        if let start = try Self.time("nbf", in: claims), start > now + Self.clockTolerance {
            throw Self.refusal("nbf is in the future")
        }
        if let audience = claims["aud"], audience.text != deployment,
            !claims.items(at: "aud").contains(.text(deployment))
        {
            throw Self.refusal("aud does not name the deployment '\(deployment)'")
        }
        guard let user = try Self.text("sub", in: claims, limit: 200) else {
            throw Self.refusal("it lacks the claim sub")
        }
        let address = try Self.text("email", in: claims, limit: 254)
        guard address?.isEmailAddress != false else { throw Self.refusal("email is not an email address") }
        let isAddressVerified = claims["email_verified"].map { $0 == .flag(true) || $0 == .text("true") } ?? true
        subject = Secrets.hex(Secrets.sha256(Array("\(deployment) \(user)".utf8)))
        name = try Self.text("name", in: claims, limit: 100)
        email = isAddressVerified ? address : nil
        externalID = try Self.text("external_id", in: claims, limit: 200)
        self.expires = expires
    }

    private static func verifiedClaims(of token: String, secrets: [String]) throws -> JSONValue {
        guard !secrets.isEmpty else { throw refusal("the deployment has signed identity turned off, or no secret") }
        let parts = token.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
        guard parts.count == 3, let header = object(in: parts[0]), let signature = Base64URL.decode(parts[2]) else {
            throw refusal("it is not a JSON Web Token")
        }
        guard header["alg"]?.text == "HS256" else { throw refusal("its algorithm must be HS256") }
        guard header["crit"] == nil else { throw refusal("it needs extensions that are not supported") }
        let signed = Array("\(parts[0]).\(parts[1])".utf8)
        guard secrets.contains(where: { Secrets.areEqual(Secrets.hmac(signed, key: Array($0.utf8)), signature) }) else {
            throw refusal("its signature matches no secret of the deployment")
        }
        guard let claims = object(in: parts[1]), claims.nulCharacters(at: "").isEmpty else {
            throw refusal("its claims cannot be read")
        }
        return claims
    }

    private static func object(in part: String) -> JSONValue? {
        guard let bytes = Base64URL.decode(part), let value = try? JSONParser.parse(bytes), value.members != nil else {
            return nil
        }
        return value
    }

    /// Accepts a whole number too, which many sites have as a user's id.
    private static func text(_ claim: String, in claims: JSONValue, limit: Int) throws -> String? {
        guard let value = claims[claim] else { return nil }
        guard let text = value.text ?? value.integer.map({ String($0) }), text.unicodeScalars.count <= limit else {
            throw refusal("\(claim) must be a text of at most \(limit) characters")
        }
        return text.trimmed == nil ? nil : text
    }

    private static func time(_ claim: String, in claims: JSONValue) throws -> Date? {
        guard let value = claims[claim] else { return nil }
        guard let seconds = Double(value.encodedText) else { throw refusal("\(claim) must be a number of seconds") }
        return Date(timeIntervalSince1970: seconds)
    }

    private static func refusal(_ reason: String) -> Problem {
        Problem(401, "invalid-identity", "The identity is not valid", "The signed identity is refused: \(reason).")
    }
}
