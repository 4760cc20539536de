public import Cryptography
public import Primitives

extension NodeConfiguration {
    /// The keys and issuers whose bearer tokens are accepted.
    public struct Tokens: Sendable, Equatable {
        /// The file with the public keys of the cluster and its applications.
        public var jwks: String?
        /// PEM file of a private key: the node then prints development tokens at its start. `nil` in production.
        public var developmentKey: String?
        /// The tolerance for an issuer's clock.
        public var leeway: TimeSpan
        public var providers: [IdentityProvider]
    }

    public struct IdentityProvider: Sendable, Equatable {
        /// Its path in the configuration, such as `tokens.providers[0]`.
        public var setting: String
        public var issuer: TokenIssuer
        public var keys: KeyLocation
        /// PEM file of the authority of the provider's HTTPS certificate; nil for the system's authorities.
        public var authority: String?
        public var refreshSeconds: Int
    }

    public enum KeyLocation: Sendable, Equatable {
        case file(String)
        case url(KeySetURL)
        /// An OpenID Connect discovery document, whose `jwks_uri` names the key set.
        case discovery(KeySetURL)
    }

    private static let maximumProviders = 16
    private static let providerKeys: [String] = [
        "issuer", "audience", "authority", "refreshSeconds", "claims", "roles", "divisions", "subjectPrefix",
    ]

    /// With a provider's keys directly in it, the section describes that provider, and `jwks` is the provider's key
    /// set.
    static func tokens(_ root: ConfigurationSection) -> Tokens? {
        let known: [String] = ["jwks", "developmentKey", "leewaySeconds", "providers"] + providerKeys
        guard let section = root.section("tokens", known: known, "whose bearer tokens are accepted") else { return nil }
        let isProvider = providerKeys.contains { section.field($0) != nil }
        let entries: [ConfigurationSection] = (isProvider ? [section] : []) + providerSections(section)
        var providers: [IdentityProvider] = []
        for entry in entries {
            guard let provider = provider(entry) else { continue }
            if let earlier = providers.first(where: { $0.issuer.name == provider.issuer.name }) {
                entry.problem("issuer", "is also the issuer of \(earlier.setting); list each issuer once")
            }
            providers.append(provider)
        }
        let hasOwnKeys = entries.isEmpty || (!isProvider && section.field("jwks") != nil)
        let jwks = hasOwnKeys ? section.text("jwks", "the file with the public keys of tokens") : nil
        if jwks?.contains("://") == true {
            section.problem("jwks", "is a URL; an identity provider's keys also need issuer and audience")
        }
        let leeway = section.optionalNumber("leewaySeconds", in: 0...300) ?? 60
        return Tokens(
            jwks: jwks, developmentKey: section.optionalText("developmentKey"), leeway: .seconds(Int64(leeway)),
            providers: providers)
    }

    private static func providerSections(_ tokens: ConfigurationSection) -> [ConfigurationSection] {
        guard tokens.field("providers") != nil,
            let sections = tokens.sections("providers", known: providerKeys + ["jwks"], "the identity providers")
        else { return [] }
        if sections.count > maximumProviders {
            tokens.problem("providers", "has \(sections.count) entries; expected at most \(maximumProviders)")
        }
        return sections.prefix(maximumProviders).compactMap(\.self)
    }

    private static func provider(_ section: ConfigurationSection) -> IdentityProvider? {
        let name = section.text("issuer", "the exact iss of the provider's tokens")
        _ = section.required("audience", "the aud of the tokens that are meant for Tandem")
        let audiences = section.optionalTexts("audience")
        let mapping = claimMapping(section)
        let refreshSeconds = section.optionalNumber("refreshSeconds", in: 1...86_400) ?? 300
        guard let name, let keys = keyLocation(section, issuer: name), let audiences else { return nil }
        let prefix = section.optionalText("subjectPrefix") ?? ""
        return IdentityProvider(
            setting: section.path,
            issuer: TokenIssuer(name: name, audiences: audiences, mapping: mapping, subjectPrefix: prefix), keys: keys,
            authority: section.optionalText("authority"), refreshSeconds: refreshSeconds)
    }

    private static func claimMapping(_ section: ConfigurationSection) -> ClaimMapping {
        var mapping = ClaimMapping()
        if let claims = section.optionalSection("claims", known: ["subject", "roles", "divisions"]) {
            mapping.subjectClaim = claims.optionalText("subject") ?? mapping.subjectClaim
            mapping.roleClaims = claims.optionalTexts("roles") ?? mapping.roleClaims
            mapping.divisionClaims = claims.optionalTexts("divisions") ?? mapping.divisionClaims
        }
        mapping.roles = section.optionalTextsByName("roles")
        mapping.divisions = section.optionalTextsByName("divisions")
        for (name, claims) in [("roles", mapping.roleClaims), ("divisions", mapping.divisionClaims)] {
            guard section.field(name) == nil, let claim = claims.first(where: isCompanyWide) else { continue }
            section.problem(
                name,
                "is missing; list the values of \(claim) that grant each, because that claim is not Tandem's alone")
        }
        return mapping
    }

    /// Whether others name the claim's values, so that a group such as `admin` need not mean Tandem's role.
    private static func isCompanyWide(_ claim: String) -> Bool {
        ["group", "groups", "memberof", "realm_access.roles"].contains { claim.lowercased().hasSuffix($0) }
    }

    private static func keyLocation(_ section: ConfigurationSection, issuer: String) -> KeyLocation? {
        let expected = "expected an https URL, or http on a loopback address"
        guard let jwks = section.optionalText("jwks") else {
            let base = issuer.hasSuffix("/") ? String(issuer.dropLast()) : issuer
            if let url = KeySetURL(base + "/.well-known/openid-configuration") { return .discovery(url) }
            section.problem("issuer", "cannot be used to discover the keys; \(expected). Or set jwks")
            return nil
        }
        guard jwks.contains("://") else { return .file(jwks) }
        if let url = KeySetURL(jwks) { return .url(url) }
        section.problem("jwks", "is “\(jwks.prefix(80))”; \(expected)")
        return nil
    }
}
