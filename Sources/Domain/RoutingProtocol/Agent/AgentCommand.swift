public import Primitives

/// The commands of an agent. Their names follow offer-protocol section 3.
public enum AgentCommand: EntityCommand, Equatable {  // wire: since=23
    // From the queue, logged.
    indirect case reserve(OfferedWork)  // wire: tag=1
    indirect case granted(OfferedWork, reservation: UInt64)  // wire: tag=2
    case gone(reservation: UInt64, queue: QueueID, next: Bid?)  // wire: tag=3
    case connected(Ticket, attempt: UInt32)  // wire: tag=4
    case free(Ticket, attempt: UInt32, FreeReason)  // wire: tag=5
    /// The agent took part in a contact and is now its owner. `alerted` is the time for which the offer rang.
    case tookOver(QueueID, MediaType, alerted: TimeSpan)  // wire: tag=26 since=24
    /// The conversation was snoozed, so the contact ends without after-contact work.
    case snoozed(Ticket, attempt: UInt32)  // wire: tag=28 since=25
    // From the conversation, logged.
    case over(Ticket)  // wire: tag=6
    case wrappedUp(Ticket, attempt: UInt32, code: String)  // wire: tag=7
    case handled(Ticket, attempt: UInt32, Handling)  // wire: tag=16
    /// The agent requested after-contact work for this contact.
    case wrapUpRequested(Ticket, attempt: UInt32)  // wire: tag=22
    // From the conversation, soft.
    /// The conversation does not exist, so no wrap-up code can come.
    case unknownConversation(Ticket)  // wire: tag=25
    // From the queue, soft.
    /// Bids from one queue and in one medium, highest first. The agent sends itself an empty list to end its window.
    case bids([Bid])  // wire: tag=8 0.limit=Bid.limit
    /// Bids for tickets that the queue is about to push. They block lower pushes, but the agent asks for a firm bid
    /// before it awards one on its own initiative. An empty list withdraws the earlier ones.
    case tentativeBids(QueueID, [Bid])  // wire: tag=24 1.limit=Bid.limit
    case announce(QueueID)  // wire: tag=9
    /// This queue routes by scores, and needs the occupancy in the agent's snapshots from now on.
    case reportOccupancy(QueueID)  // wire: tag=29 since=25
    /// The ticket that the agent would get if it had no work of other media; nil if there is none.
    case prospect(QueueID, Prospect?)  // wire: tag=21
    case statusAnswer(Ticket, attempt: UInt32, TicketStatus)  // wire: tag=10
    // Requests.
    case setPresence(Presence, onQueue: Bool, awayReason: String? = nil)  // wire: tag=11 awayReason.since=25
    /// Replaces the pause of this name. One without queues ends it.
    case pause(QueuePause)  // wire: tag=30 since=25
    /// The agent began or ended a call that no queue routed.
    case directCall(Bool)  // wire: tag=23
    /// This session of the agent is open. Sent periodically.
    case here(session: UInt64)  // wire: tag=17
    /// This session is closed.
    case left(session: UInt64)  // wire: tag=18
    /// A sign of life from a client without a session.
    case heartbeat  // wire: tag=19
    // Queries.
    case view  // wire: tag=12
    case figures  // wire: tag=20
    // From the node.
    indirect case configure(AgentSettings)  // wire: tag=13
    case due  // wire: tag=14
    case recovered(ShardID)  // wire: tag=15
    /// Soft messages to these shards may have been lost.
    case repeatTo([ShardID])  // wire: tag=27 since=25 0.limit=ProtocolLimits.shards

    /// The session number of a single request, which keeps the agent connected only until its last session closes.
    public static let noSession = UInt64.max
    /// Renews every open session, including expired ones, after a jump of the test clock.
    public static let allSessions = UInt64.max - 1

    public typealias Reply = AgentReply
    public static var kind: EntityKind { .agent }
    public static var method: UInt16 { 3 }
    public var isRead: Bool { self == .view || self == .figures }
}

