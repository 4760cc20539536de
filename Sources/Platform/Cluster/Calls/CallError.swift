public import Primitives

/// The reason why a call has no reply. Each case states whether anything may have changed.
public enum CallError: Error, Sendable, Equatable, CustomStringConvertible {
    /// Nothing was done and nothing changed: try again later.
    case notExecuted(NotExecuted)
    /// The command may have been executed. Retry with the same key, or read the state.
    case outcomeUnknown(String)
    /// The idempotency key was used for another request; nothing changed.
    case keyReused
    /// The command's events do not fit in a log record. Nothing changed, and a retry does not help.
    case tooLarge(bytes: UInt64)
    /// The receiver cannot decode the call, or the caller its reply; nothing changed.
    case malformed(String)

    public enum NotExecuted: UInt8, Sendable, CustomStringConvertible {
        case notConnected = 0
        case overloaded = 1
        case expired = 2
        case notHere = 3
        /// Format 24.
        case unreadable = 4

        public var description: String {
            switch self {
            case .notConnected: "the node that leads this shard is not reachable"
            case .overloaded: "too many calls are under way"
            case .expired: "the deadline passed before the call was taken up"
            case .notHere: "the node asked does not lead this shard"
            case .unreadable: "no reachable replica can read the archive file that holds it"
            }
        }
    }

    public var description: String {
        switch self {
        case .notExecuted(let reason): "not executed: \(reason); nothing changed, try again"
        case .outcomeUnknown(let reason): "the outcome is unknown: \(reason); try again with the same key"
        case .keyReused: "this idempotency key was used for another request; nothing changed"
        case .tooLarge(let bytes): "it would log \(bytes) bytes, more than fits; nothing changed"
        case .malformed(let detail): "malformed: \(detail); nothing changed"
        }
    }
}

/// An idempotency key: a repeated external request has one effect and gets the same reply.
public struct RequestKey: Sendable, Hashable, WireValue {
    /// Principal, method, path and the client's key. It must not start with `@`, which shards reserve.
    public let scope: String
    /// Hash of the body: the same scope with another body is refused.
    public let body: UInt64

    public init(scope: String, body: UInt64) {
        self.scope = scope
        self.body = body
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(scope)
        writer.write(body)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        scope = try reader.readString()
        body = try reader.read(UInt64.self)
    }
}

/// The metadata that accompanies a call's command.
public struct CallContext: Sendable {
    public var key: RequestKey?
    /// How long the caller waits, retries included.
    public var timeout: TimeSpan
    public var trace: TraceContext

    public init(key: RequestKey? = nil, timeout: TimeSpan = .seconds(5), trace: TraceContext = .none) {
        self.key = key
        self.timeout = timeout
        self.trace = trace
    }

    /// The context of the current task; distributed methods take only their command.
    @TaskLocal public static var current = CallContext()
}

/// A command for an entity: typed if it comes from this node, encoded if it comes from another.
public enum CommandInput: Sendable {
    case typed(any EntityCommand)
    case bytes(method: UInt16, [UInt8])
}

/// The reply to a call: typed if it was decided on this node, encoded if it comes from another.
public enum CallReply: Sendable {
    case typed(any EntityMessage)
    case bytes([UInt8])
}

/// The destination of a call's reply.
public enum ReplySlot: Sendable {
    case nobody
    case local(@Sendable (Result<CallReply, CallError>) -> Void)
    case remote(NodeID, request: UInt64)
}
