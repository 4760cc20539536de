public import Cluster
internal import NodeLog
internal import Primitives
public import Routing

/// Reads what a cluster keeps for long, page by page, while it goes on working: its configuration, its customers with all that has
/// happened, and its conversations.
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
    /// A journey is cut into records of about so many.
    private static let recordBytes = 128 << 10

    private let system: TandemSystem
    private var node: ClusterNode { system.node }
    private var store: KeyStore { KeyStore(system) }

    public init(_ system: TandemSystem) { self.system = system }

    /// The records behind a place, and where the next ones are; nil behind the last one.
    /// - Throws: ``CallError`` when a shard does not answer.
    public func page(after place: BackupPlace) async throws -> (records: [BackupRecord], next: BackupPlace?) {
        switch place.part {
        case .documents: return try await documents(after: place)
        case .customers:
            if let rest = place.rest { return try await journey(of: CustomerID(place.after), before: rest) }
            return try await entities(.customer, place, then: nil) { key in try await customer(CustomerID(key)) }
        case .conversations:
            // Before their customers: whoever has one in the backup is there with it, and with what the journey says of it.
            return try await entities(.conversation, place, then: BackupPlace(.customers)) { key in
                (try await conversation(ConversationID(key)), nil)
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
        read: @escaping @Sendable (String) async throws -> ([BackupRecord], BackupPlace.Rest?)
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

    // MARK: customers

    private func customer(_ id: CustomerID) async throws -> ([BackupRecord], BackupPlace.Rest?) {
        // It may have been forgotten since it was listed. The keys come first: those that are made after an erasure seal nothing.
        guard let keys = try await store.sealingKeys(of: id),
            case .copy(let state) = try await system.customer(id).perform(.copy)
        else { return ([], nil) }
        let sealed = node.world.sealer.seal(state, with: keys.lasting)
        let (events, rest) = try await journey(of: id, before: .init(time: .max, number: .max), keys)
        return ([BackupRecord(.customer, id: id.key, customer: id, content: sealed)] + events, rest)
    }

    private func journey(
        of id: CustomerID, before rest: BackupPlace.Rest
    ) async throws -> (records: [BackupRecord], next: BackupPlace?) {
        let next = BackupPlace(.customers, after: id.key)
        guard let keys = try await keys(of: id) else { return ([], next) }
        let (records, rest) = try await journey(of: id, before: rest, keys)
        return (records, BackupPlace(.customers, after: id.key, rest: rest))
    }

    private func journey(
        of id: CustomerID, before rest: BackupPlace.Rest, _ keys: CustomerKeys
    ) async throws -> ([BackupRecord], BackupPlace.Rest?) {
        let place = ArchivePlace(time: rest.time, number: rest.number)
        let entries = try await node.archived(Self.events, of: id.entity, before: place)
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
            let sealed = node.world.sealer.seal(writer.bytes, with: keys.lasting)
            return BackupRecord(.journey, id: id.key, customer: id, content: sealed)
        }
        // A node ends a page early where it is long.
        let isWhole = entries.count < Self.events && parts.count < 2
        return (records, isWhole ? nil : entries.last.map { .init(time: $0.place.time, number: $0.place.number) })
    }

    // MARK: conversations

    private func conversation(_ id: ConversationID) async throws -> [BackupRecord] {
        guard case .copy(let state) = try await system.conversation(id).perform(.copy) else { return [] }
        var reader = ByteReader(state)
        let known = try ConversationState(key: id.key, decodingState: &reader)
        guard let customer = try await whose(known) else {
            return [BackupRecord(.conversation, id: id.key, content: state)]
        }
        let keys = try await store.sealingKeys(of: customer)
        // Again, since it forgets before its customer does. One who is still named and not there was lost with its shard.
        guard case .copy(let later) = try await system.conversation(id).perform(.copy) else { return [] }
        guard let keys else { return [BackupRecord(.conversation, id: id.key, content: later)] }
        let sealed = node.world.sealer.seal(later, with: keys.lasting)
        return [BackupRecord(.conversation, id: id.key, customer: customer, content: sealed)]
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
