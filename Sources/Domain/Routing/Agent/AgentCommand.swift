public import Primitives

/// Everything that an agent is asked or told. Names are those of the offer protocol, section 3.
public enum AgentCommand: EntityCommand, Equatable {
    // From the queue, logged.
    indirect case reserve(OfferedWork)
    indirect case granted(OfferedWork, reservation: UInt64)
    case gone(reservation: UInt64, queue: QueueID, next: Bid?)
    case connected(Ticket, attempt: UInt32)
    case free(Ticket, attempt: UInt32, FreeReason)
    // From the conversation, logged.
    case over(Ticket)
    case wrappedUp(Ticket, attempt: UInt32, code: String)
    case handled(Ticket, attempt: UInt32, Handling)
    /// The agent wants time after this contact.
    case wrapUpRequested(Ticket, attempt: UInt32)
    // From the conversation, soft.
    /// Nothing is known of it, and so no code can be given.
    case unknownConversation(Ticket)
    // From the queue, soft.
    /// Of one queue and one medium, the highest first; at least one.
    case bids([Bid])
    /// Bids for what the queue means to push in a moment: they keep lower work away, but the agent asks before it awards
    /// one of its own accord. None: those of before are taken back.
    case tentativeBids(QueueID, [Bid])
    case announce(QueueID)
    /// What the queue would give the agent were it free of other media; nil: nothing.
    case prospect(QueueID, Prospect?)
    case statusAnswer(Ticket, attempt: UInt32, TicketStatus)
    // Requests.
    case setPresence(Presence, onQueue: Bool)
    /// The agent begins, or has ended, a call that no queue has sent.
    case directCall(Bool)
    /// This session of the agent is open. Said again and again.
    case here(session: UInt64)
    /// This session is closed.
    case left(session: UInt64)
    /// Somebody looks after the agent without a session.
    case heartbeat
    // Questions.
    case view
    case figures
    // From the node.
    indirect case configure(AgentSettings)
    case due
    case recovered(ShardID)

    public typealias Reply = AgentReply
    public static var kind: EntityKind { .agent }
    public static var method: UInt16 { 3 }
    public var isRead: Bool { self == .view || self == .figures }
}

/// A queue's soft word that it has something for an agent; holds nothing.
public struct Bid: Sendable, Equatable, WireValue {
    /// The most that a queue bids an agent at a time.
    static let limit = 16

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

    public func encode(into writer: inout ByteWriter) {
        writer.write(queue)
        writer.write(ticket)
        writer.write(rank)
        writer.write(media)
        writer.write(label)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        queue = try reader.read()
        ticket = try reader.read()
        rank = try reader.read()
        media = try reader.read()
        label = try reader.readOptional()
    }
}

/// The first that an agent could take of a queue were nothing of another medium in hand.
public struct Prospect: Sendable, Equatable, WireValue {
    public var bid: Bid
    public var waitingSince: Instant

    public init(_ bid: Bid, waitingSince: Instant) { (self.bid, self.waitingSince) = (bid, waitingSince) }

    public func encode(into writer: inout ByteWriter) {
        writer.write(bid)
        writer.write(waitingSince)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        bid = try reader.read()
        waitingSince = try reader.readInstant()
    }
}

/// The queue's answer to `status?` about an attempt: true for ever when it says free.
public enum TicketStatus: Sendable, Equatable, WireValue {
    case current
    case connected
    case free(FreeReason)

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .current: writer.write(UInt8(0))
        case .connected: writer.write(UInt8(1))
        case .free(let reason):
            writer.write(UInt8(2))
            writer.write(reason)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 0: self = .current
        case 1: self = .connected
        case 2: self = .free(try reader.read())
        case let tag: throw .unknownTag("ticket status", Int(tag))
        }
    }
}

/// What an agent answers.
public enum AgentReply: EntityMessage, Equatable {
    case done
    /// No agent of this id is configured.
    case unknown
    /// On queue needs presence `available`.
    case presenceNotAvailable
    indirect case view(AgentView)
    case figures(AgentFigures)
}

/// What may be told of an agent.
public struct AgentView: Sendable, Equatable, WireValue {
    public var settings: AgentSettings
    public var presence: Presence
    public var onQueue: Bool
    /// Talks with somebody whom no queue has sent.
    public var isInDirectCall: Bool
    public var notResponding: Bool
    public var idleSince: Instant
    /// Somebody sits at the desktop.
    public var isThere: Bool
    public var slots: [AgentSlot]

    /// Whether one more of this medium and label could be offered.
    public func hasRoom(for media: MediaType, _ label: String?) -> Bool {
        onQueue && !notResponding && isThere && fits(media, label)
    }

    /// Whether one more fits beside what is in hand, whoever offers it.
    public func fits(_ media: MediaType, _ label: String?) -> Bool {
        Capacity(slots, Utilization().overridden(by: settings.utilization)).free(media, label) > 0
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(settings)
        writer.write(presence)
        writer.write(onQueue)
        writer.write(isInDirectCall)
        writer.write(notResponding)
        writer.write(idleSince)
        writer.write(isThere)
        writer.write(slots)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        settings = try reader.read()
        presence = try reader.read()
        onQueue = try reader.readFlag()
        isInDirectCall = try reader.readFlag()
        notResponding = try reader.readFlag()
        idleSince = try reader.readInstant()
        isThere = try reader.readFlag()
        slots = try reader.readList(limit: AgentState.slotLimit)
    }

    init(_ state: AgentState) {
        settings = state.settings
        presence = state.presence
        onQueue = state.onQueue
        isInDirectCall = state.isInDirectCall
        notResponding = state.notResponding
        idleSince = state.idleSince
        isThere = state.reach == .connected
        slots = state.slots
    }
}
