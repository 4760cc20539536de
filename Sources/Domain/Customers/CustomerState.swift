public import Primitives

/// The replicated state of a customer: identifiers, profile and recent history (decision 0026).
///
/// The customer is the authority on its identifiers. It notifies each identifier entity, which then resolves to it.
public struct CustomerState: Entity, Equatable {
    public typealias Command = CustomerCommand
    public typealias Event = CustomerEvent
    public struct Soft: Sendable, Equatable {}

    public static var kind: EntityKind { .customer }
    public static var passivates: Bool { true }
    public static var evictsWhenIdle: Bool { true }
    /// Journey events matter mainly to the next conversation, so they can wait for a batch. A read in the meantime
    /// still sees them.
    public static var batchDelay: TimeSpan { .milliseconds(500) }
    public static var dueCommand: CustomerCommand { .due }
    public static func recoveredCommand(_ shard: ShardID) -> CustomerCommand { .recovered(shard) }
    public static func freshSoft() -> Soft { Soft() }

    public static let identifierLimit = 50
    private static let version: UInt8 = 1

    public let id: CustomerID
    /// Nil until the customer is created, explicitly or by a first contact.
    public private(set) var created: Instant?
    public private(set) var identifiers: [CustomerIdentifier] = []
    public private(set) var profile = CustomerProfile()
    /// Incremented by each change of the identifiers or the profile.
    public private(set) var revision: UInt64 = 0
    public internal(set) var history = RecentHistory()
    /// The customer that this one is merged into.
    public private(set) var primary: CustomerID?
    /// The customers that are merged into this one.
    public private(set) var merged: [CustomerID] = []

    public init(key: String) { id = CustomerID(key) }

    /// The next expiry of an event with a limited retention.
    public func nextDue(soft: Soft) -> Instant? { history.nextEnd }
    public var isGone: Bool { created == nil }
    public var view: CustomerView? { created == nil ? nil : CustomerView(self) }
    public var indexTerms: [IndexTerm] { profile.legalHold == nil ? [] : [.legalHold] }

    /// A customer with an open conversation is in use, and retention reads a held one often.
    public var idleDependencies: [EntityID]? {
        guard history.open.isEmpty, profile.legalHold == nil else { return nil }
        let related: [CustomerID] = merged + [primary].compactMap(\.self)
        return identifiers.map(\.entity) + related.map(\.entity)
    }

