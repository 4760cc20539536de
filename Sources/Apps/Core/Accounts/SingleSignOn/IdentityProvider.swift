import AppCore
import Database
import Foundation
import JSONDocuments
import SAML

/// An OpenID Connect or SAML provider at which users sign in.
struct IdentityProvider: ConfigurationKind {
    enum SignOnProtocol: String, Choice {
        case openId, saml
    }

    /// The evidence on which a first sign-in is linked to an existing user.
    enum Linking: String, Choice {
        case verifiedEmail, username, never
    }

    struct ClaimMapping: APIModel, Equatable {
        static let rules: [String: FieldRule] = [
            "claim": FieldRule(
                .text(1...200), note: "A name, or a path such as realm_access.roles.", standard: "groups"),
            "value": FieldRule(.text(1...500), note: "The claim equals or lists this. * matches any value."),
            "roles": Rights.rolesRule(), "divisions": Rights.divisionsRule(),
        ]
        let value: String
        let claim: String
        let roles: [String]
        let divisions: [String]
    }

    static let lastingChanges: LastingChanges = .changeAndDeletion
    static let info = KindInfo(
        path: "identity-providers", title: "Identity providers", singular: "identity provider",
        description: "Single sign-on with your organization's accounts, by OpenID Connect or SAML.", read: .manageUsers,
        write: .manageUsers)
    static let rules: [String: FieldRule] = [
        "name": FieldRule(.text(1...100), note: "Appears on the sign-in page."),
        "protocol": FieldRule(standard: "openId"),
        "samlMetadata": FieldRule(
            .text(1...200_000), title: "Provider's metadata", note: "The XML, with up to 10 signing certificates.",
            widget: .multiline),
        "issuer": FieldRule(
            .text(1...500),
            note: "The provider's URL, without /.well-known/openid-configuration. For SAML, its entity ID."),
        "clientId": FieldRule(
            .text(1...500), title: "Client ID", note: "For SAML, Tandem's entity ID at the provider."),
        "clientSecret": FieldRule(
            .text(1...2_000), note: "Never shown again. Leave it out to keep the current one.", isSecret: true),
        "scope": FieldRule(.text(1...1_000), note: "Separated by spaces.", standard: "openid email profile"),
        "usernameClaim": FieldRule(.text(1...200), standard: "email"),
        "nameClaim": FieldRule(.text(1...200), standard: "name"),
        "agentClaim": FieldRule(.text(1...200), note: "Gives a new user its ID, and so the agent with that ID."),
        "linkBy": FieldRule(
            title: "Link existing users by",
            note: "Choose username only if people cannot change that claim at the provider.",
            standard: "verifiedEmail"),
        "trustsEmail": FieldRule(
            title: "Trust its email addresses",
            note: "Treats every address as verified. Only if people cannot change theirs at the provider.",
            standard: false),
        "checksSecondFactor": FieldRule(
            title: "The provider asks for a second factor",
            note: "Tandem then asks for none after this provider's sign-in.", standard: false),
        "passwords": FieldRule(note: "The users who may still sign in with a password.", standard: "all"),
        "sessionHours": FieldRule(.integer(1...720), note: "Users sign in again after this time.", standard: 12),
        "createUsers": FieldRule(note: "At the first sign-in, if a mapping gives the person a role.", standard: false),
        "useUserInfo": FieldRule(
            title: "Use UserInfo", note: "Requests the claims that the ID token lacks.", standard: true),
        "disabled": FieldRule(note: "Hides the provider and ends its sessions.", standard: false),
        "mappings": FieldRule(note: "Every matching row adds its roles and divisions.", standard: [], count: 0...200),
    ]
    private static let limit = 20

    let name: String
    let `protocol`: SignOnProtocol
    let samlMetadata: String?
    let issuer: String
    let clientId: String
    let clientSecret: String?
    let scope: String
    let usernameClaim: String
    let nameClaim: String
    let agentClaim: String?
    let linkBy: Linking
    let trustsEmail: Bool
    let checksSecondFactor: Bool
    let passwords: PasswordPolicy
    let sessionHours: Int
    let createUsers: Bool
    let useUserInfo: Bool
    let disabled: Bool
    let mappings: [ClaimMapping]

    var secretDestination: [String] { [issuer] }
    var newValues: [String] { self.protocol == .saml ? ["/protocol"] : [] }

