public import Primitives
internal import Synchronization

/// Counts of unusual call outcomes since the node started.
public struct CallFigures: Sendable, Equatable, WireValue {
    /// This node's calls to other nodes that are in flight.
    public var underWay: UInt64 = 0
    /// Calls that were not sent because the peer's credit window was full.
    public var windowsFull: UInt64 = 0
    /// Calls that a shard refused because too many records awaited their commit.
    public var overloaded: UInt64 = 0
    /// Calls that were dropped because their deadline had passed before they started.
    public var expired: UInt64 = 0
    /// Calls to other nodes that had no reply before their deadline.
    public var unanswered: UInt64 = 0
    /// Repeated requests that got a cached reply.
    public var repeated: UInt64 = 0
    /// Log lines about traced requests that were dropped (``TraceLimit``).
    public var tracesLeftOut: UInt64 = 0

    public init() {}

    public func encode(into writer: inout ByteWriter) {
        for number in [underWay, windowsFull, overloaded, expired, unanswered, repeated, tracesLeftOut] {
            writer.writeVariable(number)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        underWay = try reader.readVariable()
        windowsFull = try reader.readVariable()
        overloaded = try reader.readVariable()
        expired = try reader.readVariable()
        unanswered = try reader.readVariable()
        repeated = try reader.readVariable()
        tracesLeftOut = try reader.readVariable()
    }
}

/// Counts the calls that a node's shards refuse or answer from the cache; executed calls are not counted. All shards
/// share one instance, so counts survive when a shard moves away.
final class CallCounts: Sendable {
    private let overloaded = Atomic<Int>(0)
    private let expired = Atomic<Int>(0)
    private let repeated = Atomic<Int>(0)

    /// Counts a refused call.
    func refused(_ error: CallError) {
        switch error {
        case .notExecuted(.overloaded): overloaded.add(1, ordering: .relaxed)
        case .notExecuted(.expired): expired.add(1, ordering: .relaxed)
        case .notExecuted, .outcomeUnknown, .keyReused, .tooLarge, .malformed:
            break
        }
    }

    /// Counts a repeat of a request that is completed or in progress.
    func countRepeat() { repeated.add(1, ordering: .relaxed) }

    /// Copies the counters into the node's metrics.
    func fill(_ figures: inout CallFigures) {
        figures.overloaded = UInt64(overloaded.load(ordering: .relaxed))
        figures.expired = UInt64(expired.load(ordering: .relaxed))
        figures.repeated = UInt64(repeated.load(ordering: .relaxed))
    }
}
