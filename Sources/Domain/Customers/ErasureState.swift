public import Primitives

/// A request to erase customers, and its progress.
public struct Erasure: Sendable, Equatable, WireValue {
    public enum Stage: UInt8, WireValue, CustomStringConvertible {  // wire: since=23
        /// The customers' data is being removed from the entities.
        case erasing = 0
        /// No entity has the data any more, and older data is being removed from the disks. A late message from a
        /// conversation can recreate a customer, which restarts the erasure.
        case purging = 1
        /// No node has the data. But the backups' key file was read before the entities were erased, so it may still
        /// decrypt the customers' records.
        case awaitingBackup = 3
        case done = 2

        public var description: String {
            switch self {
            case .erasing: "erasing"
            case .purging: "purging"
            case .awaitingBackup: "awaitingBackup"
            case .done: "done"
            }
        }

        /// Whether the nodes still have work to do.
        public var isPending: Bool { self == .erasing || self == .purging }
    }

    public static let customerLimit = CustomerState.mergedLimit + 1

    public let number: UInt64
    public let customers: [CustomerID]
    public let asked: Instant
    public fileprivate(set) var stage = Stage.erasing
    /// The number of the customers' open conversations, which the erasure waits for.
    public fileprivate(set) var openConversations: UInt64 = 0
    /// When the last stage began, or a participant last confirmed.
    public fileprivate(set) var changed: Instant
    /// Orders stage changes across the whole list: a stage that began later has a higher step.
    public fileprivate(set) var step: UInt64

    fileprivate init(_ number: UInt64, _ customers: [CustomerID], at time: Instant) {
        self.number = number
        self.customers = customers
        asked = time
        changed = time
        step = number
    }

    /// Returns the id of an erasure in the API and in events.
    public static func name(of number: UInt64) -> String { "erasure-\(number)" }

    public static func number(named name: String) -> UInt64? {
        name.hasPrefix("erasure-") ? UInt64(name.dropFirst(8)) : nil
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeVariable(number)
        writer.write(customers)
        writer.write(asked)
        writer.write(stage.rawValue)
        writer.writeVariable(openConversations)
        writer.write(changed)
        writer.writeVariable(step)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        number = try reader.readVariable()
        customers = try reader.readList(limit: Self.customerLimit)
        asked = try reader.readInstant()
        stage = try readCase(Stage.self, from: &reader)
        openConversations = try reader.readVariable()
        changed = try reader.readInstant()
        step = try reader.readVariable()
    }
}

/// The list of all erasures. It is replicated, so that no request is lost with the node that received it.
public struct ErasureState: Entity, Equatable {
    public typealias Command = ErasureCommand
    public typealias Event = ErasureEvent
    public struct Soft: Sendable, Equatable {}

    public static var kind: EntityKind { .erasures }
    public static var dueCommand: ErasureCommand { .pending }
    public static func recoveredCommand(_ shard: ShardID) -> ErasureCommand { .pending }
    public static func freshSoft() -> Soft { Soft() }
    /// There is one list.
    public static let id = EntityID(.erasures, "all")
    /// The most erasures that are pending or wait for a participant.
    public static let pendingLimit = 5_000
    /// The number of recent erasures that are retained in each stage after the nodes have finished.
    private static let limits: [Erasure.Stage: Int] = [.awaitingBackup: 10_000, .done: 1_000]
    static let limit = pendingLimit + limits.values.reduce(0, +)

    /// The last number that was assigned to an erasure or to one of its stages.
    private var last: UInt64 = 0
    /// In order of request.
    private var erasures: [Erasure] = []
    /// The backups' key file may contain customers whose entities were not erased by this number. Nil if there is no
    /// such file.
    private var backedUp: UInt64?
    private var participants: [ErasureParticipant] = []
    private var retained: [RetainedIdentifiers] = []
    private var areProtectionsComplete = false
    private var protectionRevision: UInt64 = 0
    /// The numbers of the pending erasures that keep their customers' conversations.
    private var keeping: Set<UInt64> = []
    private var redactions = PendingRedactions()
    private var areHoldersListed = false

    public init(key: String) {}

    public func nextDue(soft: Soft) -> Instant? { nil }

