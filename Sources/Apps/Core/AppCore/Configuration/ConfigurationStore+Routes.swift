import Database
import Hummingbird
import JSONDocuments

/// List, read, create or replace, and delete.
extension ConfigurationStore {
    typealias Validated = (json: JSONValue, division: String?)

    var routes: [Route] {
        let info = Kind.info
        guard case .object(let fields) = schema.unwrapped else { preconditionFailure("\(Kind.self) is no object") }
        let readable = fields.filter { !Self.secretFields.contains($0.name) }
        let view = Schema.named(Kind.schemaName, .object([.required("id", .identifier)] + readable))
        let input = Schema.named(
            "\(Kind.schemaName)Input", .object([.optional("id", .identifier, "As in the path.")] + fields))
        let page = Schema.list(named: "\(Kind.schemaName)List", of: view)
        let (all, one) = ("/\(info.path)", "/\(info.path)/{id}")
        return [
            Route(
                .get, all, "List \(info.title.lowercased())", access: .permission(info.read),
                query: [Route.search] + Route.paging, output: .json(page)
            ) { try await list($0, $1) },
            Route(.get, one, "Read a \(info.singular)", access: .permission(info.read), output: .json(view)) {
                try await read($0, $1)
            },
            Route(
                .put, one, "Create or replace a \(info.singular)", access: .permission(info.write), input: .json(input),
                output: .json(view), statuses: [200, 201]
            ) { try await put($0, $1) },
            Route(
                .delete, one, "Delete a \(info.singular)", access: .permission(info.write), output: .none,
                statuses: [204]
            ) { call, user in
                _ = try await change(call["id"], to: nil, by: user, check: call.checkPreconditions)
                return Response(status: .noContent)
            },
        ]
    }

    private func list(_ call: Call, _ user: Principal) async throws -> Response {
        let patterns = (call.query["q"] ?? "").split(whereSeparator: \.isWhitespace).map { SQL.containing(String($0)) }
        let rows = try await visibleRows(
            matching: patterns, after: call.query["cursor"] ?? "", limit: call.limit + 1, for: user)
        return try .page(rows, limit: call.limit) { view(try stored($0), id: try $0.get("id")) }
    }

    func visibleRows(
        id: String? = nil, matching patterns: [String] = [], after cursor: String, limit: Int, for user: Principal
    ) async throws -> [Row] {
        try await services.database.query(
            """
            SELECT id, document FROM configuration
            WHERE kind = \(Kind.info.path) AND id > \(cursor) AND search_text ILIKE ALL(\(patterns))
              AND ((division IS NULL AND \(Kind.info.isShared)) OR \(user.seesAllDivisions) OR division = ANY(\(user.divisions)))
              AND (\(id)::text IS NULL OR id = \(id))
            ORDER BY id LIMIT \(limit)
            """)
    }

    private func read(_ call: Call, _ user: Principal) async throws -> Response {
        guard let row = try await current(call["id"], user, in: call.services.database) else {
            throw missing(call["id"])
        }
        call.responseHeaders[.eTag] = try Self.tag(of: row)
        call.tagCoversBody = true
        return Response(200, view(try stored(row), id: call["id"]).encoded)
    }

    private func put(_ call: Call, _ user: Principal) async throws -> Response {
        var body = try await call.json(limit: Kind.byteLimit)
        if let id = body["id"], id != .text(call["id"]) { throw Problem.invalid("/id", "must be the id in the path") }
        if body.members != nil { body = body.setting("id", to: nil) }
        let new = try await validated(body, id: call["id"], by: user)
        let (isNew, version) = try await change(call["id"], to: new, by: user, check: call.checkPreconditions)
        call.responseHeaders[.eTag] = "\"\(version)\""
        return Response(isNew ? 201 : 200, view(withoutSecrets(new.json), id: call["id"]).encoded)
    }

