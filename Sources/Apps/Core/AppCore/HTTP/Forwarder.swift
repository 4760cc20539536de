import APIClient
import ConfigurationBatches
import HTTPTypes
import Hummingbird
import JSONDocuments
import NIOCore
import ServiceLifecycle
import TandemSDK

/// Passes a request for one of the cluster's routes to a live node, with the caller's own rights.
enum Forwarder {
    /// The limit for a caller whose credentials this server has verified; batches can be this large.
    private static let bodyLimit = 16 << 20
    private static let unverifiedBodyLimit = 1 << 20
    private static let requestHeaders: Set<String> = [
        "accept", "content-type", "idempotency-key", "if-match", "if-none-match", "last-event-id", "tandem-position",
        "traceparent", "tracestate",
    ]
    /// Headers that describe the connection to the node, not the response.
    private static let hopHeaders: Set<String> = [
        "connection", "content-length", "date", "keep-alive", "transfer-encoding",
    ]

    static func isEventStream(_ request: Request) -> Bool {
        request.method == .get && request.uri.path == TandemClient.basePath + "/events"
    }

    /// Whether a request to a node starts a conversation or changes a message.
    static func concernsMessage(method: String, target: String) -> Bool {
        let path = target.dropFirst(TandemClient.basePath.count).prefix { $0 != "?" }.split(separator: "/")
        return method != "GET" && path.first == "conversations" && (path.count == 1 || path.contains("messages"))
    }

    static func forward(_ call: Call, at segments: [String]) async throws -> Response {
        let request = call.request
        let target = request.uri.string
        guard target.hasPrefix("/"), target.utf8.allSatisfy({ $0 > 0x20 && $0 < 0x7F }) else {
            throw Problem.malformed("The path and query must be percent-encoded ASCII.")
        }
        let (client, limit, user) = try await client(for: call)
        let hasTrace = Trace(traceparent: request.headers[.traceparent]) != nil
        let headers = request.headers
            .filter { requestHeaders.contains($0.name.canonicalName) && (hasTrace || $0.name != .traceparent) }
            .map { ($0.name.rawName, $0.value) }
        if isEventStream(request) {
            let watch = hasLocalCredentials(call) ? CredentialWatch(call, of: try await call.principal()) : nil
            return stream(try await client.stream(target, headers: headers), until: request.body, or: watch)
        }
        let body = await preparedTransfer(call, body: try await call.bytes(limit: limit), by: client)
        await prepareErasure(call)
        try await prepareDeletion(call, body: body)
        try await prepareRetention(call, body: body)
        let method = request.method == .head ? .get : request.method
        func send(with client: TandemClient) async throws -> APIResponse {
            try await client.send(
                method.rawValue, target, body: body.isEmpty ? nil : body, headers: headers, waitsWhenRateLimited: false)
        }
        return try await call.guarded(at: segments, forwarding: body) {
            let response =
                if method == .get, let user, let conversation = conversation(in: request.uri.path) {
                    try await call.services.reading(
                        conversation, as: user, isRefusal: { [403, 404].contains($0.status) }, send)
                } else {
                    try await send(with: client)
                }
            if request.uri.path == TandemClient.basePath + "/organization" {
                call.services.organizationZone.invalidate()
            }
            if response.status < 300 { await noteOrganization(call, body: body) }
            return Response(
                status: .init(code: response.status), headers: fields(of: response),
                body: .init(byteBuffer: ByteBuffer(bytes: response.body)))
        }
    }

    /// Returns the conversation or work item that a path is about.
    private static func conversation(in path: String) -> String? {
        let parts = path.dropFirst(TandemClient.basePath.count).split(separator: "/")
        return parts.count > 1 && ["conversations", "workitems"].contains(parts[0]) ? String(parts[1]) : nil
    }

    /// Returns the body with the features' additions, if the request is a transfer. Routing does not depend on them.
    private static func preparedTransfer(_ call: Call, body: [UInt8], by client: TandemClient) async -> [UInt8] {
        guard call.request.method == .post, let id = conversation(in: call.request.uri.path), id.isIdentifier,
            call.request.uri.path == "\(TandemClient.basePath)/conversations/\(id)/transfer"
        else { return body }
        let services = call.services
        var prepared = body
        for preparer in services.providers(of: (any TransferPreparer.Type).self) {
            guard let json = try? JSONParser.parse(prepared) else { break }
            let changed = try? await services.failingFast {
                try await preparer.prepareTransfer(of: id, body: json, by: client, services)
            }
            prepared = changed?.encoded ?? prepared
        }
        return prepared
    }

