import HTTPServing
internal import JSONDocuments

/// The OpenAPI 3.1 description of a table of routes.
enum OpenAPIDocument {
    static func make(_ routes: [Route], version: String) -> JSONValue {
        var paths: [(template: String, operations: [JSONValue.Member])] = []
        for route in routes {
            let operation = JSONValue.Member(route.method.lowercased(), operation(route))
            if let index = paths.firstIndex(where: { $0.template == route.template }) {
                paths[index].operations.append(operation)
            } else {
                paths.append((route.template, [operation]))
            }
        }
        return [
            "openapi": "3.1.0",
            "info": [
                "title": "Tandem", "version": .text(version),
                "description": .text(about),
            ],
            "paths": .object(paths.map { .init($0.template, .object($0.operations)) }),
            "x-event-types": EventCatalogue.openAPI,
            "components": [
                "securitySchemes": ["token": ["type": "http", "scheme": "bearer", "bearerFormat": "JWT"]],
                "parameters": [
                    "Trace": header(
                        RequestTrace.header, "The caller's trace context. An invalid value is ignored.",
                        ["type": "string"])
                ],
                "schemas": components(routes),
                "responses": .object(problems.map { .init($0.name, OpenAPI.problemResponse($0.note)) }),
            ],
        ]
    }

    /// The named schemas that the routes use, in order of their names.
    private static func components(_ routes: [Route]) -> JSONValue {
        let named = Schema.either([.problem] + routes.flatMap(\.schemas)).namedSchemas
        return .object(named.sorted { $0.name < $1.name }.map { .init($0.name, $0.schema.openAPI) })
    }

    private static let about =
        """
        Routes a contact centre's conversations. Any node serves any request, and returns its trace context in \
        traceparent.
        """

    private static let problems: [(name: String, status: Int, note: String)] = [
        ("Malformed", 400, "The request or its JSON is malformed."),
        ("Unauthorized", 401, "A valid bearer token is needed."),
        ("Forbidden", 403, "The token does not permit this request."),
        ("NotFound", 404, "The resource does not exist, or is outside the token's divisions."),
        ("NotAcceptable", 406, "Accept lists none of the response's media types."),
        ("Conflict", 409, "The request conflicts with the current state."),
        ("Gone", 410, "The resource has expired or is no longer available."),
        ("PreconditionFailed", 412, "The If-Match or If-None-Match condition failed."),
        ("TooLarge", 413, "The body exceeds 1 MiB, or its content does not fit in one log entry."),
        ("UnsupportedMediaType", 415, "The body is not JSON in UTF-8."),
        (
            "Invalid", 422,
            "Fields or parameters are invalid, or the Idempotency-Key was already used with another body."
        ),
        ("PreconditionRequired", 428, "If-Match is missing."),
        ("RateLimited", 429, "The client exceeded its rate limit. Nothing changed; wait for Retry-After."),
        ("Failed", 500, "The node failed. The request may have been executed."),
        ("NotExecuted", 503, "The request was not executed. Retry-After gives the time to retry."),
        ("OutcomeUnknown", 504, "The request may have been executed. Retry with the same Idempotency-Key."),
    ]

    private static func operation(_ route: Route) -> JSONValue {
        .fields([
            "operationId": .text(identifier(route)), "summary": .text(route.summary),
            "x-roles": .list(route.roles.map { .text($0.rawValue) }),
            "security": route.isPublic ? [] : [["token": []]],
            "parameters": .list(parameters(route)), "requestBody": body(route), "responses": responses(route),
        ])
    }

    /// `GET /api/v1/queues/{id}/waiting` becomes `getQueuesWaiting`; ids become `One`.
    private static func identifier(_ route: Route) -> String {
        let parts = route.template.replacing("/api/v1", with: "").split { !$0.isLetter && $0 != "{" && $0 != "}" }
        let words = parts.map { $0.hasPrefix("{") ? "One" : $0.prefix(1).uppercased() + $0.dropFirst() }
        return route.method.lowercased() + words.joined()
    }

    private static func parameters(_ route: Route) -> [JSONValue] {
        var all = OpenAPI.pathParameters(
            of: route.template, schema: ["type": "string", "minLength": 1, "maxLength": 512])
        all += route.query.filter { route.queryRule?.names.contains($0.name) != true }.map {
            OpenAPI.queryParameter($0.name, isRequired: $0.isRequired, note: $0.note, schema: $0.schema)
        }
        if let rule = route.queryRule { all.append(filter(rule, of: route.query)) }
        if route.isKeyed { all.append(IdempotencyKey.parameter) }
        if route.isConditional {
            // With `*` inside the pattern schemathesis finds no valid value, and sends an invalid one as valid.
            let condition: JSONValue = [
                "type": "string", "anyOf": [["enum": ["*"]], ["pattern": .text(EntityTags.pattern)]],
            ]
            all.append(header("If-Match", "The current ETag, or * for any.", condition))
            if route.method != "GET" { all.append(header("If-None-Match", "* to create only.", condition)) }
            if route.tagCoversBody { all.append(header("If-None-Match", "The ETag of the client's copy.", condition)) }
        }
        if route.isEventStream {
            all.append(header("Last-Event-ID", "The id of the last event seen.", EventRoutes.idSchema.openAPI))
        }
        if route.takesPosition {
            let note = "The position that a write returned. The response includes that write, or has status 503."
            all.append(header(WritePositions.header, note, WritePositions.schema.openAPI))
        }
        all.append(["$ref": "#/components/parameters/Trace"])
        return all
    }

