public import Primitives

/// A call that a node served for a traced request. It becomes one line of the node's log.
public struct TracedCall: Sendable, Equatable {
    /// The most bytes of an id that is logged.
    private static let textLimit = 128

    /// The trace of the request, and the span of this call.
    public let trace: TraceContext
    /// The span that the call came from.
    public let parent: UInt64
    /// For a list request, the kind and the key after which the list starts.
    public let entity: EntityID
    public let shard: ShardID
    public var command = ""
    /// The time from arrival at the node to the reply, including the wait for the commit.
    public var taken = TimeSpan.zero
    /// Nil if the entity replied, even with a refusal.
    public var error: CallError?
    /// The lines dropped since the previous one.
    public var leftOut: UInt64 = 0

    init(caller: TraceContext, span: UInt64, entity: EntityID, shard: ShardID) {
        trace = TraceContext(high: caller.high, low: caller.low, span: span)
        parent = caller.span
        self.entity = entity
        self.shard = shard
    }

    /// The fields of the log line.
    public var fields: [(name: String, value: String)] {
        let key = entity.kind != .identifier && Self.isSafeToLog(entity.key) ? entity.key : "(hidden)"
        var fields: [(name: String, value: String)] = [
            ("trace", trace.traceText), ("span", trace.spanText), ("parent", TraceContext.text(of: parent)),
            ("kind", entity.kind.description), ("key", key), ("shard", shard.description),
            ("command", command), ("microseconds", taken.microseconds.description),
            ("outcome", error == nil ? "done" : "error"),
        ]
        if let error { fields.append(("error", error.description)) }
        if leftOut > 0 { fields.append(("leftOut", leftOut.description)) }
        return fields
    }

    /// Whether an id from a client cannot be a mail address or phone number, and cannot forge a field or line.
    ///
    /// That holds for generated ids (a letter, a hyphen and 26 characters), and for names with at most four digits.
    public static func isSafeToLog(_ id: String) -> Bool {
        guard id.utf8.count <= textLimit else { return false }
        var (digits, separators) = (0, 0)
        for scalar in id.unicodeScalars {
            switch scalar {
            case "0"..."9": digits += 1
            case ".", "_", "-": separators += 1
            case "a"..."z", "A"..."Z": break
            default: return false
            }
        }
        return digits <= 4 || id.utf8.count == 28 && separators == 1 && id.dropFirst().first == "-"
    }
}
