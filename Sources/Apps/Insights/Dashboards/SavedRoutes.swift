import AppCore
import Database
import Hummingbird
import JSONDocuments
import Reporting

/// Lists, reads, saves and deletes one kind of document. Only its owner sees a private one. Administrators may also change a
/// shared one, so that it can be maintained after its owner has left.
struct SavedRoutes<Document: SavedDocument>: Sendable {
    private struct Entry: APIModel {
        static var schemaName: String { "\(Document.schemaName)Entry" }

        let id: String
        let ownerName: String
        let canEdit: Bool
        let version: Int
        let document: Document

        var tag: String { "\"\(version)\"" }

        init(_ row: Row, for user: Principal) throws {
            id = try row.get("id")
            ownerName = try row.get("owner_name")
            version = try row.get("version")
            canEdit = try row.get("owner", as: String.self) == user.id || user.clusterRoles.contains(.admin)
            document = try row.json("document")
        }
    }

    private let documentsPerUser = 100

    var routes: [Route] {
        let (path, name, access) = ("/\(Document.kind)/{id}", Document.singular, Access.permission(Document.rights.use))
        return [
            Route(
                .get, "/\(Document.kind)", "List your own and shared \(name)s", access: access, query: Route.paging,
                handler: list),
            Route(.get, path, "Read a \(name)", access: access, handler: read),
            Route(.put, path, "Create or replace a \(name)", access: access, statuses: [200, 201], handler: save),
            Route(.delete, path, "Delete a \(name)", access: access, handler: delete),
        ]
    }

    private func visible(to user: Principal) -> SQL {
        """
        SELECT * FROM saved_reports WHERE kind = \(Document.kind) AND (owner = \(user.id) OR (\(user.has(Document.rights.readShared))
            AND shared_with <> '{}' AND (\(user.seesAllDivisions) OR shared_with && \(user.divisions + ["*"]))))
        """
    }

    private func find(_ id: String, for user: Principal, in database: some SQLExecutor) async throws -> Entry? {
        try await database.query("\(sql: visible(to: user)) AND id = \(id)").first.map { try Entry($0, for: user) }
    }

    @Sendable private func list(_ call: Call, _ user: Principal) async throws -> ItemList<Entry> {
        let rows = try await call.services.database.query(
            "\(sql: visible(to: user)) AND id > \(call.query["cursor"] ?? "") ORDER BY id LIMIT \(call.limit + 1)")
        return ItemList(try rows.map { try Entry($0, for: user) }, limit: call.limit, cursor: \.id)
    }

    @Sendable private func read(_ call: Call, _ user: Principal) async throws -> Entry {
        guard let entry = try await find(call["id"], for: user, in: call.services.database) else { throw notFound }
        call.responseHeaders[.eTag] = entry.tag
        return entry
    }

    @Sendable private func save(_ call: Call, _ user: Principal, _ document: Document) async throws -> Entry {
        if !document.sharedWith.isEmpty { try user.require(Document.rights.share) }
        guard user.seesAllDivisions || document.sharedWith.allSatisfy(user.divisions.contains) else {
            throw Problem.forbidden("You can share only with your own divisions.")
        }
        for (pointer, query) in document.queries {
            try await Reports(call.services).validate(query, as: user, at: pointer)
        }
        let text = try document.json().encodedText
        let entry = try await call.services.database.transaction { transaction in
            let isNew = try await beginChange(to: document, call, user, in: transaction) == nil
            let owned: Int = try await transaction.query(
                "SELECT count(*) FROM saved_reports WHERE kind = \(Document.kind) AND owner = \(user.id)")[0].get(
                    "count")
            if isNew, owned >= documentsPerUser {
                throw Problem.conflict(
                    "You can have at most \(documentsPerUser) \(Document.singular)s. Delete one first.")
            }
            let rows = try await transaction.query(
                """
                INSERT INTO saved_reports AS stored (kind, id, owner, owner_name, shared_with, version, document)
                VALUES (\(Document.kind), \(call["id"]), \(user.id), \(user.name), \(document.sharedWith), 1, \(text))
                ON CONFLICT (kind, id) DO UPDATE
                SET shared_with = excluded.shared_with, version = stored.version + 1, document = excluded.document,
                    owner = CASE stored.owner WHEN '' THEN excluded.owner ELSE stored.owner END,
                    owner_name = CASE stored.owner WHEN '' THEN excluded.owner_name ELSE stored.owner_name END
                WHERE \(!isNew) RETURNING *
                """)
            // Without a row, the id belongs to a document that this user may not see.
            guard let row = rows.first else { throw notFound }
            return try Entry(row, for: user)
        }
        call.status = entry.version == 1 ? 201 : 200
        call.responseHeaders[.eTag] = entry.tag
        return entry
    }

    @Sendable private func delete(_ call: Call, _ user: Principal) async throws -> NoContent {
        try await call.services.database.transaction { transaction in
            guard try await beginChange(to: nil, call, user, in: transaction) != nil else { throw notFound }
            try await transaction.query(
                "DELETE FROM saved_reports WHERE kind = \(Document.kind) AND id = \(call["id"])")
            return NoContent()
        }
    }

    /// Checks rights and preconditions under a lock, audits the shared versions, and returns the present entry.
    private func beginChange(
        to document: Document?, _ call: Call, _ user: Principal, in transaction: Transaction
    ) async throws -> Entry? {
        try await transaction.lock(Document.kind)
        let entry = try await find(call["id"], for: user, in: transaction)
        if let entry, !entry.canEdit {
            throw Problem.forbidden("This \(Document.singular) belongs to \(entry.ownerName). Save a copy instead.")
        }
        try call.checkPreconditions(tag: entry?.tag)
        let (before, after) = (try shared(entry?.document), try shared(document))
        if before != after {
            try await AuditLog.record(
                kind: Document.kind, id: call["id"], before: before, after: after, by: user, at: call.services.now,
                in: transaction)
        }
        return entry
    }

    private func shared(_ document: Document?) throws -> JSONValue? {
        guard let document, !document.sharedWith.isEmpty else { return .none }
        return try document.json()
    }

    private var notFound: Problem { .notFound("such \(Document.singular)") }
}
