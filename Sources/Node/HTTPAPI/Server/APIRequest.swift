import Cluster
import HummingbirdCore
internal import JSONDocuments
import Primitives
import Cryptography

/// A request that has passed its checks: who asks, for what, with which body.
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
    /// What calls carry: nothing unless the caller wants the request to be traced.
    let trace: TraceContext
    /// The transport, for answers that go on for long.
    let connection: Connection

    /// What a long answer needs of the request's connection.
    struct Connection: Sendable {
        let requestBody: RequestBody
        let peerAddress: @Sendable () -> String?
        let close: @Sendable () -> Void
        /// Calls back when the connection is closed; at once when it is already.
        let onClose: @Sendable (@escaping @Sendable () -> Void) -> Void
    }

    /// A name of the path's template; the route table makes sure that it is there.
    func parameter(_ name: String) -> String { parameters[name] ?? "" }

    /// A time in the query, if it has one of this name.
    func time(_ name: String) throws(Problem) -> Instant? {
        guard let text = query[name] else { return nil }
        guard let time = Timestamp.instant(text) else {
            throw .malformedQuery(name, Timestamp.expectation)
        }
        return time
    }

    /// The context of the call that this request amounts to.
    func context(keyed: Bool) -> CallContext {
        let key = idempotencyKey.map {
            // A client may have put anything into it, and it is kept for a day.
            RequestKey(
                scope: Base64URL.encode(Digest.of("\(principal.subject) \(method) \(path) \($0)")), body: bodyHash)
        }
        return CallContext(key: keyed ? key : nil, trace: trace)
    }
}
