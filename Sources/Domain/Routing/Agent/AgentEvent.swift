public import Primitives

/// What happened to an agent: the only way in which its state changes.
public enum AgentEvent: WireValue, Equatable {
    indirect case configured(AgentSettings)
    case presenceChanged(Presence, onQueue: Bool)
    /// `awarded(n, r)`.
    case awarded(Bid, reservation: UInt64)
    /// An ungranted award is given up.
    case awardDropped(reservation: UInt64)
    /// `reserved(n, k)`: rings. `replacing` names the award whose slot it takes.
    indirect case reserved(OfferedWork, replacing: UInt64?)
    case connected(Ticket, attempt: UInt32)
    /// Connected work is held, parked or taken up again.
    case handled(Ticket, Handling)
    /// The slot is free; with `wrapUp` it turns into after-contact work instead, until the given time.
    case freed(Ticket, attempt: UInt32, FreeReason, wrapUp: WrapUp?)
    case wrapUpEnded(Ticket, attempt: UInt32)
    /// No code is owed for this work any more: none will ever come, or it was given while the time for it goes on.
    case wrapUpWaived(Ticket, attempt: UInt32)
    /// The agent wants time after this contact.
    case wrapUpRequested(Ticket, attempt: UInt32)
    case reachChanged(Reach)
    /// Whether the agent talks with somebody whom no queue has sent.
    case directCall(Bool)

    /// After-contact work that is due; `until` is nil where only a code ends it.
    public struct WrapUp: WireValue, Equatable {
        public let until: Instant?

        init(until: Instant?) { self.until = until }
        public func encode(into writer: inout ByteWriter) { writer.write(until) }
        public init(from reader: inout ByteReader) throws(WireError) { until = try reader.readOptional() }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .configured(let settings):
            writer.write(UInt8(1))
            writer.write(settings)
        case .presenceChanged(let presence, let onQueue):
            writer.write(UInt8(2))
            writer.write(presence)
            writer.write(onQueue)
        case .awarded(let bid, let reservation):
            writer.write(UInt8(3))
            writer.write(bid)
            writer.write(reservation)
        case .awardDropped(let reservation):
            writer.write(UInt8(4))
            writer.write(reservation)
        case .reserved(let work, let replacing):
            writer.write(UInt8(5))
            writer.write(work)
            writer.write(optional: replacing)
        case .connected(let ticket, let attempt):
            writer.write(UInt8(6))
            writer.write(ticket)
            writer.write(attempt)
        case .freed(let ticket, let attempt, let reason, let wrapUp):
            writer.write(UInt8(7))
            writer.write(ticket)
            writer.write(attempt)
            writer.write(reason)
            writer.write(wrapUp)
        case .wrapUpEnded(let ticket, let attempt):
            writer.write(UInt8(8))
            writer.write(ticket)
            writer.write(attempt)
        case .wrapUpWaived(let ticket, let attempt):
            writer.write(UInt8(9))
            writer.write(ticket)
            writer.write(attempt)
        case .handled(let ticket, let handling):
            writer.write(UInt8(10))
            writer.write(ticket)
            writer.write(handling)
        case .reachChanged(let reach):
            writer.write(UInt8(11))
            writer.write(reach)
        case .wrapUpRequested(let ticket, let attempt):
            writer.write(UInt8(12))
            writer.write(ticket)
            writer.write(attempt)
        case .directCall(let isActive):
            writer.write(UInt8(13))
            writer.write(isActive)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .configured(try reader.read())
        case 2: self = .presenceChanged(try reader.read(), onQueue: try reader.readFlag())
        case 3: self = .awarded(try reader.read(), reservation: try reader.read(UInt64.self))
        case 4: self = .awardDropped(reservation: try reader.read(UInt64.self))
        case 5: self = .reserved(try reader.read(), replacing: try reader.readOptionalNumber())
        case 6: self = .connected(try reader.read(), attempt: try reader.read(UInt32.self))
        case 7:
            self = .freed(
                try reader.read(), attempt: try reader.read(UInt32.self), try reader.read(),
                wrapUp: try reader.readOptional())
        case 8: self = .wrapUpEnded(try reader.read(), attempt: try reader.read(UInt32.self))
        case 9: self = .wrapUpWaived(try reader.read(), attempt: try reader.read(UInt32.self))
        case 10: self = .handled(try reader.read(), try reader.read())
        case 11: self = .reachChanged(try reader.read())
        case 12: self = .wrapUpRequested(try reader.read(), attempt: try reader.read(UInt32.self))
        case 13: self = .directCall(try reader.readFlag())
        case let tag: throw .unknownTag("agent event", Int(tag))
        }
    }
}
