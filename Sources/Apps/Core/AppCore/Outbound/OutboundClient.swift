import Foundation
import Synchronization

/// The HTTP client for URLs that users configure. It follows no redirect and uses no proxy, and it checks every address
/// against the ``AddressPolicy`` as it connects, so a DNS record cannot lead it into a private network.
package final class OutboundClient: Sendable {
    package struct Request: Sendable {
        package let method: String
        package let url: String
        package var headers: [String: String]
        package let body: [UInt8]?
        package var responseLimit = OutboundClient.responseLimit
        /// False opens a new connection, because libcurl resends a request if a reused one closes without a response.
        package var isSafeToRepeat = true
        /// Uses HTTP/2 also without TLS, where it cannot be negotiated.
        package var needsHTTP2 = false
        /// Only requests of the same pool share a connection. For a server that binds a connection to one account.
        package var pool = ""
        /// Makes libcurl sign the request with AWS Signature Version 4. The path must need no percent-encoding.
        package var awsKey: (id: String, secret: String, region: String, service: String)?

        package init(_ method: String, _ url: String, headers: [String: String], body: [UInt8]?) {
            self.method = method
            self.url = url
            self.headers = headers
            self.body = body
        }
    }

    package struct Response: Sendable {
        package let status: Int
        /// By name in lower case.
        package let headers: [String: String]
        /// At most the first ``Request/responseLimit`` bytes. The rest is not read.
        package let body: [UInt8]
        package let isTruncated: Bool
        /// The seconds that `Retry-After` asks for, or 0.
        package let retryAfter: Int
    }

    /// A request that got no complete response. The description never contains the URL's path or query.
    package struct Failure: Error, CustomStringConvertible {
        package let description: String
        package var isTimeout = false
        /// Whether the server may have received the request.
        package var wasSent = false
    }

    package static let responseLimit = 64 << 10
    /// Each request in flight occupies a thread; more fail at once.
    private static let requestLimit = 256
    /// Connections that stay open for later requests.
    private static let idleLimit = 64

    package let policy: AddressPolicy
    private let idle = Mutex<[OutboundConnection]>([])
    private let inFlight = Atomic(0)

    package init(policy: AddressPolicy) { self.policy = policy }

    /// Returns the response, whatever its status.
    /// - Parameter timeoutSeconds: covers everything from resolving the name to the last byte.
    /// - Throws: ``Failure``, or `CancellationError` about a second after the task is cancelled.
    package func post(
        _ body: [UInt8], to url: String, headers: [String: String], timeoutSeconds: Int
    ) async throws -> Response {
        try await send(Request("POST", url, headers: headers, body: body), within: .seconds(timeoutSeconds))
    }

    /// Sends a GET request, with the limits and errors of `post`.
    package func get(_ url: String, headers: [String: String], timeoutSeconds: Int) async throws -> Response {
        try await send(Request("GET", url, headers: headers, body: nil), within: .seconds(timeoutSeconds))
    }

    /// Sends a request with any method, with the errors of `post`.
    package func send(_ request: Request, within timeout: Duration) async throws -> Response {
        defer { inFlight.subtract(1, ordering: .relaxed) }
        guard inFlight.add(1, ordering: .relaxed).newValue <= Self.requestLimit else {
            throw Failure(description: "\(Self.requestLimit) other outbound requests are in flight")
        }
        let origin = Self.origin(of: request.url)
        let reused = idle.withLock { idle in
            idle.lastIndex { $0.origin == origin && $0.pool == request.pool }.map { idle.remove(at: $0) }
        }
        let connection = try reused ?? OutboundConnection(origin: origin, pool: request.pool, policy: policy)
        let response = try await connection.send(request, within: timeout)
        if !Task.isCancelled { idle.withLock { $0 = $0.suffix(Self.idleLimit - 1) + [connection] } }
        return response
    }

    /// Returns a URL's scheme, host and port.
    package static func origin(of url: String) -> String {
        url.split(maxSplits: 2) { $0 == "/" || $0 == "?" }.prefix(2).joined(separator: "//").lowercased()
    }
}
