import AppCore
import Foundation
import JSONDocuments
import SAML

/// A provider's statements about a person.
struct IdentityClaims {
    /// The tolerated difference between the provider's clock and ours, in seconds.
    private static let leeway: Double = 120
    /// The claims that prove the address in `email`. Entra ID sends only the second, "email domain owner verified".
    private static let verifications = ["email_verified", "xms_edov"]

    let subject: String
    private var values: JSONValue

    /// Checks the payload of an ID token whose signature is valid (OpenID Connect Core, section 3.1.3.7).
    init(idToken payload: JSONValue, issuer: String, clientID: String, nonce: String, now: Date) throws {
        func require(_ isMet: Bool, _ fault: String) throws {
            guard isMet else { throw SignOnFailure(.invalidToken, "The ID token \(fault).") }
        }
        let time = now.timeIntervalSince1970
        let audiences: [JSONValue] = payload["aud"]?.list ?? [payload["aud"] ?? .null]
        let party: JSONValue? = payload["azp"] ?? (audiences.count == 1 ? audiences[0] : nil)
        let start: Double = max(payload["iat"]?.number ?? .infinity, payload["nbf"]?.number ?? 0)
        let end: Double = payload["exp"]?.number ?? 0
        subject = payload["sub"]?.text ?? ""
        values = payload
        try require(payload["iss"]?.text == issuer, "has another issuer than \(issuer)")
        try require(audiences.contains(.text(clientID)) && party?.text == clientID, "is for another client")
        try require(payload["nonce"]?.text == nonce, "has the wrong nonce")
        try require(time < end + Self.leeway, "has expired; check the clocks")
        try require(start < time + Self.leeway, "has no iat or is not valid yet; check the clocks")
        try require((1...255).contains(subject.utf8.count) && !subject.utf8.contains(0), "has no valid subject")
    }

    init(_ assertion: Assertion) {
        subject = assertion.subject
        values = .object(assertion.claims.map { .init($0.key, .list($0.value.map(JSONValue.text))) })
        if assertion.omitsGroups { values = values.setting("_claim_names", to: .fields(["groups": "link"])) }
    }

    /// Reads a claim by its name, which may contain dots, or else by a path.
    subscript(name: String) -> JSONValue? {
        values[name] ?? name.split(separator: ".").reduce(Optional(values)) { $0?[String($1)] }
    }

    /// Returns nil for a claim that is absent or blank. Of a list, as every SAML attribute is, the first value counts.
    func text(_ name: String) -> String? {
        self[name].flatMap { Self.text($0.list?.first ?? $0) }.map(\.cleaned).flatMap {
            $0.isEmpty || $0.utf8.contains(0) ? nil : $0
        }
    }

    func verifiedEmail(by provider: IdentityProvider) -> String? {
        // A SAML attribute of that name has no defined meaning.
        let isVerified = provider.protocol == .openId && ["true", "1"].contains(verification)
        return isVerified || provider.trustsEmail ? text("email") : nil
    }

    private var verification: String? { Self.verifications.lazy.compactMap(text).first }

    func lacksClaims(for provider: IdentityProvider) -> Bool {
        let wanted: [String?] = [provider.usernameClaim, provider.nameClaim, provider.agentClaim]
        return verification == nil
            || (wanted.compactMap { $0 } + provider.mappings.map(\.claim)).contains { self[$0] == nil }
    }

    /// Adds the claims that the ID token lacks.
    mutating func add(userInfo: JSONValue) throws {
        guard userInfo["sub"]?.text == subject else {
            throw SignOnFailure(.invalidToken, "The UserInfo response is about another subject than the ID token.")
        }
        // An address and its verification must come from the same source.
        func unverified(_ claims: JSONValue) -> JSONValue {
            Self.verifications.reduce(claims) { $0.setting($1, to: nil) }
        }
        if values["email"] == nil { values = unverified(values) }
        let isSameAddress = values["email"] == nil || values["email"] == userInfo["email"]
        let added = isSameAddress ? userInfo : unverified(userInfo)
        values = .object((values.members ?? []).filter { $0.value != .null } + (added.members ?? []))
    }

    func rights(by mappings: [IdentityProvider.ClaimMapping]) throws -> Rights {
        let matching = try mappings.filter { mapping in
            guard let claim = self[mapping.claim] else {
                guard values["_claim_names"]?[mapping.claim] != nil else { return false }
                throw SignOnFailure(
                    .tooManyGroups, "The provider sent a reference in place of the claim \(mapping.claim).")
            }
            return (claim.list ?? [claim]).contains { mapping.value == "*" || Self.text($0) == mapping.value }
        }
        return Rights(roles: matching.flatMap(\.roles), divisions: matching.flatMap(\.divisions))
    }

    private static func text(_ value: JSONValue) -> String? {
        switch value {
        case .flag, .integer: value.encodedText
        default: value.text
        }
    }
}