    public func decide(
        _ command: CustomerCommand, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<CustomerState> {
        var decision = decide(command, in: context)
        if context.format >= .v24 { decision.notices = notices(of: decision.events, at: context.now) }
        return decision
    }

    private func decide(_ command: CustomerCommand, in context: DecisionContext) -> Decision<CustomerState> {
        switch command {
        case .view: return Decision(created == nil ? .unknown : .view(CustomerView(self)))
        case .met(let identifier):
            let isChange = !identifiers.contains(identifier) && identifiers.count < Self.identifierLimit
            return Decision(.done, events: isChange ? [.met(identifier)] : [])
        case .create(let profile, let identifiers):
            // A contact through a reserved identifier can arrive first. It leaves the revision at 0.
            return revision == 0 ? change(profile, identifiers, in: context) : Decision(.view(CustomerView(self)))
        case .change(let revision, let profile, let identifiers):
            guard created != nil else { return Decision(.unknown) }
            guard revision == self.revision else { return Decision(.changedMeanwhile) }
            return change(profile, identifiers, in: context)
        case .tell(let events, let step):
            // A conversation's message can arrive before the command that creates the customer.
            guard created != nil || step != nil else { return Decision(.unknown) }
            if created == nil, case .unlinked = step { return Decision(.unknown) }
            let archived = events.compactMap { history.hasArchived($0) ? nil : $0.archived() }
            return Decision(.done, events: [.told(events, step)], archived: archived)
        case .add(let event): return add(event, in: context)
        case .due:
            let isOver = nextDue(soft: Soft()).map { $0 <= context.now } ?? false
            return Decision(.done, events: isOver ? [.timePassed] : [])
        case .erase:
            guard created != nil else { return Decision(.unknown) }
            let messages = identifiers.map { Outgoing.logged(IdentifierCommand.letGo(id), to: $0.description) }
            return Decision(.done, events: [.erased], outgoing: messages + unmergeMessages(), erasesCachedReplies: true)
        case .recovered(let shard):
            let lost = history.open.filter { $0.entity.shard(of: context.shardCount) == shard }
            // The identifiers on a shard that lost its log no longer know their holders.
            let orphaned = identifiers.filter { $0.entity.shard(of: context.shardCount) == shard }
            return Decision(
                .done, events: lost.map { .told([], .lost($0)) },
                outgoing: orphaned.map { .logged(IdentifierCommand.hold(id), to: $0.description) }
                    + mergeResends(after: shard, of: context.shardCount))
        case .merge(let other): return merge(other)
        case .unmerge(let other): return unmerge(other)
        case .join(let primary): return join(primary)
        case .leave(let primary): return Decision(.done, events: self.primary == primary ? [.joined(nil)] : [])
        case .copy: return Decision(copy)
        case .restore(let state): return restore(state)
        case .putAside(let items): return restoreJourney(items)
        case .confirm(let identifier):
            let reply: IdentifierCommand = identifiers.contains(identifier) ? .hold(id) : .letGo(id)
            return Decision(.done, outgoing: [.logged(reply, to: identifier.description)])
        }
    }

    private func add(_ event: JourneyEvent, in context: DecisionContext) -> Decision<CustomerState> {
        guard created != nil else { return Decision(.unknown) }
        // The event's retention ended before it arrived.
        if event.isOver(at: context.now) { return Decision(.done) }
        return Decision(.done, events: [.told([event], nil)], archived: [event.archived()])
    }

    private func change(
        _ profile: CustomerProfile, _ identifiers: [CustomerIdentifier], in context: DecisionContext
    ) -> Decision<CustomerState> {
        var after = self
        let entries = update(to: profile, identifiers, at: context.now)
        let events: [CustomerEvent] = [.changed(profile, identifiers)] + entries.map { .told([$0], nil) }
        for event in events { after.apply(event, at: context.now) }
        let (before, next) = (Set(self.identifiers), Set(identifiers))
        let added = identifiers.filter { !before.contains($0) }.map { (IdentifierCommand.hold(id), $0) }
        let removed = self.identifiers.filter { !next.contains($0) }.map { (IdentifierCommand.letGo(id), $0) }
        return Decision(
            .view(CustomerView(after)), events: events, after: after,
            outgoing: (added + removed).map { .logged($0.0, to: $0.1.description) },
            archived: entries.map { $0.archived() })
    }

    /// Returns the journey event for a change. It names the changed parts but not their values, because it is not
    /// sealed.
    private func update(to next: CustomerProfile, _ known: [CustomerIdentifier], at now: Instant) -> [JourneyEvent] {
        let changed = changedParts(next, known).joined(separator: ",")
        guard created != nil, !changed.isEmpty else { return [] }
        return [JourneyEvent(JourneyEvent.Kind.contactUpdateEvent.rawValue, at: now, [Attribute("changed", changed)])]
    }

    public mutating func apply(_ event: CustomerEvent, at time: Instant) {
        created = created ?? time
        switch event {
        case .timePassed: history.pass(to: time)
        case .erased: self = CustomerState(key: id.key)
        case .met(let identifier):
            revision += 1
            identifiers.append(identifier)
        case .changed(let profile, let identifiers):
            revision += 1
            self.profile = profile
            self.identifiers = identifiers
        case .told(let events, let step): history.take(events, step, at: time)
        case .merged(let other): merged.append(other)
        case .unmerged(let other): merged.removeAll { $0 == other }
        case .joined(let primary): self.primary = primary
        case .restored(let state): self = restored(from: state) ?? self
        }
    }

    public func encodeState(into writer: inout ByteWriter) {
        writer.write(Self.version)
        writer.write(created)
        writer.write(identifiers)
        writer.write(profile)
        writer.writeVariable(revision)
        writer.write(history)
        writer.write(primary)
        writer.write(merged)
    }

    public init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        self.init(key: key)
        let version = try reader.read(UInt8.self)
        guard version == Self.version else { throw .unknownTag("version of the \(Self.kind) state", Int(version)) }
        created = try reader.readOptional()
        identifiers = try reader.readList(limit: Self.identifierLimit)
        profile = try reader.read()
        revision = try reader.readVariable()
        history = try reader.read()
        primary = try reader.readOptional()
        merged = try reader.readList(limit: Self.mergedLimit)
    }
}

/// A customer's data, apart from identifiers and history.
public struct CustomerProfile: Sendable, Equatable, WireValue {  // wire: since=23
    public static let attributeLimit = 100
    public static let divisionLimit = 100
    public static let differentLimit = 100

    public var name: String?
    /// The name that rules use, such as `gold`.
    public var segment: String?
    public var attributes: [Attribute]  // wire: limit=Self.attributeLimit
    /// At most one for each purpose.
    public var consents: [Consent]  // wire: limit=Consent.limit
    /// The divisions that the customer belongs to besides those of its conversations.
    public var divisions: [String] = []  // wire: since=24 limit=Self.divisionLimit
    public var legalHold: LegalHold?  // wire: since=24
    /// The customers who were declared to be other people. Neither's hold then covers the other.
    public var differentFrom: [CustomerID] = []  // wire: since=26 limit=Self.differentLimit

    public init(name: String? = nil, segment: String? = nil, attributes: [Attribute] = [], consents: [Consent] = []) {
        self.name = name
        self.segment = segment
        self.attributes = attributes
        self.consents = consents
    }
}
