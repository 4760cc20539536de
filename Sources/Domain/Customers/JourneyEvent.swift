public import Primitives

/// An event in a customer's journey, on any channel.
public struct JourneyEvent: Sendable, Equatable, WireValue {
    /// The types that conversations produce. Other sources may use further types.
    public enum Kind: String, Sendable, CaseIterable {
        case customerStartEvent, customerEndEvent, acdStartEvent, acdEndEvent, userStartEvent, userEndEvent, wrapUpEvent
        case afterCallWorkEvent, outboundInitEvent, contactUpdateEvent, flowStartEvent, flowEndEvent
        case customerConfirmedEvent
    }

    public static let longestType = 64
    public static let attributeLimit = 20
    private static let unverifiedMark = Attribute("unverified", "true")

    /// For example `customerStartEvent`.
    public let type: String
    public let time: Instant
    public let conversation: ConversationID?
    /// Empty while the event is sealed.
    public private(set) var attributes: [Attribute]
    /// The attributes, encrypted with the customer's keys. Empty if the event is not sealed.
    private var seal: [UInt8] = []
    /// The time from which no reader receives it (``EventType``). If nil, it is retained as long as the journey.
    public let until: Instant?

    public init(
        _ type: String, at time: Instant, of conversation: ConversationID? = nil, _ attributes: [Attribute] = [],
        until: Instant? = nil
    ) {
        self.type = type
        self.time = time
        self.conversation = conversation
        self.attributes = attributes
        self.until = until
    }

    /// Whether its conversation started with an unverified link. This outlasts the conversation's retention.
    public var isUnverified: Bool { attributes.contains(Self.unverifiedMark) }

    package mutating func markUnverified() { attributes.append(Self.unverifiedMark) }

    public func isOver(at now: Instant) -> Bool { until.map { $0 <= now } ?? false }

    public func encode(into writer: inout ByteWriter) {
        writer.write(type)
        writer.write(time)
        writer.write(conversation)
        writer.write(attributes)
        writer.write(until)
        writer.write(bytes: seal)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        type = try reader.readString()
        time = try reader.readInstant()
        conversation = try reader.readOptional()
        attributes = try reader.readList(limit: Self.attributeLimit)
        until = try reader.readOptional()
        seal = try reader.readBytes()
    }
}

/// Sealing: the attributes of external events can be read only with the customer's keys.
extension JourneyEvent {
    public var isSealed: Bool { !seal.isEmpty }

    /// Encrypts the attributes. If the key no longer exists, the event has expired and its attributes are dropped.
    public func sealed(with keys: CustomerKeys, by sealer: any Sealer) -> JourneyEvent {
        guard !attributes.isEmpty else { return self }
        var event = self
        event.seal = keys.key(of: self).map { sealer.seal(details, with: $0) } ?? []
        event.attributes = []
        return event
    }

    /// Decrypts the attributes. Returns the event unchanged if the keys cannot open it.
    public func opened(with keys: CustomerKeys, by sealer: any Sealer) -> JourneyEvent {
        guard isSealed, let details = keys.key(of: self).flatMap({ sealer.open(seal, with: $0) }),
            let attributes = try? Self.attributes(in: details)
        else { return self }
        return JourneyEvent(type, at: time, of: conversation, attributes, until: until)
    }

    private var details: [UInt8] {
        var writer = ByteWriter()
        writer.write(attributes)
        return writer.bytes
    }

    private static func attributes(in details: [UInt8]) throws(WireError) -> [Attribute] {
        var reader = ByteReader(details)
        let attributes = try reader.readList(Attribute.self, limit: attributeLimit)
        try reader.finish()
        return attributes
    }

    /// Returns the encoding for the archive (docs/log-format.md).
    public func archived() -> Archived {
        var writer = ByteWriter()
        writer.write(type)
        writer.write(time)
        writer.write(conversation)
        writer.write(until)
        writer.write(isSealed)
        writer.write(bytes: isSealed ? seal : details)
        return Archived(at: time, writer.bytes)
    }

