import AppCore
import Foundation
package import HTTPTypes
import Hummingbird
package import JSONDocuments
import Logging
import NIOCore
import NIOEmbedded
import Synchronization
import TandemSDK
package import Testing

/// One client of the API, with a network address of its own and the session cookie that it was last given.
///
/// Its requests go straight to the `Dispatcher`. Paths are relative to `/api/v1`.
package final class Caller: Sendable {
    private struct BodyCollector: ResponseBodyWriter {
        let sink: AsyncStream<ByteBuffer>.Continuation

        func write(_ buffer: ByteBuffer) { sink.yield(buffer) }
        func finish(_ trailingHeaders: HTTPFields?) {}
    }

    private static let count = Atomic(0)
    private static let attemptLimit = 50

    private let dispatcher: Dispatcher
    private let channel = NIOAsyncTestingChannel()
    private let standardHeaders: HTTPFields
    private let session: Mutex<String?>

    init(_ installation: Installation, token: String? = nil, cookie: String? = nil, origin: String? = nil) throws {
        dispatcher = installation.dispatcher
        var headers: HTTPFields = [.origin: origin ?? "http://\(Installation.host)"]
        headers[.authorization] = token.map { "Bearer \($0)" }
        standardHeaders = headers
        session = Mutex(cookie)
        let number = Self.count.add(1, ordering: .relaxed).newValue
        channel.remoteAddress = try SocketAddress(ipAddress: "127.1.\(number >> 8 & 255).\(number & 255)", port: 1)
    }

    package var cookie: String? { session.withLock { $0 } }

    /// Makes one attempt, and returns whatever the server responds.
    package func send(
        _ method: HTTPRequest.Method, _ path: String, _ body: JSONValue? = nil, headers: HTTPFields = [:]
    ) async throws -> Reply {
        var headers = headers
        if body != nil { headers[.contentType] = "application/json" }
        return try await send(method, path, bytes: body?.encoded ?? [], headers: headers)
    }

    package func send(
        _ method: HTTPRequest.Method, _ path: String, bytes: [UInt8], headers: HTTPFields
    ) async throws -> Reply {
        var head = HTTPRequest(
            method: method, scheme: "http", authority: Installation.host, path: TandemClient.basePath + path,
            headerFields: standardHeaders + headers)
        head.headerFields[.cookie] = cookie.map { "\(Call.sessionCookie)=\($0)" }
        let response = try await dispatcher.respond(
            to: Request(head: head, body: .init(buffer: ByteBuffer(bytes: bytes))),
            context: AppContext(source: .init(channel: channel, logger: Logger(label: "test"))))
        if let match = response.headers[.setCookie]?.prefixMatch(of: /\w+=([^;]*)/) {
            session.withLock { $0 = match.1.isEmpty ? nil : String(match.1) }
        }
        let (pieces, sink) = AsyncStream.makeStream(of: ByteBuffer.self)
        try await response.body.write(BodyCollector(sink: sink))
        sink.finish()
        return Reply(
            request: "\(method) \(path)", status: response.status.code, headers: response.headers,
            body: await pieces.reduce(into: []) { $0 += $1.readableBytesView })
    }

    // These return the body, and end the test unless the request succeeds. They repeat it after 502, 503 and 504.

    package func get(_ path: String, at place: SourceLocation = #_sourceLocation) async throws -> JSONValue {
        try await call(.get, path, nil, place)
    }

    @discardableResult
    package func put(
        _ path: String, _ body: JSONValue, at place: SourceLocation = #_sourceLocation
    ) async throws -> JSONValue {
        try await call(.put, path, body, place)
    }

    @discardableResult
    package func post(
        _ path: String, _ body: JSONValue? = nil, at place: SourceLocation = #_sourceLocation
    ) async throws -> JSONValue {
        try await call(.post, path, body, place)
    }

    package func delete(_ path: String, at place: SourceLocation = #_sourceLocation) async throws {
        _ = try await call(.delete, path, nil, place)
    }

    private func call(
        _ method: HTTPRequest.Method, _ path: String, _ body: JSONValue?, _ place: SourceLocation
    ) async throws -> JSONValue {
        let headers: HTTPFields = method == .post ? [.named("Idempotency-Key"): UUID().uuidString] : [:]
        var reply = try await send(method, path, body, headers: headers)
        for _ in 1..<Self.attemptLimit where (502...504).contains(reply.status) {
            try await Task.sleep(for: .milliseconds(200))
            reply = try await send(method, path, body, headers: headers)
        }
        try #require((200..<300).contains(reply.status), "\(reply)", sourceLocation: place)
        return try reply.json
    }
}
