public import Primitives

/// What happened to an agent: the only way in which its state changes.
public enum AgentEvent: WireValue, Equatable {  // wire: since=23
    indirect case configured(AgentSettings)  // wire: tag=1
    case presenceChanged(Presence, onQueue: Bool)  // wire: tag=2
    /// `awarded(n, r)`.
    case awarded(Bid, reservation: UInt64)  // wire: tag=3
    /// An ungranted award is given up.
    case awardDropped(reservation: UInt64)  // wire: tag=4
    /// `reserved(n, k)`: rings. `replacing` names the award whose slot it takes.
    indirect case reserved(OfferedWork, replacing: UInt64?)  // wire: tag=5
    case connected(Ticket, attempt: UInt32)  // wire: tag=6
    /// Connected work is held, parked or taken up again.
    case handled(Ticket, Handling)  // wire: tag=10
    /// The slot is free; with `wrapUp` it turns into after-contact work instead, until the given time.
    case freed(Ticket, attempt: UInt32, FreeReason, wrapUp: WrapUp?)  // wire: tag=7
    case wrapUpEnded(Ticket, attempt: UInt32)  // wire: tag=8
    /// No code is owed for this work any more: none will ever come, or it was given while the time for it goes on.
    case wrapUpWaived(Ticket, attempt: UInt32)  // wire: tag=9
    /// The agent wants time after this contact.
    case wrapUpRequested(Ticket, attempt: UInt32)  // wire: tag=12
    case reachChanged(AgentConnectionState)  // wire: tag=11
    /// Whether the agent talks with somebody whom no queue has sent.
    case directCall(Bool)  // wire: tag=13
    /// Adds to the statistics for a queue and medium.
    indirect case counted(QueueID, MediaType, ContactCounts)  // wire: tag=14 since=24

    /// After-contact work that is due; `until` is nil where only a code ends it.
    public struct WrapUp: WireValue, Equatable {  // wire: since=23
        public let until: Instant?

        init(until: Instant?) { self.until = until }
    }
}
