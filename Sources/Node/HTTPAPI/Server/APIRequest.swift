import Cluster
import HummingbirdCore
internal import JSONDocuments
import Primitives
import Cryptography

/// A request that has passed validation, with its caller, target and body.
struct APIRequest: Sendable {
    let method: String
    /// As it was sent, percent-encoding included.
    var path: String
    /// The values of the template's names, decoded.
    var parameters: [String: String]
    let query: [String: String]
    var principal: Principal
    var body: JSONValue
    var bodyHash: UInt64
    var idempotencyKey: String?
    let ifMatch: String?
    let ifNoneMatch: String?
    let lastEventID: String?
    /// Whether the caller has checked what a change of configuration breaks, or accepts it.
    let isForced: Bool
    /// The trace context of its calls; empty unless the caller wants the request to be traced.
    let trace: TraceContext
    /// The connection, for long-lived responses.
    let connection: Connection

    /// The parts of a request's connection that a long-lived response needs.
    struct Connection: Sendable {
        let requestBody: RequestBody
        let peerAddress: @Sendable () -> String?
        let close: @Sendable () -> Void
        /// Calls back when the connection closes, or at once if it is closed already.
        let onClose: @Sendable (@escaping @Sendable () -> Void) -> Void
    }

    /// Returns a parameter of the path template. The route table guarantees that it exists.
    func parameter(_ name: String) -> String { parameters[name] ?? "" }

    /// A time in the query, if it has one of this name.
    func time(_ name: String) throws(Problem) -> Instant? {
        guard let text = query[name] else { return nil }
        guard let time = Timestamp.instant(text) else {
            throw .malformedQuery(name, Timestamp.expectation)
        }
        return time
    }

    /// Returns the context of the actor call that this request makes.
    func context(keyed: Bool) -> CallContext {
        let key = idempotencyKey.map {
            // The key is hashed: a client may have put anything into it, and it is stored for a day.
            RequestKey(
                scope: Base64URL.encode(Digest.of("\(principal.subject) \(method) \(path) \($0)")), body: bodyHash)
        }
        return CallContext(key: keyed ? key : nil, trace: trace)
    }
}
