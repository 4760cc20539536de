import Hummingbird
import JSONDocuments

/// List, read, create or replace, and delete.
extension ConfigurationStore {
    /// The schemas of a document in a response and in a request.
    package static var schemas: (view: Schema, input: Schema) {
        guard case .object(let fields) = Kind.schema.unwrapped else { preconditionFailure("\(Kind.self) is no object") }
        let readable = fields.filter { !Self.secretFields.contains($0.name) }
        let view = Schema.named(Kind.schemaName, .object([.required("id", .identifier)] + readable))
        let input = Schema.named(
            "\(Kind.schemaName)Input", .object([.optional("id", .identifier, "As in the path.")] + fields))
        return (view, input)
    }

    /// Reads the document of a PUT, without its id.
    package static func body(of call: Call) async throws -> JSONValue {
        let body = try await call.json(limit: Kind.byteLimit)
        if let id = body["id"], id != .text(call["id"]) { throw Problem.invalid("/id", "must be the id in the path") }
        return body.members == nil ? body : body.setting("id", to: nil)
    }

    var routes: [Route] {
        let info = Kind.info
        let view = Route.Content.derived { Self.schemas.view }
        let input = Route.Content.derived { Self.schemas.input }
        let page = Route.Content.derived { .list(named: "\(Kind.schemaName)List", of: Self.schemas.view) }
        let all = "/\(info.path)"
        let one = "/\(info.path)/{id}"
        return [
            Route(
                .get, all, "List \(info.title.lowercased())", access: .permission(info.read),
                query: [Route.search] + Route.paging, output: page
            ) { try await list($0, $1) },
            Route(.get, one, "Read a \(info.singular)", access: .permission(info.read), output: view) {
                try await read($0, $1)
            },
            Route(
                .put, one, "Create or replace a \(info.singular)", access: .permission(info.write), input: input,
                output: view, statuses: [200, 201]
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
        let documents = try await visibleDocuments(
            containing: call.searchWords, after: call.query["cursor"] ?? "", limit: call.limit + 1, for: user)
        return .page(documents, limit: call.limit, cursor: \.id) { view(stored($0), id: $0.id) }
    }

    private func read(_ call: Call, _ user: Principal) async throws -> Response {
        guard let row = try await current(call["id"], user, in: call.services.database) else {
            throw missing(call["id"])
        }
        call.responseHeaders[.eTag] = row.entityTag
        call.tagCoversBody = true
        return Response(200, view(stored(row), id: call["id"]).encoded)
    }

    private func put(_ call: Call, _ user: Principal) async throws -> Response {
        let new = try await validated(Self.body(of: call), id: call["id"], by: user)
        let (isNew, version) = try await change(call["id"], to: new, by: user, check: call.checkPreconditions)
        call.responseHeaders[.eTag] = "\"\(version)\""
        return Response(isNew ? 201 : 200, view(withoutSecrets(new.json), id: call["id"]).encoded)
    }
}