    public init(archived bytes: [UInt8]) throws(WireError) {
        var reader = ByteReader(bytes)
        let (type, time) = (try reader.readString(), try reader.readInstant())
        let conversation = try reader.readOptional(ConversationID.self)
        let until = try reader.readOptional(Instant.self)
        let isSealed = try reader.readFlag()
        let content = try reader.readBytes()
        try reader.finish()
        self.init(type, at: time, of: conversation, isSealed ? [] : try Self.attributes(in: content), until: until)
        if isSealed { seal = content }
    }
}

/// The effect of a conversation on its customer's recent history.
public enum ContactStep: Sendable, Equatable, WireValue {
    case began(ConversationID, treatment: String?)
    /// `agent` is the last agent who talked with the customer, if any.
    case ended(ConversationID, isAbandoned: Bool, agent: AgentID?)
    /// The conversation was lost with its shard's log.
    case lost(ConversationID)
    case unlinked(RemovedLink)
    /// The centre reopened the conversation, so its next end is no further contact.
    case resumed(ConversationID)

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .began(let conversation, let treatment):
            writer.write(UInt8(1))
            writer.write(conversation)
            writer.write(treatment)
        case .ended(let conversation, let isAbandoned, let agent):
            writer.write(UInt8(2))
            writer.write(conversation)
            writer.write(isAbandoned)
            writer.write(agent)
        case .lost(let conversation):
            writer.write(UInt8(3))
            writer.write(conversation)
        case .unlinked(let link):
            writer.require(.v25)
            writer.write(UInt8(4))
            writer.write(link)
        case .resumed(let conversation):
            writer.require(.v25)
            writer.write(UInt8(5))
            writer.write(conversation)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .began(try reader.read(), treatment: try reader.readOptional())
        case 2:
            self = .ended(try reader.read(), isAbandoned: try reader.readFlag(), agent: try reader.readOptional())
        case 3: self = .lost(try reader.read())
        case 4: self = .unlinked(try reader.read())
        case 5: self = .resumed(try reader.read())
        case let tag: throw .unknownTag("contact step", Int(tag))
        }
    }
}

/// A summary of a customer's last days for rules and agents, updated as events arrive.
public struct RecentHistory: Sendable, Equatable, WireValue {
    /// The number of events that an offer shows.
    public static let eventCount = 10
    /// How far back contacts count.
    public static let lookBack = TimeSpan.seconds(7 * 86_400)
    private static let contactLimit = 50

    struct Contact: Sendable, Equatable, WireValue {
        enum Outcome: UInt8 {
            case finished, abandoned
            /// The end of a conversation that the centre had reopened. It counts only for the last agent.
            case followedUp
        }

        let ended: Instant
        let outcome: Outcome
        /// The last agent who talked with the customer.
        let agent: AgentID?
    }

    /// Newest last. The archive has all events.
    public private(set) var events: [JourneyEvent] = []
    /// Conversations that have not ended, the oldest first.
    public private(set) var open: [ConversationID] = []
    /// The open conversations that the centre reopened.
    package private(set) var resumed: [ConversationID] = []
    private var contacts: [Contact] = []
    public private(set) var lastTreatment: String?
    private var removed: [RemovedLink] = []

    public init() {}

    mutating func take(_ entries: [JourneyEvent], _ step: ContactStep?, at time: Instant) {
        events = Array((events + entries).sorted { $0.time < $1.time }.suffix(Self.eventCount))
        switch step {
        case .began(let conversation, let treatment):
            // After a restore a conversation registers again, and is then still a resumed one.
            if open.contains(conversation) { resumed.removeAll { $0 == conversation } }
            open = open.suffix(Self.contactLimit - 1) + [conversation]
            lastTreatment = treatment ?? lastTreatment
            removed.removeAll { $0.conversation == conversation }
        case .resumed(let conversation):
            open = open.suffix(Self.contactLimit - 1) + [conversation]
            resumed = resumed.suffix(Self.contactLimit - 1) + [conversation]
        case .ended(let conversation, let isAbandoned, let agent):
            let outcome: Contact.Outcome =
                resumed.contains(conversation) ? .followedUp : isAbandoned ? .abandoned : .finished
            close(conversation)
            contacts = contacts.suffix(Self.contactLimit - 1).filter { time - $0.ended < Self.lookBack }
            contacts.append(Contact(ended: time, outcome: outcome, agent: agent))
            removed.removeAll { $0.conversation == conversation }
        case .unlinked(let link):
            close(link.conversation)
            events.removeAll { $0.conversation == link.conversation }
            removed = removed.suffix(RemovedLink.limit - 1) + [link]
        case .lost(let conversation): close(conversation)
        case nil: break
        }
    }

