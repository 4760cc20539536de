import AppCore
import Database
import JSONDocuments

/// The roles and divisions of the members of a SCIM group.
struct GroupMapping: ConfigurationKind {
    static let lastingChanges: LastingChanges = .changeAndDeletion
    static let info = KindInfo(
        path: "group-mappings", title: "Group mappings", singular: "group mapping",
        description: "Give roles and divisions to the groups that your directory provisions by SCIM.",
        read: .manageUsers,
        write: .manageUsers)
    static let rules: [String: FieldRule] = [
        "name": FieldRule(.text(1...500), title: "Group name", note: "As in the directory, in any case."),
        "externalId": FieldRule(
            .text(1...500), title: "External ID",
            note: "If set, it identifies the group in place of the name, also after a rename."),
        "roles": Rights.rolesRule(), "divisions": Rights.divisionsRule(),
    ]
    private static let limit = 500

    let name: String
    let externalId: String?
    let roles: [String]
    let divisions: [String]

    func problems() -> [FieldProblem] { Rights.problems(ofDivisions: divisions) }

    static func didChange(
        _ id: String, from old: Self?, to new: Self?, _ services: Services, in transaction: Transaction
    ) async throws {
        let store = SCIMStore(users: Users(services: services, roles: .init(services)), mappings: .init(services))
        try await store.users.roles.requireKnown(new?.roles ?? [], besides: old?.roles, in: transaction)
        try await transaction.lock("users")
        guard try await store.mappings.count(in: transaction) <= limit else {
            throw Problem.conflict("There can be at most \(limit) group mappings. Delete one first.")
        }
        try await store.users.keepingAdministrator(in: transaction) {
            try await store.updateGrants(of: nil, by: .accounts, in: transaction)
        }
        try await services.hub.publish(Signal("changed", on: StaffMember.topic), onCommitOf: transaction)
    }
}
