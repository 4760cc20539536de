import AppCore
import Database
import JSONDocuments

/// A program that calls the API under its own name.
struct OAuthClient: StandbyKind {
    static let lastingChanges: LastingChanges = .changeAndDeletion
    static let info = KindInfo(
        path: "oauth-clients", title: "API clients", singular: "API client",
        description: "Programs that call the API with OAuth client credentials, or provision users by SCIM.",
        read: .manageUsers, write: .manageUsers)
    static let lossOnDeletion: String? = "Its secrets stay revoked. Create a new one."
    static let rules: [String: FieldRule] = [
        "name": FieldRule(.text(1...100)), "roles": Rights.rolesRule(), "divisions": Rights.divisionsRule(),
        "provisioning": FieldRule(
            title: "SCIM provisioning", note: "May create and remove users and groups. Needs no role.",
            standard: false),
        "tokenMinutes": FieldRule(.integer(1...1_440), note: "The lifetime of an access token.", standard: 60),
        "disabled": FieldRule(note: "Suspends the client's secrets and tokens.", standard: false),
    ]

    let name: String
    let roles: [String]
    let divisions: [String]
    let provisioning: Bool
    let tokenMinutes: Int
    let disabled: Bool

    /// The name in tokens and audit entries. The colon keeps it apart from every user and agent.
    static func subject(_ id: String) -> String { "client:\(id)" }

    func problems() -> [FieldProblem] {
        let missing = FieldProblem("/roles", "must have a role, unless the client is for provisioning")
        return Rights.problems(ofDivisions: divisions) + (roles.isEmpty && !provisioning ? [missing] : [])
    }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        if let new {
            return try await ConfigurationStore<Role>(services).requireKnown(
                new.roles, besides: old?.roles, in: transaction)
        }
        try await ClientSecrets.deleteAll(of: id, services, in: transaction)
    }
}