    private var pending: [Erasure] { erasures.filter(\.stage.isPending) }
    private var unconfirmed: Set<UInt64> { Set(participants.flatMap(\.unconfirmed)) }
    private var released: [RetainedIdentifiers] { retained.filter { $0.released != nil } }
    private var keepingConversations: [CustomerID] {
        let whole = pending.filter { !keeping.contains($0.number) }.flatMap(\.customers)
        return Set(pending.flatMap(\.customers)).subtracting(whole).sorted()
    }

    public func decide(
        _ command: ErasureCommand, soft: inout Soft, in context: inout DecisionContext
    ) -> Decision<ErasureState> {
        switch command {
        case .pending:
            var reply = ErasureReply(pending, participants: participants, retained: released)
            reply.areProtectionsComplete = areProtectionsComplete
            reply.protectionRevision = protectionRevision
            reply.keepingConversations = keepingConversations
            reply.redactions = redactions
            reply.areHoldersListed = areHoldersListed
            return Decision(reply)
        case .find(let number):
            let awaited = participants.filter { $0.unconfirmed.contains(number) }
            let unpurged = released.filter { $0.erasure == number }
            return Decision(
                ErasureReply(erasures.filter { $0.number == number }, participants: awaited, retained: unpurged))
        case .ask(let customers): return ask(customers, keepsConversations: false, at: context.now)
        case .askKeepingConversations(let customers): return ask(customers, keepsConversations: true, at: context.now)
        case .note(let number, let stage, let open):
            guard let known = pending.first(where: { $0.number == number }),
                known.stage != stage || known.openConversations != open
            else { return Decision(ErasureReply([])) }
            let purged = Notice(
                "erasure.purged", of: Self.id, at: context.now,
                [
                    .init("erasure", .text(Erasure.name(of: number))),
                    .init("customers", .list(known.customers.map(\.key))),
                ])
            return Decision(
                ErasureReply([]), events: [.noted(number, stage, openConversations: open)],
                notices: stage == .done && context.format >= .v24 ? [purged] : [])
        case .readKeys:
            return Decision(ErasureReply(erasures, last: last), events: backedUp == nil ? [.backedUp(last)] : [])
        case .wroteKeys(let number):
            guard let backedUp, backedUp <= number, number <= last else { return Decision(ErasureReply([])) }
            return Decision(ErasureReply([], last: number), events: number == backedUp ? [] : [.backedUp(number)])
        case .register(let id, let owner):
            return context.format >= .v24 ? register(id, owner: owner) : Decision(ErasureReply([]))
        case .unregister(let id):
            let known = participants.filter { $0.id == id }
            return Decision(ErasureReply([], participants: known), events: known.isEmpty ? [] : [.unregistered(id)])
        case .confirm(let number, let id, let owner): return confirm(number, participant: id, owner: owner)
        case .conversationErased(let conversation, let division):
            let notice = Notice(
                "erasure.conversationErased", of: Self.id, division: division, at: context.now,
                [.init("conversation", .text(conversation.key))])
            return Decision(ErasureReply([]), notices: [notice])
        case .retain(let number, let customer, let identifiers): return retain(identifiers, of: customer, for: number)
        case .retained(let customers, let cursor):
            let entries = page(of: customers, after: cursor)
            let numbers = Set(entries.map(\.erasure))
            let theirs = erasures.filter { numbers.contains($0.number) }
            return Decision(ErasureReply(theirs, participants: participants, retained: entries))
        case .identifiersPurged(let step):
            let isAwaited = !released.isEmpty || redactions.unpurgedStep != nil
            return Decision(ErasureReply([]), events: isAwaited ? [.identifiersPurged(step)] : [])
        case .redactionBegan(let id):
            let isNew =
                !redactions.conversations.contains(id) && redactions.conversations.count < PendingRedactions.limit
            return Decision(ErasureReply([]), events: isNew ? [.redactionBegan(id)] : [])
        case .redactionCopied(let id): return Decision(ErasureReply([]), events: [.redactionCopied(id)])
        case .holdersListed: return Decision(ErasureReply([]), events: areHoldersListed ? [] : [.holdersListed])
        case .setProtectionsComplete(let new, let revision):
            var reply = ErasureReply([])
            reply.protectionRevision = protectionRevision
            let isCurrent = revision == nil || revision == protectionRevision
            let isChange = !new || !areProtectionsComplete
            return Decision(reply, events: isCurrent && isChange ? [.protectionsCompleteSet(new)] : [])
        }
    }

