import Cryptography
import HTTPTypes
import Hummingbird
import Logging
import NIOCore
import NIOHTTP1
import TandemSDK

struct AppContext: RequestContext {
    var coreContext: CoreRequestContextStorage
    let peer: SocketAddress?

    init(source: ApplicationRequestContextSource) {
        coreContext = CoreRequestContextStorage(source: source)
        peer = source.channel.remoteAddress
    }
}

/// Sends each request to a route of the applications, to a node, or to the web app's files.
struct Dispatcher: HTTPResponder {
    private let services: Services
    private let table: RouteTable
    private let site: StaticSite

    init(routes: [Route], services: Services) {
        self.services = services
        table = RouteTable(routes)
        site = StaticSite(services.settings.web)
    }

    func respond(to request: Request, context: AppContext) async throws -> Response {
        let began = ContinuousClock.now
        let call = Call(request, from: context.peer, services: services)
        var label = "other"
        var response: Response
        do {
            response = try await dispatch(call, context, label: &label)
        } catch let error as HTTPParserError {
            throw error
        } catch {
            let problem = Problem(error)
            let trace = Secrets.hex(Secrets.random(16))
            if problem.status >= 500, !(error is Problem) {
                services.failures.report("request failed", error, ["route": "\(label)", "trace": "\(trace)"])
            }
            response = problem.response(trace: trace)
        }
        response.headers.append(contentsOf: call.responseHeaders)
        response.headers[.xContentTypeOptions] = "nosniff"
        if response.headers[.cacheControl] == nil { response.headers[.cacheControl] = "no-store" }
        if request.headers[.connection] == "close" { response.headers[.connection] = "close" }
        services.metrics.recordRequest(route: label, status: response.status.code, duration: .now - began)
        return request.method == .head ? response.createHeadResponse() : response
    }

    /// - Parameter label: set to the route's name for metrics and logs; it never contains text from the client.
    private func dispatch(_ call: Call, _ context: AppContext, label: inout String) async throws -> Response {
        let path = call.request.uri.path
        guard path.hasPrefix(TandemClient.basePath + "/") else {
            guard [.get, .head].contains(call.request.method) else { throw Self.methodNotAllowed([.get]) }
            if let response = try await Monitoring.respond(to: call) { return response }
            label = "web app"
            return try await site.respond(to: call.request, context: context)
        }
        let matches = table.matches(path.dropFirst(TandemClient.basePath.count))
        guard !matches.isEmpty else {
            label = "forwarded"
            return try await Forwarder.forward(call)
        }
        if matches.contains(where: \.route.security.isCrossOrigin) {
            // The route itself checks the origin. Any site may read the response, so that it can show why it was refused.
            call.responseHeaders[.accessControlAllowOrigin] = "*"
            call.responseHeaders[.accessControlExposeHeaders] = "Retry-After"
            if call.request.method == .options { return Self.preflight }
        }
        let method = call.request.method == .head ? .get : call.request.method
        guard let (route, parameters) = matches.first(where: { $0.route.method == method }) else {
            throw Self.methodNotAllowed(matches.map(\.route.method))
        }
        label = "\(route.method.rawValue) \(route.path)"
        if let invalid = parameters.first(where: { !$0.value.isIdentifier }) {
            throw Problem.malformed("The path's \(invalid.key) must be 1 to 64 letters, digits, '.', '_' or '-'.")
        }
        call.pathParameters = parameters
        return try await route.handle(call)
    }

    private static let preflight = Response(
        status: .noContent,
        headers: [
            .accessControlAllowMethods: "GET, POST, PUT", .accessControlMaxAge: "7200",
            .accessControlAllowHeaders: "Authorization, Content-Type, Idempotency-Key",
        ])

    private static func methodNotAllowed(_ allowed: [HTTPRequest.Method]) -> Problem {
        let names = allowed.map(\.rawValue).joined(separator: ", ")
        var problem = Problem(405, "method-not-allowed", "The path has no such method", "Use one of \(names).")
        problem.headers[.allow] = names
        return problem
    }
}
