import AppCore
import Foundation
import Hummingbird
import JSONDocuments
import SCIM

/// The SCIM 2.0 protocol (RFC 7644), and the list of provisioned groups for administrators.
struct SCIMRoutes: Sendable {
    private static let bodyLimit = 4 << 20

    let store: SCIMStore
    let secrets: ClientSecrets

    var routes: [Route] {
        var routes = [
            Route(
                .get, "/provisioned-groups", "List the groups that SCIM has created", access: .permission(.manageUsers),
                query: Route.paging, handler: groups)
        ]
        for path in ["/scim/v2/{endpoint}", "/scim/v2/{endpoint}/{id}"] {
            for method in [HTTPRequest.Method.get, .post, .put, .patch, .delete] {
                routes.append(Route(standard: method, path, handler: respond))
            }
        }
        return routes
    }

    @Sendable private func groups(_ call: Call, _: Principal) async throws -> ItemList<ProvisionedGroup> {
        try await store.groups(after: call.query["cursor"] ?? "", limit: call.limit)
    }

    @Sendable private func respond(_ call: Call) async throws -> Response {
        do {
            return try await dispatch(call, by: authenticate(call))
        } catch let error as SCIMError {
            return Self.response(error.status, error.json)
        } catch let problem as Problem {
            call.responseHeaders.append(contentsOf: problem.headers)
            let error =
                problem.status == 422
                ? SCIMError(.invalidValue, problem.detail) : SCIMError(status: problem.status, problem.detail)
            return Self.response(error.status, error.json)
        }
    }

    /// Accepts a client's secret as the bearer token too, because many directories can send only a fixed token.
    private func authenticate(_ call: Call) async throws -> Principal {
        guard let secret = call.bearerToken, secret.hasPrefix(ClientSecrets.prefix) else {
            let principal = try await call.principal()
            try principal.require(.provisionUsers)
            return principal
        }
        let holder = try await secrets.authenticate(secret, of: nil, call)
        guard holder.client.provisioning else { throw Problem.forbidden("Provisioning is turned off for this client.") }
        return Principal(
            id: OAuthClient.subject(holder.id), name: holder.client.name, clusterRoles: [], divisions: [],
            permissions: [])
    }

    private func dispatch(_ call: Call, by author: Principal) async throws -> Response {
        let endpoint = call["endpoint"]
        let id = try FormEncoding.unescape(call["id"][...])
        let method = call.request.method == .head ? .get : call.request.method
        let query = JSONValue.object(
            try FormEncoding.parse(call.request.uri.query).map { .init($0.key, .text($0.value)) })
        if endpoint == ".search", method == .post { return try await search(body(call), in: ResourceType.allCases) }
        guard let type = ResourceType.allCases.first(where: { $0.endpoint.lowercased() == endpoint.lowercased() })
        else {
            guard !["Bulk", "Me"].contains(endpoint) else {
                throw SCIMError(status: 501, "/\(endpoint) is not supported.")
            }
            guard let document = Discovery(base: store.baseURL).document(endpoint, id: id) else {
                throw SCIMError(status: 404, "There is no such endpoint.")
            }
            guard method == .get else { throw Self.notAllowed(call, use: "GET") }
            return Self.response(200, document)
        }
        let projection = try Projection(query)
        let resource: JSONValue
        switch (method, id) {
        case (.get, ""): return try await search(query, in: [type])
        case (.post, ".search"): return try await search(body(call), in: [type])
        case (.post, ""):
            resource = try await store.create(type, type.normalized(body(call)), by: author)
            call.responseHeaders[.location] = resource["meta"]?["location"]?.text
        case (_, ""): throw Self.notAllowed(call, use: "GET, POST")
        case (.get, _): resource = try await store.read(type, id, in: call.services.database)
        case (.put, _):
            let document = try await type.normalized(body(call))
            resource = try await store.update(type, id, by: author) { _ in document }
        case (.patch, _):
            let patch = try await Patch(body(call), for: type)
            resource = try await store.update(type, id, by: author, patch.applied)
            // Directories add members one at a time, and do not need the whole list back.
            if type == .group, projection.isEmpty { return Response(status: .noContent) }
        case (.delete, _):
            try await store.delete(type, id, by: author)
            return Response(status: .noContent)
        default: throw Self.notAllowed(call, use: "GET, PUT, PATCH, DELETE")
        }
        return Self.response(method == .post ? 201 : 200, projection.applied(to: resource, of: type))
    }

    private func search(_ parameters: JSONValue, in types: [ResourceType]) async throws -> Response {
        let search = try Search(parameters, in: types)
        let projection = try Projection(parameters)
        let (page, total) = try await store.find(search)
        let resources = page.map { projection.applied(to: $0.json, of: $0.type) }
        return Self.response(200, Search.listResponse(resources, total: total, offset: search.offset))
    }

    private func body(_ call: Call) async throws -> JSONValue {
        let bytes = try await call.bytes(limit: Self.bodyLimit)
        let json: JSONValue
        do {
            json = try JSONParser.parse(bytes, valueLimit: JSONParser.valueLimit(forBytes: Self.bodyLimit))
        } catch {
            throw SCIMError(.invalidSyntax, "The body is not valid JSON: \(error).")
        }
        guard json.members != nil else { throw SCIMError(.invalidSyntax, "The body must be a JSON object.") }
        if let problem = json.nulCharacters(at: "").first { throw Problem.invalid([problem]) }
        return json
    }

    private static func notAllowed(_ call: Call, use methods: String) -> SCIMError {
        call.responseHeaders[.allow] = methods
        return SCIMError(status: 405, "Use one of \(methods).")
    }

    private static func response(_ status: Int, _ body: JSONValue) -> Response {
        Response(status, body.encoded, type: "application/scim+json")
    }
}