    /// Returns why credentials must not be sent to a URL.
    static func problem(ofURL url: String, _ services: Services) -> String? {
        if let problem = services.outbound.policy.problem(ofURL: url) { return problem }
        return problem(ofScheme: url)
    }

    private static func problem(ofScheme url: String) -> String? {
        let isLocal = url.prefixMatch(of: #/http://(?:localhost|127\.0\.0\.1|\[::1\])(?:[:/]|$)/#) != nil
        return url.hasPrefix("https:") || isLocal ? nil : "must use https"
    }

    func problems(checkedWith services: Services) -> [FieldProblem] {
        var problems: [FieldProblem] = mappings.enumerated().flatMap {
            Rights.problems(ofDivisions: $1.divisions, at: "/mappings/\($0)/divisions")
        }
        guard self.protocol == .openId else { return problems + samlProblems() }
        if let problem = Self.problem(ofURL: issuer, services) {
            problems.append(FieldProblem("/issuer", problem))
        } else if issuer.contains("?") || issuer.contains("/.well-known/") {
            problems.append(FieldProblem("/issuer", "must not have a query or the path /.well-known/"))
        }
        if !scope.split(separator: " ").contains("openid") {
            problems.append(FieldProblem("/scope", "must include openid"))
        }
        return problems
    }

    /// Only browsers visit a SAML provider, so it may be on any network.
    private func samlProblems() -> [FieldProblem] {
        guard let samlMetadata else { return [FieldProblem("/samlMetadata", "is required for SAML")] }
        let metadata: ProviderMetadata
        do { metadata = try ProviderMetadata(samlMetadata) } catch {
            return [FieldProblem("/samlMetadata", error.description)]
        }
        var problems: [FieldProblem] = []
        if let problem = Self.problem(ofScheme: metadata.signOnURL) {
            problems.append(FieldProblem("/samlMetadata", "has a SingleSignOnService that \(problem)"))
        }
        if issuer != metadata.entityID {
            problems.append(
                FieldProblem("/issuer", "must be the metadata's entity ID, \(metadata.entityID.prefix(500))"))
        }
        if !trustsEmail, linkBy == .verifiedEmail {
            problems.append(
                FieldProblem("/trustsEmail", "must be on to link users by address, because SAML does not verify it"))
        }
        return problems
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        let users = Users(services: services, roles: ConfigurationStore<Role>(services))
        let held = (old?.mappings ?? []).flatMap(\.roles)
        for (index, mapping) in (new?.mappings ?? []).enumerated() {
            try await users.roles.requireKnown(
                mapping.roles, besides: held, at: "/mappings/\(index)/roles", in: transaction)
        }
        try await transaction.lock("users")
        guard try await ConfigurationStore<Self>(services).count(in: transaction) <= limit else {
            throw Problem.conflict("There can be at most \(limit) identity providers. Delete one first.")
        }
        if old?.checksSecondFactor == true, new?.checksSecondFactor != true {
            try await transaction.query(
                "UPDATE sessions SET second_factor = NULL WHERE provider = \(id) AND second_factor = 'provider'")
        }
        if let new, !new.disabled, new.passwords != .all {
            try await PasswordBans(transaction: transaction)
                .limitSessions(until: services.now + TimeInterval(new.sessionHours * 3_600))
        }
        let losesMapping = old?.mappings.contains { new?.mappings.contains($0) != true } ?? false
        guard losesMapping || new?.disabled == true || new?.issuer != old?.issuer else { return }
        let source = UserGrant.source(provider: id)
        let formerIssuer = old?.disabled == false ? old?.issuer : nil
        let mapped = new?.disabled == false ? new?.mappings.flatMap(\.roles) ?? [] : []
        try await users.keepingAdministrator(formerIssuer: formerIssuer, in: transaction) {
            try await users.limitGrants(from: source, to: mapped, in: transaction)
        }
        try await Sessions.delete(where: "provider = \(id)", services, in: transaction)
        // The next sign-in would restore the grant. The links stay, since they belong to the issuer.
        try await users.deleteGrants(from: source, in: transaction)
    }
}

/// The users who may sign in with a password, from the most to the fewest.
enum PasswordPolicy: String, Choice {
    case all, administrators, none

    init(strictestOf providers: [IdentityProvider]) {
        self = Self.allCases.last { policy in providers.contains { !$0.disabled && $0.passwords == policy } } ?? .all
    }
}