    func validated(_ body: JSONValue, id: String, by user: Principal) async throws -> Validated {
        let document = try Kind(json: body, schema: schema)
        try requireOwnership(of: document.division, by: user)
        let problems = try await Kind.problems(ofID: id) + document.problems(checkedWith: services)
        guard problems.isEmpty else { throw Problem.invalid(problems) }
        return (schema.fillingDefaults(body), document.division)
    }

    /// Writes or deletes a document together with its audit entry.
    /// - Parameter check: may refuse the change; it gets the current entity tag.
    func change(
        _ id: String, to new: Validated?, by user: Principal, check: (String?) throws -> Void
    ) async throws -> (isNew: Bool, version: Int) {
        let kind = Kind.info.path
        if new == nil, Kind.refusesDeletionInUse, let row = try await current(id, user, in: services.database) {
            try requireOwnership(of: row.optional("division"), by: user)
            try await services.requireUnused(kind, id)
        }
        let result: (Bool, Int) = try await services.database.transaction { transaction in
            // One lock for the kind: a lock for each document of a large batch would fill PostgreSQL's lock table.
            try await transaction.lock(Self.topic)
            let old = try await current(id, user, in: transaction)
            if let old { try requireOwnership(of: old.optional("division"), by: user) }
            guard old != nil || new != nil else { throw missing(id) }
            try check(old.map(Self.tag))
            let version = try await AuditLog.record(
                kind: kind, id: id, before: old.map(stored), after: new.map { forAudit($0.json) }, by: user,
                at: services.now,
                in: transaction)
            guard let new else {
                try await transaction.query("DELETE FROM configuration WHERE kind = \(kind) AND id = \(id)")
                try await Kind.didChange(id, from: old.map(decoded), to: nil, services, in: transaction)
                return (false, version)
            }
            let document = withoutSecrets(new.json)
            let secrets = try sealedSecrets(of: new.json, id: id, replacing: old)
            let text = ([id] + document.texts).joined(separator: "\n")
            let saved = try await transaction.query(
                """
                INSERT INTO configuration
                VALUES (\(kind), \(id), \(version), \(new.division), \(document.encodedText), \(text), \(secrets.encodedText))
                ON CONFLICT (kind, id) DO UPDATE SET version = excluded.version, division = excluded.division,
                    document = excluded.document, search_text = excluded.search_text, secrets = excluded.secrets
                RETURNING *
                """)
            try await Kind.didChange(id, from: old.map(decoded), to: decoded(saved[0]), services, in: transaction)
            return (old == nil, version)
        }
        services.hub.publish(Signal("changed", on: Self.topic))
        return result
    }

    /// Returns nil if there is no such document, and throws 404 if it belongs to a division that the user may not see.
    func current(_ id: String, _ user: Principal, in database: some SQLExecutor) async throws -> Row? {
        let row = try await database.query(
            "SELECT * FROM configuration WHERE kind = \(Kind.info.path) AND id = \(id)"
        ).first
        guard let row, !user.seesAllDivisions else { return row }
        let division: String? = try row.optional("division")
        guard division.map(user.divisions.contains) ?? Kind.info.isShared else { throw missing(id) }
        return row
    }

    package func requireOwnership(of division: String?, by user: Principal) throws {
        guard user.seesAllDivisions || division.map(user.divisions.contains) ?? false else {
            let own = user.divisions.joined(separator: ", ")
            throw Problem.forbidden(
                "You may change only a \(Kind.info.singular) whose division is one of yours: \(own).")
        }
    }

    func missing(_ id: String) -> Problem { .notFound("\(Kind.info.singular) '\(id)'") }

    func view(_ document: JSONValue, id: String) -> JSONValue {
        .object([.init("id", .text(id))] + (document.members ?? []))
    }

    private static func tag(of row: Row) throws -> String { "\"\(try row.get("version", as: Int.self))\"" }
}

extension JSONValue {
    /// All text values, for search.
    fileprivate var texts: [String] {
        text.map { [$0] } ?? (list ?? members?.map(\.value) ?? []).flatMap(\.texts)
    }
}