    /// OpenAPI ties parameters to each other only as members of an exploded object, whose own name is never sent.
    private static func filter(_ rule: Route.QueryRule, of query: [Route.QueryParameter]) -> JSONValue {
        let properties = query.filter { rule.names.contains($0.name) }.compactMap {
            Schema.Field.required($0.name, $0.schema, $0.note).openAPI
        }
        let shape: [JSONValue.Member] = [
            .init("type", "object"), .init("properties", .object(properties)), .init("additionalProperties", false),
        ]
        return [
            "name": "filter", "in": "query", "required": .flag(rule.isRequired), "description": .text(rule.note),
            "style": "form", "explode": true, "schema": .object(shape + (rule.keywords.members ?? [])),
        ]
    }

    private static func header(_ name: String, _ note: String, _ schema: JSONValue) -> JSONValue {
        ["name": .text(name), "in": "header", "required": false, "description": .text(note), "schema": schema]
    }

    private static func body(_ route: Route) -> JSONValue? {
        switch route.body {
        case .unread: nil
        case .json(let schema): OpenAPI.requestBody(OpenAPI.content(schema.openAPI))
        case .optional(let schema): OpenAPI.requestBody(OpenAPI.content(schema.openAPI), isRequired: false)
        case .lines(let schema): OpenAPI.requestBody(OpenAPI.content(schema.openAPI, type: Route.jsonLines))
        case .empty: OpenAPI.requestBody(OpenAPI.content(Schema.noFields.openAPI), isRequired: false)
        }
    }

    private static func responses(_ route: Route) -> JSONValue {
        var statuses: Set<Int> = []
        var all = route.answers.filter { statuses.insert($0.status).inserted }.map { answer in
            let types = route.answers.filter { $0.status == answer.status }.flatMap { content($0)?.members ?? [] }
            return JSONValue.Member(
                "\(answer.status)",
                .fields([
                    "description": .text(answer.note),
                    "headers": headers(of: answer, route),
                    "content": types.isEmpty ? nil : .object(types),
                ]))
        }
        if route.tagCoversBody { all.append(.init("304", ["description": "The client's copy is current."])) }
        all += problems.filter { route.problemStatuses.contains($0.status) }.map { problem in
            .init("\(problem.status)", ["$ref": .text("#/components/responses/\(problem.name)")])
        }
        return .object(all)
    }

    private static func headers(of answer: Route.Answer, _ route: Route) -> JSONValue? {
        var names = route.isConditional && answer.status < 204 ? ["ETag"] : []
        if route.givesPosition { names.append(WritePositions.header) }
        if names.isEmpty { return nil }
        return .object(names.map { .init($0, ["schema": ["type": "string"]]) })
    }

    private static func content(_ answer: Route.Answer) -> JSONValue? {
        if let schema = answer.schema { return OpenAPI.content(schema.openAPI, type: answer.contentType) }
        guard answer.contentType != "application/json" else { return nil }
        return OpenAPI.content(["type": "string"], type: answer.contentType)
    }
}

extension Route {
    /// The schemas of the request body and of the responses.
    fileprivate var schemas: [Schema] {
        let request: [Schema] =
            switch body {
            case .unread: []
            case .empty: [.noFields]
            case .json(let schema), .optional(let schema), .lines(let schema): [schema]
            }
        return request + answers.compactMap(\.schema)
    }

    /// The statuses of the problems that the route may return.
    var problemStatuses: Set<Int> {
        var statuses: Set<Int> = otherProblems.union([400, 406, 429, 500])
        if !isPublic { statuses.formUnion([401, 403, 503, 504]) }
        if template.hasSuffix("/readyz") { statuses.insert(503) }
        if template.contains("{") || !query.isEmpty { statuses.insert(404) }
        if isConditional { statuses.insert(412) }
        if ["POST", "PATCH", "DELETE"].contains(method) { statuses.insert(409) }
        if method == "PUT", template.hasSuffix("/customer") { statuses.insert(409) }
        if template == "\(Self.base)/feed" { statuses.formUnion([410, 422]) }
        if template.hasSuffix("/events/tickets") { statuses.insert(404) }
        if template.hasSuffix("/audit") { statuses.insert(422) }
        if template.contains("/offers/") { statuses.insert(410) }
        if template.hasSuffix("/conversations") || !query.filter({ $0.name == "drainTo" }).isEmpty {
            statuses.insert(422)
        }
        if template == "\(Self.base)/statistics" { statuses.insert(422) }
        switch body {
        case .unread: break
        case .json, .optional, .lines, .empty: statuses.formUnion([413, 415, 422])
        }
        return statuses
    }
}
