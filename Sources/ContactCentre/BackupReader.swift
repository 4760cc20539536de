public import Cluster
internal import NodeLog
internal import Primitives
public import Routing

/// Reads what a cluster keeps for long, page by page, while it goes on working: its configuration, its customers with all that has
/// happened, and its conversations with their messages.
///
/// Each thing is as it was when its page was read. What waits and who talks is no part of it but by its conversation, which waits
/// anew when it comes back.
public struct BackupReader: Sendable {
    /// Entities of one page: each page looks at all that there are.
    private static let entities = 500
    /// Entities that are read at once.
    private static let width = 25
    /// Events that are read at once.
    private static let events = 200
    /// A page ends behind so many bytes.
    private static let bytes = 1 << 20
    /// A journey or a transcript is cut into records of about so many.
    private static let recordBytes = 128 << 10

    /// Records of one entity, and where more of them are.
    private typealias Part = (records: [BackupRecord], rest: BackupPlace.Rest?)

    private let system: TandemSystem
    private var node: ClusterNode { system.node }
    private var store: KeyStore { KeyStore(system) }

    public init(_ system: TandemSystem) { self.system = system }

    /// The records behind a place, and where the next ones are; nil behind the last one.
    /// - Throws: ``CallError`` when a shard does not answer.
    public func page(after place: BackupPlace) async throws -> (records: [BackupRecord], next: BackupPlace?) {
        if let rest = place.rest, place.part != .documents {
            let part =
                if place.part == .customers {
                    try await journey(of: CustomerID(place.after), before: rest)
                } else {
                    try await conversation(ConversationID(place.after), before: rest)
                }
            return (part.records, BackupPlace(place.part, after: place.after, rest: part.rest))
        }
        switch place.part {
        case .documents: return try await documents(after: place)
        case .customers:
            return try await entities(.customer, place, then: nil) { key in try await customer(CustomerID(key)) }
        case .conversations:
            // Before their customers: whoever has one in the backup is there with it, and with what the journey says of it.
            return try await entities(.conversation, place, then: BackupPlace(.customers)) { key in
                try await conversation(ConversationID(key))
            }
        }
    }

    /// The keys of customers behind one, without those who are to be forgotten.
    public func keys(after: String) async throws -> (keys: [(CustomerID, CustomerKeys)], next: String?) {
        let leaving = Set(try await system.erasures.perform(.pending).erasures.flatMap(\.customers))
        let ids = try await node.keys(of: .customer, after: after, limit: Self.entities)
        var keys: [(CustomerID, CustomerKeys)] = []
        for start in stride(from: 0, to: ids.count, by: Self.width) {
            let group = ids[start..<min(start + Self.width, ids.count)].map { CustomerID($0) }
            let found = try await each(group.filter { !leaving.contains($0) }) { id in
                (id, try await self.keys(of: id))
            }
            keys += found.compactMap { id, keys in keys.map { (id, $0) } }
        }
        return (keys, ids.last)
    }

    private func keys(of id: CustomerID) async throws -> CustomerKeys? {
        let keys = try await store.keys(of: id)
        return keys.lasting.isEmpty ? nil : keys
    }

    private func documents(after place: BackupPlace) async throws -> (records: [BackupRecord], next: BackupPlace?) {
        let since = UInt64(place.after) ?? 0
        guard case .changes(let changes, let version, _) = try await system.centre.perform(.changes(since: since)),
            !changes.isEmpty
        else { return ([], BackupPlace(.conversations)) }
        let records = changes.filter { !$0.what.isRemoval }.map {
            BackupRecord(.document, id: $0.what.name, content: $0.what.encoded)
        }
        return (records, BackupPlace(.documents, after: "\(version)"))
    }

    /// A page of entities, in the order of their keys; it ends behind one of which more is to come.
    private func entities(
        _ kind: EntityKind, _ place: BackupPlace, then next: BackupPlace?,
        read: @escaping @Sendable (String) async throws -> Part
    ) async throws -> (records: [BackupRecord], next: BackupPlace?) {
        let keys = try await node.keys(of: kind, after: place.after, limit: Self.entities)
        guard !keys.isEmpty else { return ([], next) }
        var (records, size): ([BackupRecord], Int) = ([], 0)
        for start in stride(from: 0, to: keys.count, by: Self.width) {
            let group = Array(keys[start..<min(start + Self.width, keys.count)])
            for (key, (found, rest)) in zip(group, try await each(group, read)) {
                records += found
                size += found.reduce(0) { $0 + $1.content.count }
                if rest != nil || size > Self.bytes {
                    return (records, BackupPlace(place.part, after: key, rest: rest))
                }
            }
        }
        return (records, keys.last.map { BackupPlace(place.part, after: $0) })
    }

