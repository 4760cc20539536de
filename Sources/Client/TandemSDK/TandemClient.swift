public import APIClient
import Foundation

/// A typed client of Tandem's HTTP API, with failover between nodes.
///
/// A request moves to another node when it was certainly not executed. If its outcome is unknown it is repeated only
/// when that is safe: a GET, or a request with an idempotency key. Copies share their connections.
public struct TandemClient: Sendable {
    /// Returns the bearer token for the next request, or nil to send none.
    public typealias TokenSource = @Sendable () throws -> String?

    public static let basePath = "/api/v1"
    /// No further attempt starts after this time.
    private static let retryWindow = Duration.seconds(10)
    /// The pause before each round of attempts after the first; a round tries each node once.
    private static let pauses: [Duration] = [.milliseconds(250), .seconds(1)]
    /// A large configuration batch is many commands, so it takes longer than any other request.
    private static let batchTimeout = Duration.seconds(110)

    let nodes: NodePool
    private var token: TokenSource
    private(set) var isReserved = false
    /// Returns headers for the next request, such as `traceparent`. The request's own headers take precedence.
    public var contextHeaders: @Sendable (_ method: String, _ target: String) -> [(String, String)] = { _, _ in [] }

    /// - Parameters:
    ///   - servers: addresses of nodes or of `tandem-apps`, as `http://host:port` or `https://host:port`.
    ///   - authorityFile: PEM file of the authority that signed the servers' certificates; nil for the system's.
    public init(servers: [String], token: String? = nil, authorityFile: String? = nil) {
        nodes = NodePool(servers: servers, authorityFile: authorityFile)
        self.token = { token }
    }

    /// Returns a client on the same connections that uses other credentials.
    public func authorized(by token: @escaping TokenSource) -> TandemClient {
        var copy = self
        copy.token = token
        return copy
    }

    /// Returns a client on a separate set of connections, which only the results of this method share.
    package func onReservedConnections() -> TandemClient {
        var copy = self
        copy.isReserved = true
        return copy
    }

    /// Sends a request and returns the response, whatever its status.
    /// - Parameters:
    ///   - target: the full path and query, percent-encoded.
    ///   - waitsWhenRateLimited: after a 429, repeats the request when `Retry-After` allows, for up to four seconds.
    ///     If every server is overloaded, it does so for up to ten.
    /// - Throws: ``TandemError`` if no node responded.
    public func send(
        _ method: String, _ target: String, body: [UInt8]? = nil, headers: [(String, String)] = [],
        waitsWhenRateLimited: Bool = true
    ) async throws -> APIResponse {
        let isRepeatable = method == "GET" || headers.contains { $0.0.lowercased() == "idempotency-key" }
        let context = contextHeaders(method, target).filter { name, _ in
            !headers.contains { $0.0.lowercased() == name.lowercased() }
        }
        let headers = headers + context + (try authorization())
        let timeout = target == Self.basePath + "/configuration/apply" ? Self.batchTimeout : Self.pollTimeout(target)
        let lane: NodePool.Lane = isReserved ? .reserved : timeout == nil ? .ordinary : .longRunning
        let deadline = ContinuousClock.now + Self.retryWindow
        var notExecuted: Result<APIResponse, TandemError> = .failure(.unavailable("no attempt was made"))
        // Once an attempt may have been executed, a later "not executed" must not hide that.
        var unknown: Result<APIResponse, TandemError>?
        var overloadPause: Duration?
        for var pause in [.zero] + Self.pauses where ContinuousClock.now < deadline {
            if let requested = overloadPause.take() {
                pause = requested * Double.random(in: 1...1.5)
                guard waitsWhenRateLimited, .now + pause < deadline else { break }
            }
            if pause > .zero { try await Task.sleep(for: pause) }
            for node in nodes.order() where ContinuousClock.now < deadline {
                do {
                    let response = try await nodes.client(of: node, in: lane).send(
                        method, target, body: body, headers: headers, waitsWhenRateLimited: waitsWhenRateLimited,
                        timeout: timeout)
                    switch response.status {
                    case 429: return try unknown?.get() ?? response
                    case 503 where (try? TandemJSON.decode(APIProblem.self, from: response.body))?.type == "overloaded":
                        notExecuted = .success(response)
                        overloadPause = response.retryAfter
                        continue
                    case 503: notExecuted = .success(response)
                    case 504: unknown = .success(response)
                    default: return response
                    }
                    nodes.probe(node)
                } catch APIClientError.notReachable(let reason) {
                    // A request that yields can wait in vain for a connection to a node that is only busy.
                    if APIClient.yieldTime > .zero { nodes.probe(node) } else { nodes.avoid(node) }
                    notExecuted = .failure(.unavailable(reason))
                } catch let error as APIClientError {
                    guard error.isOfConnection || error == .timedOut else {
                        throw TandemError.unexpectedResponse(error.description)
                    }
                    nodes.avoid(node)
                    if method == "GET" {
                        notExecuted = .failure(.unavailable(error.description))
                    } else {
                        unknown = .failure(.outcomeUnknown(error.description))
                    }
                }
                if let unknown, !isRepeatable { return try unknown.get() }
            }
        }
        return try (unknown ?? notExecuted).get()
    }

