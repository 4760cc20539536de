public import Cluster
internal import NodeLog
internal import Primitives
public import Routing

/// Exports a cluster's long-lived data page by page, while the cluster keeps running: the configuration, customers with
/// their journeys, conversations with their messages, and the audit.
///
/// Each entity is exported as it was when its page was read. Queues' tickets and agents' slots are not exported: an
/// open conversation is queued again when it is restored.
public struct BackupReader: Sendable {
    /// Each page needs a scan of all entities, so a page lists many.
    private static let entitiesPerPage = 500
    /// The number of entities that are read concurrently.
    private static let concurrentReads = 25
    /// The number of archive entries in one read.
    private static let eventsPerPage = 200
    /// A page ends once it exceeds this size.
    static let bytesPerPage = 1 << 20
    /// The approximate size of the records into which a journey or transcript is split.
    private static let recordBytes = 128 << 10

    typealias Page = (records: [BackupRecord], next: BackupPlace?)
    /// Records of one entity, and the position of its remaining archive entries.
    private typealias Part = (records: [BackupRecord], rest: BackupPlace.Rest?)

    let auditExpiry: AuditExpiry?
    private let system: TandemSystem
    private let unreadable: @Sendable (String) throws -> Void
    private var node: ClusterNode { system.node }
    private var store: KeyStore { KeyStore(system) }

    /// - Parameters:
    ///   - auditExpiry: leaves out the audit entries whose period is over.
    ///   - unreadable: gets the id of each entity that no replica can read. Unless it throws, that is left out.
    public init(
        _ system: TandemSystem, auditExpiry: AuditExpiry? = nil,
        unreadable: @escaping @Sendable (String) throws -> Void = { _ in throw CallError.notExecuted(.unreadable) }
    ) {
        self.system = system
        self.auditExpiry = auditExpiry
        self.unreadable = unreadable
    }

    /// Returns the records after a position, and the position of the next page, which is nil after the last page.
    /// - Throws: ``CallError`` if a shard does not reply.
    public func page(after place: BackupPlace) async throws -> (records: [BackupRecord], next: BackupPlace?) {
        if let rest = place.rest, place.part != .documents, place.part != .audit {
            let part =
                if place.part == .customers {
                    try await journey(of: CustomerID(place.after), before: rest)
                } else {
                    try await readable(place.after) { try await conversation(ConversationID($0), before: rest) }
                }
            return (part.records, BackupPlace(place.part, after: place.after, rest: part.rest))
        }
        switch place.part {
        case .documents: return try await documents(after: place)
        case .ruleData:
            guard node.format >= .v24 else { throw CallError.notExecuted(.overloaded) }
            return try await entities(.ruleData, place, then: BackupPlace(.conversations)) { key in
                guard let data = try await system.ruleData(key).read() else { return ([], nil) }
                return ([BackupRecord(.ruleData, id: key, content: data.encoded)], nil)
            }
        case .customers:
            let next = node.format >= .v26 ? BackupPlace(.audit) : nil
            return try await entities(.customer, place, then: next) { key in try await customer(CustomerID(key)) }
        case .audit:
            guard node.format >= .v26 else { throw CallError.notExecuted(.overloaded) }
            return try await audit(after: place, node)
        case .conversations:
            // Export conversations before customers. The backup then has each conversation's customer, with the journey
            // events of that conversation.
            let next = BackupPlace(node.format >= .v24 ? .workItems : .customers)
            return try await entities(.conversation, place, then: next) { try await conversation(ConversationID($0)) }
        case .workItems:
            guard node.format >= .v24 else { throw CallError.notExecuted(.overloaded) }
            return try await entities(.workItem, place, then: BackupPlace(.customers)) { key in
                try await conversation(ConversationID(key))
            }
        }
    }

    /// Returns a page of keys after the given name: customers' keys first, then conversations' keys. Omits holders that
    /// are erased or have a pending erasure.
    public func keys(after: String) async throws -> (keys: [(KeyHolder, CustomerKeys)], next: String?) {
        let erasing = Set(try await system.erasures.pending().erasures.flatMap(\.customers))
        let areCustomers = !after.hasPrefix(KeyHolder.conversations)
        let names = try await node.keys(of: areCustomers ? .customer : .keys, after: after, limit: Self.entitiesPerPage)
            .filter { areCustomers || $0.hasPrefix(KeyHolder.conversations) }
        var keys: [(KeyHolder, CustomerKeys)] = []
        for start in stride(from: 0, to: names.count, by: Self.concurrentReads) {
            let group = names[start..<min(start + Self.concurrentReads, names.count)].map { KeyHolder(name: $0) }
            keys += try await each(group) { holder -> (KeyHolder, CustomerKeys)? in
                guard try await isRetained(holder, without: erasing) else { return nil }
                return try await self.keys(of: holder).map { (holder, $0) }
            }.compactMap(\.self)
        }
        return (keys, names.last ?? (areCustomers ? KeyHolder.conversations : nil))
    }

