import Cluster
import ConfigurationBatches
import HTTPServing
import HTTPTypes
import HummingbirdCore
internal import JSONDocuments
import NIOCore
import NIOHTTP1
import Primitives

/// Validates a request, passes it to its route, and turns the result or error into a response.
///
/// Order of the checks: path, method, token, role, rate limit, `Accept`, query, headers, size, type and form of the
/// body, fields, load.
struct APIResponder {
    /// Bytes of a request body.
    static let bodyLimit = 1 << 20
    /// A larger JSON body is parsed off the event loop.
    private static let inlineBodyLimit = 64 << 10
    /// Lines of an NDJSON body, blank ones included.
    private static let lineLimit = 100_000
    private static let baseSegments = Route.base.split(separator: "/").count
    private static let traceField = HTTPField.Name(RequestTrace.header)
    private static let traceStateField = HTTPField.Name("tracestate")
    private static let keyField = HTTPField.Name("Idempotency-Key")
    private static let lastEventField = HTTPField.Name("Last-Event-ID")
    private static let referencesField = HTTPField.Name(ReferencesHeader.name.description)
    private static let positionField = HTTPField.Name(WritePositions.header)

    private let table: RouteTable
    private let services: APIServices
    private let policy: APIPolicy
    private let limiter: ClientLimiter
    private let logsSampledTraces: Bool

    init(table: RouteTable, services: APIServices, settings: APIServer.Settings) {
        policy = settings.policy
        limiter = ClientLimiter(settings.policy)
        logsSampledTraces = settings.logsSampledTraces
        self.table = table
        self.services = services
    }

    /// - Throws: if the response cannot be written completely. The connection is then closed.
    func respond(to request: Request, through writer: consuming ResponseWriter, on channel: any Channel) async throws {
        var response = await response(to: request, on: channel)
        if request.head.method == .head { response = response.createHeadResponse() }
        policy.addCORSHeaders(for: request.head, to: &response.headers)
        do { try await writer.write(response: response.head, body: response.body) } catch is HTTPParserError {
            // The server would handle this error by sending a second response.
            throw ChannelError.inputClosed
        }
    }

    private func response(to request: Request, on channel: any Channel) async -> Response {
        let fields = request.head.headerFields
        let trace = RequestTrace(
            continuing: fields.value(Self.traceField), state: fields.value(Self.traceStateField),
            logsSampled: logsSampledTraces)
        var log = RequestLog(method: request.head.method.rawValue, trace: trace, began: services.realNow)
        do {
            let answer = try await dispatch(request, channel, &log)
            log.finish(status: answer.status, services)
            return await response(answer, trace, to: request.head)
        } catch {
            var problem = Problem(any: error)
            log.finish(status: problem.status, error: error, services)
            let wait = problem.headers.first { $0.name == "Retry-After" }?.value
            if log.match?.route.isEventStream == true,
                let retry = EventSourceRetry.stream(for: request.head, status: problem.status, retryAfter: wait)
            {
                return await response(APIAnswer(text: retry, type: Route.eventStream), trace, to: request.head)
            }
            if problem.status == 415, request.head.method == .patch {
                problem.headers.append(("Accept-Patch", "application/json"))
            }
            return response(problem, trace)
        }
    }

    private func path(_ request: Request) -> Substring {
        let target = request.head.path ?? ""
        return target.utf8.contains(UInt8(ascii: "?")) ? target.prefix { $0 != "?" } : target[...]
    }

    /// A request whose route is known and whose client may use it.
    private struct Admitted {
        let route: Route
        let target: RequestTarget
        let parameters: [String: String]
        let principal: Principal
    }

    private func dispatch(_ request: Request, _ channel: any Channel, _ log: inout RequestLog) async throws -> APIAnswer
    {
        guard request.head.authority != nil else {
            throw Problem.malformed("The request needs exactly one Host header")
        }
        if request.head.isPreflight {
            guard policy.allowsOrigin(of: request.head) else { throw Problem.originNotAllowed }
            return .noContent
        }
        let method = request.head.method.rawValue
        let target = try RequestTarget(request.head.path ?? "")
        switch table.match(method: method, path: target.path) {
        case .found(let route, let parameters):
            log.match = (route, parameters)
            let principal = try await admit(request, route, target, channel)
            log.isAuthorized = !route.isPublic
            let admitted = Admitted(route: route, target: target, parameters: parameters, principal: principal)
            return try await answer(request, admitted, channel, log.trace)
        case .otherMethods(let others): throw Problem.methodNotAllowed(method, others)
        case .nothing: throw Problem.notFound("such path")
        }
    }

