import HTTPServing
import Hummingbird
import JSONDocuments
import TandemSDK

/// The union of a node's OpenAPI document and the applications' routes.
enum OpenAPIDocument {
    static func route(describing routes: [Route], _ sockets: [SocketRoute]) -> Route {
        let cache = ExpiringCache<Bool, ConstantBody>(lifetime: 60, capacity: 1)
        return Route(.get, "/openapi.json", "Read this document", access: .open, output: .json(.anything)) { call, _ in
            let document = try await cache.value(for: true, now: call.services.now) {
                let node = try await call.services.cluster.client(token: nil).document(.openAPI)
                let document = merge(routes, sockets, into: node)
                return ConstantBody(document.setting("paths", to: guardedPaths(of: document, call.services)).encoded)
            }
            return await Response(constantJSON: document, for: call.request.head)
        }
    }

    private static func merge(_ routes: [Route], _ sockets: [SocketRoute], into document: JSONValue) -> JSONValue {
        var paths = document["paths"] ?? [:]
        for route in routes where !route.followsOwnStandard {
            let path = TandemClient.basePath + route.path
            let item = (paths[path] ?? [:]).setting(route.method.rawValue.lowercased(), to: operation(route))
            paths = paths.setting(path, to: item)
        }
        let components = document["components"] ?? [:]
        var schemas = components["schemas"] ?? [:]
        let bodies = routes.flatMap { [$0.input.schema, $0.output.schema] }
        for (name, schema) in Schema.either(bodies + sockets.flatMap(\.frames.schemas)).namedSchemas {
            schemas = schemas.setting(name, to: schema.openAPI)
        }
        let schemes = (components["securitySchemes"] ?? [:])
            .setting("session", to: ["type": "apiKey", "in": "cookie", "name": .text(Call.sessionCookie)])
            .setting("widgetToken", to: ["type": "http", "scheme": "bearer"])
        return document.setting("paths", to: paths)
            .setting(
                "components", to: components.setting("schemas", to: schemas).setting("securitySchemes", to: schemes))
    }

    private static func guardedPaths(of document: JSONValue, _ services: Services) -> JSONValue? {
        guard let changeGuard = services.changeGuard, let paths = document["paths"]?.members else {
            return document["paths"]
        }
        return .object(
            paths.map { path in
                let segments = path.name.trimmingPrefix(TandemClient.basePath).split(separator: "/").map(String.init)
                let operations = (path.value.members ?? []).map {
                    JSONValue.Member($0.name, changeGuard.describe($0.value, method: $0.name, at: segments, services))
                }
                return .init(path.name, .object(operations))
            })
    }

    private static func operation(_ route: Route) -> JSONValue {
        let inPath = OpenAPI.pathParameters(of: route.path, schema: Schema.identifier.openAPI)
        let inQuery = route.query.map {
            OpenAPI.queryParameter($0.name, isRequired: $0.isRequired, note: $0.note, schema: $0.schema)
        }
        let inHeader = route.isKeyed ? [IdempotencyKey.parameter] : []
        let problem = OpenAPI.problemResponse("The request was refused or failed.")
        let responses = route.statuses.map { status in
            let description = JSONValue.text(status == 201 ? "Created." : "Done.")
            return JSONValue.Member(
                "\(status)", .fields(["description": description, "content": route.output.openAPI]))
        }
        let words = route.path.replacing("{", with: "by-").split { !$0.isLetter }.map {
            $0.prefix(1).uppercased() + $0.dropFirst()
        }
        let operation = JSONValue.fields([
            "operationId": .text(route.method.rawValue.lowercased() + words.joined()), "summary": .text(route.summary),
            "tags": ["applications"], "parameters": .list(inPath + inQuery + inHeader),
            "requestBody": route.input.openAPI.map { OpenAPI.requestBody($0) },
            "responses": .object(responses + [.init("default", problem)]),
        ])
        return .object((operation.members ?? []) + (security(route.security).members ?? []))
    }

    private static func security(_ security: Security) -> JSONValue {
        let user: JSONValue = [["token": []], ["session": []]]
        return switch security {
        case .open, .widget(needsToken: false): ["security": []]
        case .widget(needsToken: true): ["security": [["widgetToken": []]]]
        case .roles(let roles): ["security": user, "x-roles": .list(roles.map { .text($0.rawValue) })]
        case .permission(let permission):
            [
                "security": user, "x-permission": .text(permission.id),
                "x-roles": .list((permission.roles + permission.optionalRoles).map { .text($0.rawValue) }),
            ]
        }
    }
}

extension Route.Content {
    fileprivate var schema: Schema {
        switch self {
        case .json(let schema): schema
        case .derived(let derive): derive()
        case .none, .bytes: .anything
        }
    }

    fileprivate var openAPI: JSONValue? {
        switch self {
        case .none: nil
        case .json, .derived: OpenAPI.content(schema.openAPI)
        case .bytes: ["application/octet-stream": [:]]
        }
    }
}