    /// Reads any resource. `path` is relative to ``basePath``, one element for each segment.
    public func get<Output: Decodable>(
        _ path: [String], query: KeyValuePairs<String, String?> = [:], as type: Output.Type = Output.self
    ) async throws -> Output {
        try Self.decode(try await send("GET", Self.target(path, query: query)))
    }

    /// Creates or replaces any resource.
    @discardableResult
    public func put<Output: Decodable>(
        _ path: [String], _ body: some Encodable, as type: Output.Type = Output.self
    ) async throws -> Output {
        try Self.decode(try await send("PUT", Self.target(path), body: try TandemJSON.encode(body)))
    }

    /// Sends any command. Without a `key` it uses a random one, so that its own retries have one effect.
    @discardableResult
    public func post<Output: Decodable>(
        _ path: [String], _ body: some Encodable = Empty(), key: String? = nil, as type: Output.Type = Output.self
    ) async throws -> Output {
        let headers = [Self.keyHeader(key)]
        return try Self.decode(
            try await send("POST", Self.target(path), body: try TandemJSON.encode(body), headers: headers))
    }

    /// Deletes any resource.
    @discardableResult
    public func delete<Output: Decodable>(
        _ path: [String], query: KeyValuePairs<String, String?> = [:], as type: Output.Type = Output.self
    ) async throws -> Output {
        try Self.decode(try await send("DELETE", Self.target(path, query: query)))
    }

    /// Returns what `read` returns, or nil if it is refused with 404.
    public func ifPresent<Value>(
        isolation: isolated (any Actor)? = #isolation, _ read: (TandemClient) async throws -> Value
    ) async throws -> Value? {
        do {
            return try await read(self)
        } catch let error as TandemError where error.status == 404 {
            return nil
        }
    }

    /// Reads a list that has only one page.
    func items<Item: Decodable & Sendable>(
        _ path: [String], query: KeyValuePairs<String, String?> = [:]
    ) async throws -> [Item] {
        try await get(path, query: query, as: Page<Item>.self).items
    }

    func patch<Output: Decodable>(_ path: [String], _ body: some Encodable) async throws -> Output {
        try Self.decode(try await send("PATCH", Self.target(path), body: try TandemJSON.encode(body)))
    }

    /// Posts a batch as JSON lines, and returns the lines of the response.
    func post<Output: Decodable>(lines: [[UInt8]], to target: String, key: String?) async throws -> [Output] {
        let newline = UInt8(ascii: "\n")
        let type = "application/x-ndjson"
        let response = try await send(
            "POST", target, body: lines.flatMap { $0 + [newline] },
            headers: [Self.keyHeader(key), ("Content-Type", type), ("Accept", type)])
        guard response.status == 200 else { throw TandemError(response) }
        return try response.body.split(separator: newline).map { try TandemJSON.decode(from: Array($0)) }
    }

    /// Returns a query value that is separated by commas, or nil for no items.
    static func list(_ items: [String]) -> String? { items.isEmpty ? nil : items.joined(separator: ",") }

    static func keyHeader(_ key: String?) -> (String, String) { ("Idempotency-Key", key ?? UUID().uuidString) }

    func authorization() throws -> [(String, String)] {
        try token().map { [("Authorization", "Bearer \($0)")] } ?? []
    }

    static func target(_ path: [String], query: KeyValuePairs<String, String?>...) -> String {
        let pairs = query.joined().compactMap { name, value in value.map { "\(name)=\(escaped($0))" } }
        return ([basePath] + path.map(escaped)).joined(separator: "/")
            + (pairs.isEmpty ? "" : "?" + pairs.joined(separator: "&"))
    }

    /// Percent-encodes everything but the unreserved characters of RFC 3986.
    private static func escaped(_ text: String) -> String {
        var result = ""
        for byte in text.utf8 {
            switch Unicode.Scalar(byte) {
            case "a"..."z", "A"..."Z", "0"..."9", "-", ".", "_", "~": result.unicodeScalars.append(Unicode.Scalar(byte))
            default: result += (byte < 16 ? "%0" : "%") + String(byte, radix: 16, uppercase: true)
            }
        }
        return result
    }

    static func decode<Output: Decodable>(_ response: APIResponse) throws -> Output {
        guard response.status < 300 else { throw TandemError(response) }
        do {
            return try TandemJSON.decode(from: response.body.isEmpty ? Array("{}".utf8) : response.body)
        } catch {
            throw TandemError.unexpectedResponse("\(error)")
        }
    }
}