/// A queue's soft message that it has a ticket for an agent. It reserves nothing.
public struct Bid: Sendable, Equatable, WireValue {  // wire: since=23
    /// The most bids that a queue sends an agent at a time.
    package static let limit = 16

    public var queue: QueueID
    public var ticket: Ticket
    public var rank: Rank
    public var media: MediaType
    public var label: String?

    public init(queue: QueueID, ticket: Ticket, rank: Rank, media: MediaType, label: String? = nil) {
        self.label = label
        self.queue = queue
        self.ticket = ticket
        self.rank = rank
        self.media = media
    }
}

/// The best ticket of a queue that an agent could take if it had no work of other media.
public struct Prospect: Sendable, Equatable, WireValue {  // wire: since=23
    public var bid: Bid
    public var waitingSince: Instant

    public init(_ bid: Bid, waitingSince: Instant) {
        self.bid = bid
        self.waitingSince = waitingSince
    }
}

/// The queue's reply to `status?` about an attempt. A reply of `free` stays true for ever.
public enum TicketStatus: Sendable, Equatable, WireValue {  // wire: since=23
    case current  // wire: tag=0
    case connected  // wire: tag=1
    case free(FreeReason)  // wire: tag=2
}

/// The reply of an agent.
public enum AgentReply: EntityMessage, Equatable {  // wire: since=23
    case done  // wire: tag=0
    /// No agent with this id is configured.
    case unknown  // wire: tag=1
    /// Going on queue requires the presence `available`.
    case presenceNotAvailable  // wire: tag=2
    indirect case view(AgentView)  // wire: tag=3
    case figures(AgentFigures)  // wire: tag=4
    case tooManyPauses  // wire: tag=5 since=25
}

/// The state of an agent, as queries return it.
public struct AgentView: Sendable, Equatable, WireValue {  // wire: since=23
    public var settings: AgentSettings
    public var presence: Presence
    public var onQueue: Bool
    /// Whether the agent is in a call that no queue routed.
    public var isInDirectCall: Bool
    public var notResponding: Bool
    public var idleSince: Instant
    /// Whether the agent's desktop is connected.
    public var isThere: Bool
    public var slots: [AgentSlot]  // wire: limit=ProtocolLimits.slots
    public var awayReason: String?  // wire: since=25
    public var pauses: [QueuePause] = []  // wire: since=25 limit=QueuePause.limit

    /// Returns whether one more interaction with this medium and label could be offered.
    public func hasRoom(for media: MediaType, _ label: String?) -> Bool {
        onQueue && !notResponding && isThere && fits(media, label)
    }

    /// The media of which one more interaction without a label could be offered.
    public var freeMedia: [MediaType] {
        let isOnPhone = isInDirectCall && Utilization().overridden(by: settings.utilization).countsDirectCalls
        return MediaType.allCases.filter { hasRoom(for: $0, nil) && !(isOnPhone && [.voice, .callback].contains($0)) }
    }

    /// Returns whether the agent could be offered such an interaction once the assigned work has ended.
    package func takes(_ media: MediaType, _ label: String?) -> Bool {
        let empty = Capacity([], Utilization().overridden(by: settings.utilization))
        return onQueue && !notResponding && empty.free(media, label) > 0
    }

    /// Returns whether one more interaction fits beside the assigned work. Ignores the agent's availability.
    public func fits(_ media: MediaType, _ label: String?) -> Bool {
        Capacity(slots, Utilization().overridden(by: settings.utilization)).free(media, label) > 0
    }

    package init(
        settings: AgentSettings, presence: Presence, onQueue: Bool, isInDirectCall: Bool, notResponding: Bool,
        idleSince: Instant, isThere: Bool, slots: [AgentSlot]
    ) {
        self.settings = settings
        self.presence = presence
        self.onQueue = onQueue
        self.isInDirectCall = isInDirectCall
        self.notResponding = notResponding
        self.idleSince = idleSince
        self.isThere = isThere
        self.slots = slots
    }
}
