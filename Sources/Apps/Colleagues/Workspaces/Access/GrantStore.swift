import Accounts
import Alerts
import AppCore
import Database
import JSONDocuments

/// Reads and changes who may use a workspace or a document. Every change is audited, without the document's name.
struct GrantStore {
    enum Target {
        case workspace(String)
        case document(String)
    }

    private struct Scope {
        let workspace: String
        let document: String?
        let role: WorkspaceRole?
        let isPersonal: Bool

        var grants: SQL { "workspace = \(workspace) AND coalesce(document, '') = \(document ?? "")" }
        var page: String { document.map { "/documents/file/\($0)" } ?? "/documents/in/\(workspace)" }
    }

    private static let grantLimit = 500

    let services: Services

    /// A user who has only a document sees no grants.
    func grants(on target: Target, for member: DocumentUser) async throws -> [WorkspaceGrant] {
        try await services.database.transaction { transaction in
            let scope = try await scope(of: target, for: member, in: transaction)
            guard scope.role != nil else { throw Problem.forbidden("Only the workspace's members see who has access.") }
            return try await transaction.query(
                """
                SELECT kind, subject, role, CASE kind WHEN 'division' THEN subject ELSE users.name END AS name
                FROM workspace_grants LEFT JOIN (\(sql: StaffMember.names)) users ON kind = 'user' AND id = subject
                WHERE \(sql: scope.grants) ORDER BY kind, name, subject
                """
            ).decodeReadable(key: "subject", services)
        }
    }

    /// Adds, changes or, without a role, removes a grant. Members can remove their own.
    /// - Parameter isOffered: whether the user may add this subject.
    func set(
        _ role: WorkspaceRole?, for kind: WorkspaceGrant.Kind, _ subject: String, on target: Target,
        by member: DocumentUser, isOffered: Bool = false
    ) async throws {
        try await services.database.transaction { transaction in
            let scope = try await scope(of: target, for: member, in: transaction)
            let isOwn = kind == .user && subject == member.user.id
            if role != nil || !isOwn { try WorkspaceRole.owner.require(of: scope.role, in: "workspace") }
            guard !scope.isPersonal else {
                throw Problem.conflict("A personal workspace has no members. Share its documents one by one.")
            }
            guard scope.document == nil || role != .owner else {
                throw Problem.invalid("/role", "must be viewer or editor for a document")
            }
            let removed = try await transaction.query(
                """
                DELETE FROM workspace_grants WHERE \(sql: scope.grants) AND kind = \(kind) AND subject = \(subject)
                RETURNING role, \(sql: Revocable.shareKey) AS key
                """)
            let old = try removed.first?.decode("role", as: WorkspaceRole.self)
            if let role {
                guard old != nil || isOffered else { throw Problem.notFound("such \(kind.rawValue) to share with") }
                try await insert(role, for: kind, subject, into: scope, in: transaction)
            }
            guard old != role else { return }
            try await Revocable.share.note(removed.map { try $0.get("key") }, services.hub, in: transaction)
            if old == .owner, kind == .user { try await requireOwner(of: scope, in: transaction) }
            let entry = { (role: WorkspaceRole) -> JSONValue in
                [kind.rawValue: .text(subject), "role": .text(role.rawValue)]
            }
            try await AuditLog.record(
                kind: scope.document == nil ? "workspace-members" : "document-shares",
                id: scope.document ?? scope.workspace, before: old.map(entry), after: role.map(entry), by: member.user,
                at: services.now, in: transaction)
            if old == nil, kind == .user, !isOwn {
                let thing = scope.document == nil ? "workspace" : "document"
                try await AlertInbox(services).notify(
                    subject, about: "workspaces/shared/\(scope.document ?? scope.workspace)",
                    "\(member.user.name) shared a \(thing) with you", "You find it under Team, Documents.",
                    link: scope.page, in: transaction)
            }
        }
    }

    private func scope(of target: Target, for member: DocumentUser, in transaction: Transaction) async throws -> Scope {
        switch target {
        case .workspace(let id):
            let workspace = try await WorkspaceStore(services: services).lock(id, for: member, in: transaction)
            return Scope(workspace: id, document: nil, role: workspace.role, isPersonal: workspace.isPersonal)
        case .document(let id):
            let locked = try await DocumentStore(services: services).lock(id, for: member, in: transaction)
            return Scope(
                workspace: locked.workspace, document: id, role: locked.document.workspaceRole, isPersonal: false)
        }
    }

    private func insert(
        _ role: WorkspaceRole, for kind: WorkspaceGrant.Kind, _ subject: String, into scope: Scope,
        in transaction: Transaction
    ) async throws {
        let added = try await transaction.query(
            """
            INSERT INTO workspace_grants SELECT \(scope.workspace), \(scope.document), \(kind), \(subject), \(role)
            WHERE (SELECT count(*) FROM workspace_grants WHERE \(sql: scope.grants)) < \(Self.grantLimit) RETURNING role
            """)
        guard !added.isEmpty else {
            throw Problem.conflict("At most \(Self.grantLimit) users and groups can have access. Use a group.")
        }
    }

    /// A group can become empty unnoticed, so it does not count.
    private func requireOwner(of scope: Scope, in transaction: Transaction) async throws {
        let owners = try await transaction.query(
            "SELECT FROM workspace_grants WHERE \(sql: scope.grants) AND kind = 'user' AND role = 'owner' LIMIT 1")
        guard !owners.isEmpty else {
            throw Problem(
                409, "last-owner", "The workspace needs an owner",
                "This is the workspace's last owner. Make another user an owner first.")
        }
    }
}
