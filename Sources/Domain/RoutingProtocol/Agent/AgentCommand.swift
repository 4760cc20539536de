public import Primitives

/// Everything that an agent is asked or told. Names are those of the offer protocol, section 3.
public enum AgentCommand: EntityCommand, Equatable {  // wire: since=23
    // From the queue, logged.
    indirect case reserve(OfferedWork)  // wire: tag=1
    indirect case granted(OfferedWork, reservation: UInt64)  // wire: tag=2
    case gone(reservation: UInt64, queue: QueueID, next: Bid?)  // wire: tag=3
    case connected(Ticket, attempt: UInt32)  // wire: tag=4
    case free(Ticket, attempt: UInt32, FreeReason)  // wire: tag=5
    /// The agent took part in a contact and is now its owner. `alerted` is the time for which the offer rang.
    case tookOver(QueueID, MediaType, alerted: TimeSpan)  // wire: tag=26 since=24
    // From the conversation, logged.
    case over(Ticket)  // wire: tag=6
    case wrappedUp(Ticket, attempt: UInt32, code: String)  // wire: tag=7
    case handled(Ticket, attempt: UInt32, Handling)  // wire: tag=16
    /// The agent wants time after this contact.
    case wrapUpRequested(Ticket, attempt: UInt32)  // wire: tag=22
    // From the conversation, soft.
    /// Nothing is known of it, and so no code can be given.
    case unknownConversation(Ticket)  // wire: tag=25
    // From the queue, soft.
    /// Of one queue and one medium, the highest first; at least one.
    case bids([Bid])  // wire: tag=8 0.limit=Bid.limit
    /// Bids for what the queue means to push in a moment: they keep lower work away, but the agent asks before it awards
    /// one of its own accord. None: those of before are taken back.
    case tentativeBids(QueueID, [Bid])  // wire: tag=24 1.limit=Bid.limit
    case announce(QueueID)  // wire: tag=9
    /// What the queue would give the agent were it free of other media; nil: nothing.
    case prospect(QueueID, Prospect?)  // wire: tag=21
    case statusAnswer(Ticket, attempt: UInt32, TicketStatus)  // wire: tag=10
    // Requests.
    case setPresence(Presence, onQueue: Bool)  // wire: tag=11
    /// The agent begins, or has ended, a call that no queue has sent.
    case directCall(Bool)  // wire: tag=23
    /// This session of the agent is open. Said again and again.
    case here(session: UInt64)  // wire: tag=17
    /// This session is closed.
    case left(session: UInt64)  // wire: tag=18
    /// Somebody looks after the agent without a session.
    case heartbeat  // wire: tag=19
    // Questions.
    case view  // wire: tag=12
    case figures  // wire: tag=20
    // From the node.
    indirect case configure(AgentSettings)  // wire: tag=13
    case due  // wire: tag=14
    case recovered(ShardID)  // wire: tag=15

    /// The session number of a single request, which keeps the agent connected only until its last session closes.
    public static let noSession = UInt64.max
    /// Renews every open session, including expired ones, after a jump of the test clock.
    public static let allSessions = UInt64.max - 1

    public typealias Reply = AgentReply
    public static var kind: EntityKind { .agent }
    public static var method: UInt16 { 3 }
    public var isRead: Bool { self == .view || self == .figures }
}

/// A queue's soft word that it has something for an agent; holds nothing.
public struct Bid: Sendable, Equatable, WireValue {  // wire: since=23
    /// The most that a queue bids an agent at a time.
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

/// The first that an agent could take of a queue were nothing of another medium in hand.
public struct Prospect: Sendable, Equatable, WireValue {  // wire: since=23
    public var bid: Bid
    public var waitingSince: Instant

    public init(_ bid: Bid, waitingSince: Instant) { (self.bid, self.waitingSince) = (bid, waitingSince) }
}

/// The queue's answer to `status?` about an attempt: true for ever when it says free.
public enum TicketStatus: Sendable, Equatable, WireValue {  // wire: since=23
    case current  // wire: tag=0
    case connected  // wire: tag=1
    case free(FreeReason)  // wire: tag=2
}

/// What an agent answers.
public enum AgentReply: EntityMessage, Equatable {  // wire: since=23
    case done  // wire: tag=0
    /// No agent of this id is configured.
    case unknown  // wire: tag=1
    /// On queue needs presence `available`.
    case presenceNotAvailable  // wire: tag=2
    indirect case view(AgentView)  // wire: tag=3
    case figures(AgentFigures)  // wire: tag=4
}

/// What may be told of an agent.
public struct AgentView: Sendable, Equatable, WireValue {  // wire: since=23
    public var settings: AgentSettings
    public var presence: Presence
    public var onQueue: Bool
    /// Talks with somebody whom no queue has sent.
    public var isInDirectCall: Bool
    public var notResponding: Bool
    public var idleSince: Instant
    /// Somebody sits at the desktop.
    public var isThere: Bool
    public var slots: [AgentSlot]  // wire: limit=ProtocolLimits.slots

    /// Whether one more of this medium and label could be offered.
    public func hasRoom(for media: MediaType, _ label: String?) -> Bool {
        onQueue && !notResponding && isThere && fits(media, label)
    }

    /// The media of which one more interaction without a label could be offered.
    public var freeMedia: [MediaType] {
        let isOnPhone = isInDirectCall && Utilization().overridden(by: settings.utilization).countsDirectCalls
        return MediaType.allCases.filter { hasRoom(for: $0, nil) && !(isOnPhone && [.voice, .callback].contains($0)) }
    }

    /// Whether one more fits beside what is in hand, whoever offers it.
    public func fits(_ media: MediaType, _ label: String?) -> Bool {
        Capacity(slots, Utilization().overridden(by: settings.utilization)).free(media, label) > 0
    }

    package init(
        settings: AgentSettings, presence: Presence, onQueue: Bool, isInDirectCall: Bool, notResponding: Bool,
        idleSince: Instant, isThere: Bool, slots: [AgentSlot]
    ) {
        (self.settings, self.presence, self.onQueue) = (settings, presence, onQueue)
        (self.isInDirectCall, self.notResponding) = (isInDirectCall, notResponding)
        (self.idleSince, self.isThere, self.slots) = (idleSince, isThere, slots)
    }
}