    private func keys(of holder: KeyHolder) async throws -> CustomerKeys? {
        let keys = try await store.keys(of: holder)
        return keys.lasting.isEmpty ? nil : keys
    }

    /// A conversation that was lost with its shard counts as erased, because no erasure could find its key.
    private func isRetained(_ holder: KeyHolder, without erasing: Set<CustomerID>) async throws -> Bool {
        switch holder {
        case .customer(let id): return !erasing.contains(id)
        case .conversation(let id):
            do { return try await system.copy(of: id)?.state.isErased == false } catch CallError.notExecuted(
                .unreadable)
            {
                // An erasure would have deleted its key. Failing would keep all erasures waiting for the key file.
                return true
            }
        }
    }

    private func documents(after place: BackupPlace) async throws -> Page {
        let since = UInt64(place.after) ?? 0
        let (changes, version, _) = try await system.centre.changes(since: since)
        guard !changes.isEmpty else { return ([], BackupPlace(node.format >= .v24 ? .ruleData : .conversations)) }
        // The restoring cluster has its own shards, and places the entities again.
        let records = changes.filter { !$0.what.isRemoval && !$0.what.isPlacement }.map {
            BackupRecord(.document, id: $0.what.name, content: $0.what.encoded)
        }
        return (records, BackupPlace(.documents, after: "\(version)"))
    }

    /// Returns a page of entities in key order. The page ends early after an entity that has more archive entries.
    private func entities(
        _ kind: EntityKind, _ place: BackupPlace, then next: BackupPlace?,
        read: @escaping @Sendable (String) async throws -> Part
    ) async throws -> Page {
        // A listing without a query scans the shard for each page.
        let query = kind == .workItem ? IndexQuery(.workItem) : IndexQuery()
        let keys = try await node.keys(of: kind, matching: query, after: place.after, limit: Self.entitiesPerPage)
        guard !keys.isEmpty else { return ([], next) }
        var (records, size): ([BackupRecord], Int) = ([], 0)
        for start in stride(from: 0, to: keys.count, by: Self.concurrentReads) {
            let group = Array(keys[start..<min(start + Self.concurrentReads, keys.count)])
            let parts = try await each(group) { try await readable($0, read) }
            for (key, (found, rest)) in zip(group, parts) {
                records += found
                size += found.reduce(0) { $0 + $1.content.count }
                if rest != nil || size > Self.bytesPerPage {
                    return (records, BackupPlace(place.part, after: key, rest: rest))
                }
            }
        }
        return (records, keys.last.map { BackupPlace(place.part, after: $0) })
    }

    private func readable(_ key: String, _ read: (String) async throws -> Part) async throws -> Part {
        do { return try await read(key) } catch CallError.notExecuted(.unreadable) { try unreadable(key) }
        return ([], nil)
    }

    private func each<Key: Sendable, Result: Sendable>(
        _ keys: [Key], _ read: @escaping @Sendable (Key) async throws -> Result
    ) async throws -> [Result] {
        try await withThrowingTaskGroup(of: (Int, Result).self) { group in
            for (place, key) in keys.enumerated() {
                group.addTask {
                    let result = try await read(key)
                    return (place, result)
                }
            }
            return try await group.reduce(into: []) { $0.append($1) }.sorted { $0.0 < $1.0 }.map(\.1)
        }
    }

    // MARK: records

    /// The keys that seal a record, and their holder.
    private typealias Owner = (holder: KeyHolder, keys: CustomerKeys)

    private func record(_ kind: BackupRecord.Kind, of key: String, _ content: [UInt8], _ owner: Owner?) -> BackupRecord
    {
        let sealed = owner.map { node.world.sealer.seal(content, with: $0.keys.lasting) }
        return BackupRecord(kind, id: key, holder: owner?.holder, content: sealed ?? content)
    }