    /// Identifies the client and applies its rate limit.
    private func admit(
        _ request: Request, _ route: Route, _ target: RequestTarget, _ channel: any Channel
    ) async throws -> Principal {
        var address: ClientLimiter.Client { .address(channel.remoteAddress?.ipAddress ?? "") }
        let principal: Principal
        do {
            if route.isEventStream, target.query.contains(where: { $0.name == StreamTicket.parameter }) {
                principal = try await StreamTicket.redeem(query: try route.values(of: target.query), services)
            } else {
                principal = try await authorize(route, header: request.head.headerFields[.authorization])
            }
        } catch {
            throw limiter.take(address).map(Problem.rateLimited) ?? error
        }
        // Health probes must always work. The applications act for all customers, and limit each of them themselves.
        let isExempt =
            route.isPublic
            ? route.template.hasSuffix("/livez") || route.template.hasSuffix("/readyz")
            : principal.isApplications
        if !isExempt, let wait = limiter.take(route.isPublic ? address : .subject(principal.subject)) {
            throw Problem.rateLimited(retryAfter: wait)
        }
        return principal
    }

    private func answer(
        _ request: Request, _ admitted: Admitted, _ channel: any Channel, _ trace: RequestTrace
    ) async throws -> APIAnswer {
        let route = admitted.route
        let headers = request.head.headerFields
        guard RequestHeaders.accept(headers[.accept], allows: route.contentTypes + ["application/problem+json"]) else {
            throw Problem.notAcceptable(route.contentTypes.joined(separator: ", "))
        }
        let query = try route.values(of: admitted.target.query)
        let key = try RequestHeaders.idempotencyKey(route.isKeyed ? headers.value(Self.keyField) : nil)
        let (body, hash) = try await body(request, route, channel)
        let pass = try await enter(admitted)
        defer { pass?.end() }
        let principal = try await services.revokingDeletedAgent(admitted.principal)
        let asked = APIRequest(
            method: route.method, path: String(path(request)), parameters: admitted.parameters, query: query,
            principal: principal, body: body, bodyHash: hash, idempotencyKey: key, ifMatch: headers[.ifMatch],
            ifNoneMatch: headers[.ifNoneMatch], lastEventID: headers.value(Self.lastEventField),
            isForced: headers.value(Self.referencesField) == ReferencesHeader.force, trace: trace.ofCalls,
            connection: .init(
                requestBody: request.body, peerAddress: { channel.remoteAddress?.ipAddress },
                close: { channel.close(promise: nil) },
                onClose: { done in channel.closeFuture.whenComplete { _ in done() } }))
        let position = headers.value(Self.positionField)
        let answer: APIAnswer
        if trace.isLogged {
            answer = try await CallContext.$current.withValue(CallContext(trace: trace.ofCalls)) {
                try await services.positions.answer(asked, by: route, after: position, services)
            }
        } else {
            answer = try await services.positions.answer(asked, by: route, after: position, services)
        }
        return try asked.applyingReadConditions(to: answer, of: route)
    }

    /// Waits for the request's turn. Its body has been read, so a slow client does not count as load.
    private func enter(_ admitted: Admitted) async throws -> AdmissionGate.Pass? {
        let path = Array(admitted.target.path.dropFirst(Self.baseSegments))
        guard let kind = RequestClass(method: admitted.route.method, path: path) else { return nil }
        // The applications have already accepted their work, such as a call that rings.
        return try await services.admission.enter(admitted.principal.isApplications ? .ongoing : kind)
    }

    private func authorize(_ route: Route, header: String?) async throws -> Principal {
        if route.isPublic { return services.nobody }
        let principal = try await services.authenticate(try RequestHeaders.bearer(header))
        try principal.require(oneOf: route.roles)
        return principal.limited(to: route.roles)
    }

    // MARK: body