    private func each<Key: Sendable, Result: Sendable>(
        _ keys: [Key], _ read: @escaping @Sendable (Key) async throws -> Result
    ) async throws -> [Result] {
        try await withThrowingTaskGroup(of: (Int, Result).self) { group in
            for (place, key) in keys.enumerated() { group.addTask { (place, try await read(key)) } }
            return try await group.reduce(into: []) { $0.append($1) }.sorted { $0.0 < $1.0 }.map(\.1)
        }
    }

    // MARK: records

    /// A customer with the keys that seal what concerns it.
    private typealias Owner = (id: CustomerID, keys: CustomerKeys)

    private func record(_ kind: BackupRecord.Kind, of key: String, _ content: [UInt8], _ owner: Owner?) -> BackupRecord
    {
        let sealed = owner.map { node.world.sealer.seal(content, with: $0.keys.lasting) }
        return BackupRecord(kind, id: key, customer: owner?.id, content: sealed ?? content)
    }

    /// A page of what an entity has put aside, and where older things are.
    private func archive(
        _ kind: BackupRecord.Kind, of entity: EntityID, before rest: BackupPlace.Rest, upTo newest: Instant? = nil,
        _ owner: Owner?
    ) async throws -> Part {
        let place = ArchivePlace(time: rest.time, number: rest.number)
        let entries =
            if let newest {
                try await node.archived(Self.events, of: entity, before: place, upTo: newest)
            } else {
                try await node.archived(Self.events, of: entity, before: place)
            }
        var parts: [[Archived]] = []
        var size = Int.max / 2
        for entry in entries.reversed() {
            size += entry.content.count
            if size > Self.recordBytes { (parts, size) = (parts + [[]], entry.content.count) }
            parts[parts.count - 1].append(Archived(at: Instant(microseconds: entry.place.time), entry.content))
        }
        let records = parts.map { items in
            var writer = ByteWriter()
            writer.write(items)
            return record(kind, of: entity.key, writer.bytes, owner)
        }
        // A node ends a page early where it is long.
        let isWhole = entries.count < Self.events && parts.count < 2
        return (records, isWhole ? nil : entries.last.map { .init(time: $0.place.time, number: $0.place.number) })
    }

    // MARK: customers

    private func customer(_ id: CustomerID) async throws -> Part {
        // It may have been forgotten since it was listed. The keys come first: those that are made after an erasure seal nothing.
        guard let keys = try await store.sealingKeys(of: id),
            case .copy(let state) = try await system.customer(id).perform(.copy)
        else { return ([], nil) }
        let journey = try await archive(.journey, of: id.entity, before: .init(time: .max, number: .max), (id, keys))
        return ([record(.customer, of: id.key, state, (id, keys))] + journey.records, journey.rest)
    }

    private func journey(of id: CustomerID, before rest: BackupPlace.Rest) async throws -> Part {
        guard let keys = try await keys(of: id) else { return ([], nil) }
        return try await archive(.journey, of: id.entity, before: rest, (id, keys))
    }

    // MARK: conversations

    /// - Parameter rest: where its messages go on; nil: it begins with the conversation itself.
    private func conversation(_ id: ConversationID, before rest: BackupPlace.Rest? = nil) async throws -> Part {
        guard var copy = try await copy(of: id) else { return ([], nil) }
        var owner: Owner?
        if let customer = try await whose(copy.state) {
            owner = try await store.sealingKeys(of: customer).map { (customer, $0) }
            // Again, since it forgets before its customer does. One who is still named and not there was lost with its shard.
            guard let later = try await self.copy(of: id) else { return ([], nil) }
            copy = later
        }
        let own = rest == nil ? [record(.conversation, of: id.key, copy.bytes, owner)] : []
        guard let transcript = copy.state.transcript else { return (own, nil) }
        // No message that the copy has not counted: its number would be given again.
        let end = rest ?? .init(time: transcript.last.microseconds, number: .max)
        let messages = try await archive(.transcript, of: id.entity, before: end, upTo: transcript.last, owner)
        return (own + messages.records, messages.rest)
    }

    private func copy(of id: ConversationID) async throws -> (bytes: [UInt8], state: ConversationState)? {
        guard case .copy(let bytes) = try await system.conversation(id).perform(.copy) else { return nil }
        var reader = ByteReader(bytes)
        return (bytes, try ConversationState(key: id.key, decodingState: &reader))
    }

    /// Whose erasure would take it along.
    private func whose(_ conversation: ConversationState) async throws -> CustomerID? {
        for identifier in conversation.mentioned.sorted() {
            let holders = try await system.identifier(identifier).perform(.holders).holders
            if holders.count == 1 { return holders[0] }
        }
        return conversation.work?.identification.customer
    }
}