    private mutating func close(_ conversation: ConversationID) {
        open.removeAll { $0 == conversation }
        resumed.removeAll { $0 == conversation }
    }

    /// The conversations whose link was undone.
    public var unlinked: Set<ConversationID> { Set(removed.map(\.conversation)) }

    /// Whether the event was archived before its conversation was unlinked. Linking it again repeats such events.
    func hasArchived(_ event: JourneyEvent) -> Bool {
        removed.contains { $0.conversation == event.conversation && event.time < $0.time }
    }

    /// The earliest expiry among the events with a limited retention.
    var nextEnd: Instant? { events.compactMap(\.until).min() }

    mutating func pass(to time: Instant) { events.removeAll { $0.isOver(at: time) } }

    mutating func open(with keys: CustomerKeys, by sealer: any Sealer) {
        events = events.map { $0.opened(with: keys, by: sealer) }
    }

    mutating func clearOpen() { open = [] }
    mutating func removeExpiringEvents() { events.removeAll { $0.until != nil } }

    func joined(with other: RecentHistory) -> RecentHistory {
        var whole = self
        whole.events = Array((events + other.events).sorted { $0.time < $1.time }.suffix(Self.eventCount))
        whole.open = (open + other.open).suffix(Self.contactLimit)
        whole.resumed = (resumed + other.resumed).suffix(Self.contactLimit)
        whole.contacts = (contacts + other.contacts).sorted { $0.ended < $1.ended }.suffix(Self.contactLimit)
        whole.lastTreatment = lastTreatment ?? other.lastTreatment
        return whole
    }

    /// Counts the contacts that ended within ``lookBack``, and those of them that the customer abandoned.
    public func contacts(at now: Instant) -> (all: Int, abandoned: Int) {
        let recent = contacts.filter { $0.outcome != .followedUp && now - $0.ended < Self.lookBack }
        return (recent.count, recent.count { $0.outcome == .abandoned })
    }

    /// Whether the customer has ever had a conversation. The newest contact is retained whatever its age.
    public var hasConversations: Bool { !open.isEmpty || !contacts.isEmpty || !removed.isEmpty }

    /// Whether a contact ended within ``lookBack`` before the given time.
    package func hadContact(before time: Instant) -> Bool {
        contacts.contains { $0.outcome != .followedUp && $0.ended < time && time - $0.ended < Self.lookBack }
    }

    /// Returns the last agent who talked with the customer within ``lookBack``.
    public func lastAgent(at now: Instant) -> AgentID? {
        contacts.last { $0.agent != nil && now - $0.ended < Self.lookBack }?.agent
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(events)
        writer.writeAddedField(isPresent: !removed.isEmpty, since: .v25)
        writer.write(open)
        writer.writeAddedField(isPresent: !resumed.isEmpty, since: .v25)
        writer.write(contacts)
        writer.write(lastTreatment)
        if !removed.isEmpty { writer.write(removed) }
        if !resumed.isEmpty { writer.write(resumed) }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        events = try reader.readList(limit: Self.eventCount)
        let hasRemoved = try reader.readAddedField(of: "recent history")
        open = try reader.readList(limit: Self.contactLimit)
        let hasResumed = try reader.readAddedField(of: "recent history")
        contacts = try reader.readList(limit: Self.contactLimit)
        lastTreatment = try reader.readOptional()
        if hasRemoved { removed = try reader.readList(limit: RemovedLink.limit) }
        if hasResumed { resumed = try reader.readList(limit: Self.contactLimit) }
    }
}

extension RecentHistory.Contact {
    func encode(into writer: inout ByteWriter) {
        writer.write(ended)
        if outcome == .followedUp { writer.require(.v25) }
        writer.write(outcome.rawValue)
        writer.write(agent)
    }

    init(from reader: inout ByteReader) throws(WireError) {
        ended = try reader.readInstant()
        let tag = try reader.read(UInt8.self)
        guard let outcome = Outcome(rawValue: tag) else { throw .unknownTag("contact outcome", Int(tag)) }
        self.outcome = outcome
        agent = try reader.readOptional()
    }
}
