import HTTPServing
import Hummingbird
import JSONDocuments
import TandemSDK

/// One operation of the applications' API: its documentation, its access rule and its handler.
package struct Route: Sendable {
    /// The content of a request or response.
    package enum Content: Sendable {
        case none
        case json(Schema)
        /// JSON whose schema is derived only when the OpenAPI document is read.
        case derived(@Sendable () -> Schema)
        case bytes
    }

    /// The query parameters of a list.
    package static let paging: [Schema.Field] = [
        .optional("limit", .integer(1...500), standard: 50),
        .optional("cursor", .text(1...256), "The nextCursor of the previous page."),
    ]
    package static let search = Schema.Field.optional("q", .text(0...200), "Text to search for, in any case.")

    let method: HTTPRequest.Method
    /// Below `/api/v1`, with parameters in braces.
    let path: String
    let summary: String
    let security: Security
    let query: [Schema.Field]
    let input: Content
    let output: Content
    let statuses: [Int]
    let handle: @Sendable (Call) async throws -> Response
    /// Whether another standard defines the route, which keeps it out of the OpenAPI document.
    private(set) var followsOwnStandard = false
    /// Whether an `Idempotency-Key` makes a repetition safe.
    private(set) var isKeyed = false

    /// An endpoint of OAuth, OpenID Connect or SCIM. The handler checks credentials, path and query itself.
    /// - Parameter isRateLimited: false for requests between instances. Those that get 401 are still limited.
    package init(
        standard method: HTTPRequest.Method, _ path: String, isRateLimited: Bool = true,
        handler: @escaping @Sendable (Call) async throws -> Response
    ) {
        self.method = method
        self.path = path
        summary = ""
        security = .open
        query = []
        input = .none
        output = .none
        statuses = []
        handle = { call in
            if isRateLimited { try call.applyRateLimit() }
            return try await handler(call)
        }
        followsOwnStandard = true
    }

    /// A route whose handler reads the body and builds the response itself.
    package init<Identity>(
        _ method: HTTPRequest.Method, _ path: String, _ summary: String, access: Access<Identity>,
        query: [Schema.Field] = [], input: Content = .none, output: Content, statuses: [Int] = [200],
        handler: @escaping @Sendable (Call, Identity) async throws -> Response
    ) {
        self.method = method
        self.path = path
        self.summary = summary
        security = access.security
        self.query = query
        self.input = input
        self.output = output
        self.statuses = statuses
        let isKeyed = method == .post && access.security.needsUser
        let isRecorded = isKeyed && !RepeatableRoutes.contains(path)
        self.isKeyed = isKeyed
        handle = { call in
            let identity = try await access.check(call)
            try call.applyRateLimit(for: identity as? Principal)
            try call.readQuery(query)
            guard isKeyed, let key = call.idempotencyKey else { return try await handler(call, identity) }
            guard IdempotencyKey.isValid(key) else { throw Problem.malformed(IdempotencyKey.rule + ".") }
            guard isRecorded else { return try await handler(call, identity) }
            let user = if let user = identity as? Principal { user } else { try await call.principal() }
            return try await call.once(for: user, route: path) { try await handler(call, identity) }
        }
    }

    /// A route without a JSON body in its request.
    package init<Identity, Output: APIModel>(
        _ method: HTTPRequest.Method, _ path: String, _ summary: String, access: Access<Identity>,
        query: [Schema.Field] = [], input: Content = .none, statuses: [Int] = [200],
        handler: @escaping @Sendable (Call, Identity) async throws -> Output
    ) {
        let isEmpty = Output.self == NoContent.self
        self.init(
            method, path, summary, access: access, query: query, input: input,
            output: isEmpty ? .none : .derived { Output.schema }, statuses: isEmpty ? [204] : statuses
        ) { call, identity in
            let output = try await handler(call, identity)
            return isEmpty
                ? Response(status: .noContent) : Response(call.status ?? statuses[0], try TandemJSON.encode(output))
        }
    }

    /// A route with a JSON body, which is validated after the access check.
    package init<Identity, Input: APIModel, Output: APIModel>(
        _ method: HTTPRequest.Method, _ path: String, _ summary: String, access: Access<Identity>,
        statuses: [Int] = [200], handler: @escaping @Sendable (Call, Identity, Input) async throws -> Output
    ) {
        let input = Content.derived { Input.schema }
        self.init(method, path, summary, access: access, input: input, statuses: statuses) { call, identity in
            try await handler(call, identity, Input(json: call.json(), schema: Input.schema))
        }
    }
}

/// The result of a handler that responds with 204.
package struct NoContent: APIModel {
    package init() {}
}
