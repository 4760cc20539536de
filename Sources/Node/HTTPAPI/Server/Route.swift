internal import JSONDocuments

/// One method of one path: its request and response schemas, its roles and its handler.
///
/// The table of routes is also the source of the OpenAPI document.
struct Route: Sendable {
    typealias Handler = @Sendable (APIRequest, APIServices) async throws -> APIAnswer

    enum Body: Sendable {
        /// GET and DELETE: any body is ignored.
        case unread
        case json(Schema)
        /// A document, or an empty body.
        case optional(Schema)
        /// One document in each line, which the route parses.
        case lines(Schema)
        /// An empty body or an empty object.
        case empty
    }

    struct QueryParameter: Sendable {
        let name: String
        let schema: Schema
        let note: String
        var isRequired = false
    }

    /// A rule for query parameters that depend on each other. It only documents them; the handler enforces it.
    struct QueryRule: Sendable {
        let names: [String]
        let note: String
        /// JSON Schema keywords for an object that has these parameters as its members.
        let keywords: JSONValue
        var isRequired = false
    }

    struct Answer: Sendable {
        let status: Int
        let note: String
        let schema: Schema?
        var contentType = "application/json"
    }

    let method: String
    let template: String
    let summary: String
    /// Empty: no token is needed.
    let roles: [Role]
    var query: [QueryParameter] = []
    var queryRule: QueryRule?
    var body = Body.unread
    /// The most bytes of a JSON or NDJSON body.
    var bodyLimit = APIResponder.bodyLimit
    /// Takes `If-Match` and `If-None-Match`, gives `ETag`.
    var isConditional = false
    /// Takes an `Idempotency-Key` whatever its method.
    var takesKey = false
    /// The `ETag` of a GET changes whenever its body does, so the route can respond with 304.
    var tagCoversBody = false
    /// The statuses of problems that do not follow from the route's shape.
    var otherProblems: Set<Int> = []
    /// Responses with the same status differ in their content type.
    var answers: [Answer]
    var handler: Handler

    var isPublic: Bool { roles.isEmpty }
    /// Every POST takes an `Idempotency-Key`.
    var isKeyed: Bool { method == "POST" || takesKey }
    /// HEAD is allowed wherever GET is, except on event streams.
    var takesHead: Bool { method == "GET" && !isEventStream }
    var isEventStream: Bool { answers.contains { $0.contentType == Self.eventStream } }
    /// The content types of the successful responses.
    var contentTypes: [String] {
        answers.reduce(into: []) { types, answer in
            if answer.status < 300, !types.contains(answer.contentType) { types.append(answer.contentType) }
        }
    }

    /// The same route, handled and encoded on the global pool, so that it does not delay the shards on its event loop.
    var offLoop: Route {
        var route = self
        route.handler = { [handler] request, services in
            try await withTaskExecutorPreference(globalConcurrentExecutor) {
                var answer = try await handler(request, services)
                if let body = answer.json {
                    answer.content = .text(String(decoding: body.encoded, as: UTF8.self), type: "application/json")
                }
                return answer
            }
        }
        return route
    }

    static let base = "/api/v1"
    static let eventStream = "text/event-stream"
    static let jsonLines = "application/x-ndjson"
}

extension Route.QueryParameter {
    static let limit = Route.QueryParameter(
        name: "limit", schema: .integer(1...500), note: "The page size. Default: 50.")
    static let cursor = Route.QueryParameter(
        name: "cursor", schema: .identifier, note: "The previous page's nextCursor.")
    static let sort = Route.QueryParameter(
        name: "sort", schema: .choice(["id"]), note: "Lists are ordered by id.")
    static let page = [limit, cursor, sort]
}