    private func body(_ request: Request, _ route: Route, _ channel: any Channel) async throws -> (JSONValue, UInt64) {
        let schema: Schema
        let mayBeEmpty: Bool
        switch route.body {
        case .unread: return (.null, 0)
        case .json(let expected):
            schema = expected
            mayBeEmpty = false
        case .optional(let expected):
            schema = expected
            mayBeEmpty = true
        case .lines: return try await lines(request, channel, limit: route.bodyLimit)
        case .empty:
            schema = .noFields
            mayBeEmpty = true
        }
        let bytes = try await bytes(request, channel, limit: route.bodyLimit)
        if bytes.isEmpty, mayBeEmpty { return (.null, StableHash.of(bytes)) }
        try RequestHeaders.require("application/json", contentType: request.head.headerFields[.contentType], of: bytes)
        let valueLimit = JSONParser.valueLimit(forBytes: route.bodyLimit)
        @Sendable func parse() throws -> (JSONValue, UInt64) {
            (try Route.document(bytes, fitting: schema, valueLimit: valueLimit), StableHash.of(bytes))
        }
        if bytes.count <= Self.inlineBodyLimit { return try parse() }
        return try await withTaskExecutorPreference(globalConcurrentExecutor) { try parse() }
    }

    private func lines(_ request: Request, _ channel: any Channel, limit: Int) async throws -> (JSONValue, UInt64) {
        let bytes = try await bytes(request, channel, limit: limit)
        try RequestHeaders.require(Route.jsonLines, contentType: request.head.headerFields[.contentType], of: bytes)
        do { try JSONParser.requireUTF8(bytes) } catch { throw Problem.malformedJSON("In the body \(error)") }
        let lines = bytes.trimmingPrefix(JSONParser.byteOrderMark)
            .split(separator: UInt8(ascii: "\n"), maxSplits: Self.lineLimit, omittingEmptySubsequences: false)
        guard lines.count <= Self.lineLimit else { throw Problem.invalid("", "has more than \(Self.lineLimit) lines") }
        return (.list(lines.map { .text(String(decoding: $0, as: UTF8.self)) }), StableHash.of(bytes))
    }

    private func bytes(_ request: Request, _ channel: any Channel, limit: Int) async throws -> [UInt8] {
        do {
            return try await BodyReader.read(
                request.body, headers: request.head.headerFields, limit: limit, on: channel)
        } catch let failure as BodyReader.Failure {
            throw Problem(failure, limit: limit)
        } catch is HTTPParserError {
            throw Problem.malformed("The body is incomplete, or its chunks are not valid")
        }
    }

    // MARK: response

    private func response(_ answer: APIAnswer, _ trace: RequestTrace, to request: HTTPRequest) async -> Response {
        var head = HTTPResponse(status: .init(code: answer.status), headerFields: headers(answer.headers, trace))
        var bytes: ByteBuffer
        var contentType = "application/json"
        switch answer.content {
        case .none: return Response(status: head.status, headers: head.headerFields)
        case .stream(let body): return Response(status: head.status, headers: head.headerFields, body: body)
        case .json(let value): bytes = ByteBuffer(bytes: value.encoded)
        case .object(let object): bytes = ByteBuffer(bytes: object.encoded)
        case .constantJSON(let body): bytes = body.plain
        case .text(let text, let type):
            contentType = type
            bytes = ByteBuffer(string: text)
        }
        head.headerFields[.contentType] = contentType
        if ResponseCompression.isLarge(bytes.readableBytes), !ResponseCompression.mayReturnSecrets(request),
            ResponseCompression.negotiate(&head, for: request)
        {
            if case .constantJSON(let body) = answer.content {
                bytes = await body.compressed()
            } else {
                bytes = await ResponseCompression.compress(bytes)
            }
        }
        return Response(status: head.status, headers: head.headerFields, body: .init(byteBuffer: bytes))
    }

    private func response(_ problem: Problem, _ trace: RequestTrace) -> Response {
        var fields = headers(problem.headers, trace)
        fields[.contentType] = "application/problem+json"
        let bytes = ByteBuffer(bytes: problem.body(trace: trace.id).encoded)
        return Response(status: .init(code: problem.status), headers: fields, body: .init(byteBuffer: bytes))
    }

    private func headers(_ list: [(name: String, value: String)], _ trace: RequestTrace) -> HTTPFields {
        var fields = HTTPFields()
        fields[.date] = Timestamp.httpDate(services.now)
        fields.reserveCapacity(list.count + 6)
        fields[.cacheControl] = "no-store"
        if let name = Self.traceField { fields[name] = trace.text }
        // The next request goes to another node.
        if services.node.drains { fields[.connection] = "close" }
        for (name, value) in list {
            if let name = HTTPField.Name(name) { fields[name] = value }
        }
        return fields
    }
}

extension HTTPFields {
    /// Returns a header field by its name, ignoring case.
    fileprivate func value(_ name: HTTPField.Name?) -> String? { name.flatMap { self[$0] } }
}