    /// Lets the features read a customer one last time, if the request is to erase it.
    private static func prepareErasure(_ call: Call) async {
        let prefix = TandemClient.basePath + "/customers/"
        guard call.request.method == .delete, call.request.uri.path.hasPrefix(prefix) else { return }
        let customer = String(call.request.uri.path.dropFirst(prefix.count))
        guard !customer.contains("/"), (try? await call.principal())?.has(.exportCustomers) == true else { return }
        for data in call.services.personalData { await data.willErase(customer: customer) }
    }

    /// Lets the features copy the rules, if the request may delete some.
    private static func prepareDeletion(_ call: Call, body: [UInt8]) async throws {
        let path = call.request.uri.path.dropFirst(TandemClient.basePath.count).split(separator: "/").map(String.init)
        guard path.count == 2, call.request.method == .delete || path == ["configuration", "apply"],
            let user = try? await call.principal()
        else { return }
        var entries = [ApplyRequest.Entry(kind: path[0], id: path[1], document: nil)]
        if body.firstRange(of: Array("\"delete\"".utf8)) != nil,
            let json = try? JSONParser.parse(body, valueLimit: JSONParser.valueLimit(forBytes: bodyLimit))
        {
            entries = ApplyRequest(json: json).entries
        }
        try await call.services.willApply(entries, by: user)
    }

    /// Gives the cluster all protections, if the request may set its period of conversations.
    private static func prepareRetention(_ call: Call, body: [UInt8]) async throws {
        let path = call.request.uri.path.dropFirst(TandemClient.basePath.count)
        guard path == "/organization" || path == "/configuration/apply",
            body.firstRange(of: Array("conversationDays".utf8)) != nil,
            (try? await call.principal())?.clusterRoles.contains(.admin) == true
        else { return }
        try await call.services.publishProtections()
    }

    /// Makes the organization outlast a restore, if the request may have set its periods or masking.
    private static func noteOrganization(_ call: Call, body: [UInt8]) async {
        let path = call.request.uri.path.dropFirst(TandemClient.basePath.count)
        guard path == "/organization" || path == "/configuration/apply",
            Services.lastingOrganizationFields.contains(where: { body.firstRange(of: Array($0.utf8)) != nil })
        else { return }
        await call.services.noteOrganization()
    }

    /// Whether the caller relies on a session or an OAuth client's token, which only the applications can check.
    private static func hasLocalCredentials(_ call: Call) -> Bool {
        if let token = call.bearerToken { return token.hasPrefix(Call.accessTokenPrefix) }
        return !(isEventStream(call.request) && call.request.uri.queryParameters.has("ticket"))
    }

    /// The nodes decide about other tokens themselves, since they may trust keys that this server does not know.
    private static func client(for call: Call) async throws -> (TandemClient, limit: Int, signedIn: Principal?) {
        if hasLocalCredentials(call) {
            let user = try await call.principal()
            try call.applyRateLimit(for: user)
            return (call.services.cluster.client(for: user), bodyLimit, user)
        }
        let user = try? await call.principal()
        try call.applyRateLimit(for: user)
        let limit = user == nil ? unverifiedBodyLimit : bodyLimit
        return (call.services.cluster.client(token: call.bearerToken), limit, nil)
    }

    /// Ends as soon as the client leaves, because an agent's event stream is its session.
    private static func stream(
        _ upstream: TandemClient.StreamedResponse, until requestBody: RequestBody, or watch: CredentialWatch?
    ) -> Response {
        let body = ResponseBody { writer in
            let (chunks, sink) = AsyncStream.makeStream(of: ByteBuffer.self, bufferingPolicy: .bufferingOldest(256))
            let reading = Task {
                defer { sink.finish() }
                for try await case .body(let chunk) in upstream.parts {
                    guard case .enqueued = sink.yield(chunk) else { return }
                }
            }
            defer { reading.cancel() }
            let watching = watch?.start { _ in sink.finish() }
            defer { watching?.cancel() }
            var out = writer
            try await withGracefulShutdownHandler {
                try await requestBody.consumeWithInboundCloseHandler { _ in
                    for await chunk in chunks { try await out.write(chunk) }
                } onInboundClosed: {
                    sink.finish()
                }
            } onGracefulShutdown: {
                sink.finish()
            }
            try await out.finish(nil)
        }
        return Response(status: .init(code: upstream.head.status), headers: fields(of: upstream.head), body: body)
    }

    private static func fields(of response: APIResponse) -> HTTPFields {
        var fields = HTTPFields()
        for (name, value) in response.headers {
            guard let name = HTTPField.Name(name), !hopHeaders.contains(name.canonicalName) else { continue }
            fields.append(HTTPField(name: name, value: value))
        }
        return fields
    }
}