    /// Returns a page of an entity's archive, and the position of its older entries.
    private func archive(
        _ kind: BackupRecord.Kind, of entity: EntityID, before rest: BackupPlace.Rest,
        in transcript: Transcript? = nil, _ owner: Owner?
    ) async throws -> Part {
        let place = ArchivePlace(time: rest.time, number: rest.number)
        let entries =
            if transcript?.hasOldCopies == true {
                try await node.archivedByLeader(Self.eventsPerPage, of: entity, before: place)
            } else if let newest = transcript?.last {
                try await node.archived(Self.eventsPerPage, of: entity, before: place, upTo: newest)
            } else {
                try await node.archived(Self.eventsPerPage, of: entity, before: place)
            }
        // Skip the messages of a deleted conversation that had the same id: a restore would refuse the record.
        // After the first page, a redaction may have replaced the key that the exported state has.
        let own = entries.filter { entry in
            guard let transcript, !transcript.hasOldCopies || rest.number == .max else { return true }
            return transcript.message(in: entry.content, by: node.world.sealer) != nil
        }
        let records = Self.batches(of: own.reversed()).map { record(kind, of: entity.key, $0, owner) }
        // The node returns fewer entries than requested if they are large.
        let isWhole =
            entries.count < Self.eventsPerPage && records.count < 2
            && (transcript?.hasOldCopies != true || entries.isEmpty)
        return (records, isWhole ? nil : entries.last.map { .init(time: $0.place.time, number: $0.place.number) })
    }

    /// Splits entries into the contents of records, each of which one command can restore.
    static func batches(of entries: [ArchivedEntry]) -> [[UInt8]] {
        var batches: [[Archived]] = []
        var size = Int.max / 2
        for entry in entries {
            size += entry.content.count
            if size > recordBytes || batches.last?.count == ProtocolLimits.archiveBatch {
                batches.append([])
                size = entry.content.count
            }
            batches[batches.count - 1].append(Archived(at: Instant(microseconds: entry.place.time), entry.content))
        }
        return batches.map { items in
            var writer = ByteWriter()
            writer.write(items)
            return writer.bytes
        }
    }

    // MARK: customers

    private func customer(_ id: CustomerID) async throws -> Part {
        // The customer may have been erased since it was listed. Read the keys first, so that keys created after an
        // erasure never seal any data.
        guard let keys = try await store.sealingKeys(of: id),
            let state = try await system.customer(id).exportState()
        else { return ([], nil) }
        let owner: Owner = (.customer(id), keys)
        let journey = try await archive(.journey, of: id.entity, before: .init(time: .max, number: .max), owner)
        return ([record(.customer, of: id.key, state, owner)] + journey.records, journey.rest)
    }

    private func journey(of id: CustomerID, before rest: BackupPlace.Rest) async throws -> Part {
        guard let keys = try await keys(of: .customer(id)) else { return ([], nil) }
        return try await archive(.journey, of: id.entity, before: rest, (.customer(id), keys))
    }

    // MARK: conversations

    /// - Parameter rest: the position at which its messages continue, or nil to start with the conversation's state.
    private func conversation(_ id: ConversationID, before rest: BackupPlace.Rest? = nil) async throws -> Part {
        guard let first = try await system.copy(of: id) else { return ([], nil) }
        let sealing = try await self.owner(of: first.state)
        // Read it again. A conversation is erased before its keys are finally deleted, so this check ensures that keys
        // created after an erasure never seal any data.
        guard let copy = try await system.copy(of: id) else { return ([], nil) }
        let owner = copy.state.isErased ? nil : sealing
        let own =
            rest == nil ? [record(id.isTypedWorkItem ? .workItem : .conversation, of: id.key, copy.bytes, owner)] : []
        if id.isTypedWorkItem {
            let end = rest ?? .init(time: .max, number: .max)
            let history = try await archive(.workItemHistory, of: id.entity, before: end, owner)
            return (own + history.records, history.rest)
        }
        guard let transcript = copy.state.transcript else { return (own, nil) }
        // Export no message that is newer than the exported state, because its number would be reused after a restore.
        let end = rest ?? .init(time: transcript.last.microseconds, number: .max)
        let messages = try await archive(.transcript, of: id.entity, before: end, in: transcript, owner)
        return (own + messages.records, messages.rest)
    }

    /// Returns the key holder: the verified customer, or else the conversation itself. Nil if it was erased.
    private func owner(of conversation: ConversationState) async throws -> Owner? {
        guard !conversation.isErased else { return nil }
        // If the linked customer does not exist, it was lost with its shard.
        do {
            if let id = conversation.work?.verifiedCustomer, let keys = try await store.sealingKeys(of: id) {
                return (.customer(id), keys)
            }
        } catch CallError.notExecuted(.unreadable) {
            // The customer's erasure also deletes the conversation's own key.
        }
        let ownKeys = try await store.sealingKeys(of: conversation.id)
        return (.conversation(conversation.id), ownKeys)
    }
}