    private func ask(_ customers: [CustomerID], keepsConversations: Bool, at now: Instant) -> Decision<ErasureState> {
        let known = pending.first { $0.customers == customers && keeping.contains($0.number) == keepsConversations }
        if let known { return Decision(ErasureReply([known])) }
        guard pending.count + unconfirmed.count < Self.pendingLimit else { return Decision(ErasureReply([])) }
        let next = Erasure(last + 1, customers, at: now)
        let kept: [ErasureEvent] = keepsConversations ? [.conversationsKept(next.number)] : []
        return Decision(ErasureReply([next]), events: [.asked(customers)] + kept)
    }

    private func retain(
        _ identifiers: [CustomerIdentifier], of customer: CustomerID, for number: UInt64
    ) -> Decision<ErasureState> {
        let reply = ErasureReply(pending.filter { $0.number == number })
        guard !reply.erasures.isEmpty, !participants.isEmpty else { return Decision(reply) }
        let entry = RetainedIdentifiers(erasure: number, customer: customer, identifiers: identifiers)
        guard !retained.contains(entry) else { return Decision(reply) }
        let used: Int = retained.reduce(retained.count) { $0 + $1.identifiers.count }
        guard used + identifiers.count < RetainedIdentifiers.limit else { return Decision(ErasureReply([])) }
        return Decision(reply, events: [.retained(number, customer, identifiers)])
    }

    private func page(of customers: [CustomerID], after cursor: String) -> [RetainedIdentifiers] {
        let readable = retained.filter { $0.released == nil && $0.customer.key > cursor }
        let wanted = customers.isEmpty ? readable.map(\.customer).sorted() : customers
        let page = Set(wanted.prefix(RetainedIdentifiers.pageLimit))
        return readable.filter { page.contains($0.customer) }
    }

    private func register(_ id: String, owner: String) -> Decision<ErasureState> {
        let known = participants.filter { $0.id == id }
        guard known.isEmpty, participants.count < ErasureParticipant.limit else {
            return Decision(ErasureReply([], participants: known))
        }
        return Decision(
            ErasureReply([], participants: [ErasureParticipant(id: id, owner: owner)]),
            events: [.registered(id, owner: owner)])
    }

    private func confirm(_ number: UInt64, participant id: String, owner: String) -> Decision<ErasureState> {
        let known = participants.filter { $0.id == id }
        let isAwaited = known.contains { $0.owner == owner && $0.unconfirmed.contains(number) }
        return Decision(
            ErasureReply(erasures.filter { $0.number == number }, participants: known),
            events: isAwaited ? [.confirmed(number, participant: id)] : [])
    }

    public mutating func apply(_ event: ErasureEvent, at time: Instant) {
        switch event {
        case .asked(let customers):
            last += 1
            erasures.append(Erasure(last, customers, at: time))
        case .noted(let number, let stage, let open):
            guard let position = erasures.firstIndex(where: { $0.number == number }) else { return }
            // Compare the step, not the request's number: until purging begins, more conversations can turn out to
            // belong to these customers.
            let isInBackups = erasures[position].step > backedUp ?? .max
            begin(stage == .done && isInBackups ? .awaitingBackup : stage, at: position, time)
            erasures[position].openConversations = open
            if !stage.isPending { keeping.remove(number) }
            for index in participants.indices where stage == .done { participants[index].unconfirmed.append(number) }
        case .registered(let id, let owner): participants.append(ErasureParticipant(id: id, owner: owner))
        case .protectionsCompleteSet(let new):
            areProtectionsComplete = new
            if !new { protectionRevision += 1 }
        case .holdersListed: areHoldersListed = true
        case .conversationsKept(let number): keeping.insert(number)
        case .unregistered(let id):
            release(unconfirmed, from: id, at: time)
            participants.removeAll { $0.id == id }
        case .confirmed(let number, let id): release([number], from: id, at: time)
        case .backedUp(let number):
            backedUp = number
            for position in erasures.indices where erasures[position].stage == .awaitingBackup {
                if erasures[position].step <= number { begin(.done, at: position, time) }
            }
        case .retained(let number, let customer, let identifiers):
            retained.append(RetainedIdentifiers(erasure: number, customer: customer, identifiers: identifiers))
        case .redactionBegan(let id): redactions.begin(id)
        case .redactionCopied(let id):
            last += 1
            redactions.finish(id, at: last)
        case .identifiersPurged(let step):
            redactions.purge(through: step)
            let purged = Set(retained.filter { $0.released ?? .max <= step }.map(\.erasure))
            retained.removeAll { purged.contains($0.erasure) }
            for index in erasures.indices where purged.contains(erasures[index].number) {
                erasures[index].changed = time
            }
        }
        releaseIdentifiers()
        for (stage, limit) in Self.limits where erasures.count > limit {
            let oldest = Set(erasures.filter { $0.stage == stage }.dropLast(limit).map(\.number)).subtracting(
                unconfirmed.union(retained.map(\.erasure)))
            erasures.removeAll { oldest.contains($0.number) }
        }
    }

