import AppCore
import Database
import JSONDocuments

/// Reads documents, and changes their names, tags and places.
struct DocumentStore {
    /// A document whose row is locked.
    struct Locked {
        let document: WorkspaceDocument
        let workspace: String
    }

    /// With those in the trash.
    private static let documentLimit = 20_000

    let services: Services

    /// - Throws: a 404 ``Problem`` unless the user may see it.
    func document(_ id: String, for member: DocumentUser) async throws -> WorkspaceDocument {
        try await read(id, for: member, in: services.database).document
    }

    func read(_ id: String, for member: DocumentUser, in database: some SQLExecutor) async throws -> Locked {
        let rows = try await database.query("\(sql: WorkspaceDocument.visible(to: member)) AND item.id = \(id)")
        guard let row = rows.first else { throw Problem.notFound("document '\(id)'") }
        return try Locked(document: row.decode(), workspace: row.get("stored_in"))
    }

    func lock(_ id: String, for member: DocumentUser, in transaction: Transaction) async throws -> Locked {
        try await transaction.query("SELECT FROM workspace_documents WHERE id = \(id) FOR UPDATE")
        return try await read(id, for: member, in: transaction)
    }

    /// Runs a change for a user with this role in the document's workspace, and returns the result.
    func change(
        _ id: String, by member: DocumentUser, as role: WorkspaceRole,
        _ body: (Locked, Transaction) async throws -> Void
    ) async throws -> WorkspaceDocument {
        try await services.database.transaction { transaction in
            let locked = try await lock(id, for: member, in: transaction)
            try role.require(of: locked.document.workspaceRole, in: "workspace")
            try await body(locked, transaction)
            return try await read(id, for: member, in: transaction).document
        }
    }

    func describe(
        _ id: String, name: DocumentName?, tags: [String]?, by member: DocumentUser
    ) async throws -> WorkspaceDocument {
        try await change(id, by: member, as: .editor) { locked, transaction in
            try locked.document.requireOutsideTrash()
            let old = DocumentName(stored: locked.document.name)
            let name = name ?? old
            try name.requireSuffix(of: old)
            if name.key != old.key { try await requireFree(name, in: locked.workspace, transaction) }
            try await write(name, tags: tags ?? locked.document.tags, of: id, in: transaction)
        }
    }

    /// The document's own grants end, because the other workspace's owners have not given them.
    func move(_ id: String, to target: String, by member: DocumentUser) async throws -> WorkspaceDocument {
        let current = try await document(id, for: member)
        guard current.workspace != target else { return current }
        return try await change(id, by: member, as: .owner) { locked, transaction in
            try locked.document.requireOutsideTrash()
            let workspace = try await WorkspaceStore(services: services).lock(target, for: member, in: transaction)
            try WorkspaceRole.editor.require(of: workspace.role, in: "other workspace")
            try await requireFree(DocumentName(stored: locked.document.name), in: target, transaction)
            try await requirePlace(in: target, transaction)
            let size: Int = try await transaction.query(
                "SELECT sum(size) FROM workspace_files WHERE document = \(id)")[0].get("sum")
            try await Workspace.requireRoom(for: size, in: target, transaction)
            try await Revocable.share.note(
                after:
                    "DELETE FROM workspace_grants WHERE document = \(id) RETURNING \(sql: Revocable.shareKey) AS key",
                services.hub, in: transaction)
            try await transaction.query("UPDATE workspace_documents SET workspace = \(target) WHERE id = \(id)")
            try await audit(
                id, before: ["workspace": .text(locked.workspace)], after: ["workspace": .text(target)], by: member,
                in: transaction)
        }
    }

    func write(_ name: DocumentName, tags: [String], of id: String, in transaction: Transaction) async throws {
        try await transaction.query(
            """
            UPDATE workspace_documents SET name = \(name.text), name_key = \(name.key), tags = \(tags),
                search_key = \(name.searchKey(tags: tags)) WHERE id = \(id)
            """)
        try await DocumentIndex(services: services).schedule(id, in: transaction)
    }

    /// Locks the workspace, and returns the id of its document with this name.
    func holder(of name: DocumentName, in workspace: String, _ transaction: Transaction) async throws -> String? {
        try await WorkspaceStore.lock(workspace, in: transaction)
        return try await transaction.query(
            """
            SELECT id FROM workspace_documents
            WHERE workspace = \(workspace) AND name_key = \(name.key) AND trashed_at IS NULL
            """
        ).first?.get("id")
    }

    func requireFree(_ name: DocumentName, in workspace: String, _ transaction: Transaction) async throws {
        guard let other = try await holder(of: name, in: workspace, transaction) else { return }
        var problem = Problem(
            409, "name-taken", "The name is taken",
            "The workspace already has a document named \(name.text). Nothing changed.")
        problem.extensions = [.init("document", .text(other))]
        throw problem
    }

    func requirePlace(in workspace: String, _ transaction: Transaction) async throws {
        let count: Int = try await transaction.query(
            "SELECT count(*) FROM workspace_documents WHERE workspace = \(workspace)")[0].get("count")
        guard count < Self.documentLimit else {
            throw Problem.conflict("A workspace holds at most \(Self.documentLimit) documents. Empty its trash.")
        }
    }

    /// The entry must not name the document, because administrators read it.
    func audit(
        _ id: String, before: JSONValue? = nil, after: JSONValue? = nil, by member: DocumentUser,
        in transaction: Transaction
    ) async throws {
        try await AuditLog.record(
            kind: "workspace-documents", id: id, before: before, after: after, by: member.user, at: services.now,
            in: transaction)
    }
}