    /// Drops the identifiers that no participant needs any more. The new step makes the nodes purge their disks again.
    private mutating func releaseIdentifiers() {
        guard !retained.isEmpty else { return }
        let needed = unconfirmed.union(pending.map(\.number))
        func isUnneeded(_ entry: RetainedIdentifiers) -> Bool {
            entry.released == nil && !needed.contains(entry.erasure)
        }
        retained.removeAll { isUnneeded($0) && $0.identifiers.isEmpty }
        guard retained.contains(where: isUnneeded) else { return }
        last += 1
        for index in retained.indices where isUnneeded(retained[index]) {
            retained[index].identifiers = []
            retained[index].released = last
        }
    }

    /// Ends the wait of these erasures for one participant.
    private mutating func release(_ numbers: Set<UInt64>, from id: String, at time: Instant) {
        guard let participant = participants.firstIndex(where: { $0.id == id }) else { return }
        let released = numbers.intersection(participants[participant].unconfirmed)
        participants[participant].unconfirmed.removeAll(where: released.contains)
        for index in erasures.indices where released.contains(erasures[index].number) { erasures[index].changed = time }
    }

    private mutating func begin(_ stage: Erasure.Stage, at position: Int, _ time: Instant) {
        guard erasures[position].stage != stage else { return }
        last += 1
        erasures[position].stage = stage
        erasures[position].changed = time
        erasures[position].step = last
    }

    public func encodeState(into writer: inout ByteWriter) {
        let needsVersion4 = areProtectionsComplete || protectionRevision > 0 || !keeping.isEmpty
        let withoutRedactions: UInt8 = needsVersion4 ? 4 : !retained.isEmpty ? 3 : participants.isEmpty ? 1 : 2
        // Version 6 has the content of version 5.
        let version = areHoldersListed ? 6 : redactions == PendingRedactions() ? withoutRedactions : 5
        if areHoldersListed { writer.require(.v26) }
        writer.write(version)
        writer.writeVariable(last)
        writer.write(erasures)
        writer.write(optional: backedUp)
        if version >= 2 { writer.write(participants) }
        if version >= 3 { writer.write(retained) }
        guard version >= 4 else { return }
        writer.write(areProtectionsComplete)
        writer.writeVariable(protectionRevision)
        for erasure in pending { writer.write(keeping.contains(erasure.number)) }
        if version >= 5 { writer.write(redactions) }
    }

    public init(key: String, decodingState reader: inout ByteReader) throws(WireError) {
        let version = try reader.readStateVersion(of: Self.kind, newest: 6)
        areHoldersListed = version >= 6
        last = try reader.readVariable()
        erasures = try reader.readList(limit: Self.limit)
        backedUp = try reader.readOptionalNumber()
        if version >= 2 { participants = try reader.readList(limit: ErasureParticipant.limit) }
        if version >= 3 { retained = try reader.readList(limit: RetainedIdentifiers.limit) }
        guard version >= 4 else { return }
        areProtectionsComplete = try reader.readFlag()
        protectionRevision = try reader.readVariable()
        for erasure in pending where try reader.readFlag() { keeping.insert(erasure.number) }
        if version >= 5 { redactions = try reader.read() }
    }
}
