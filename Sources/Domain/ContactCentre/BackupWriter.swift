public import Cluster
internal import NodeLog
public import Primitives
public import Routing

/// Restores the records of a backup into a cluster, without changing anything that already exists.
public struct BackupWriter: Sendable {
    public enum Outcome: Sendable, Equatable {
        case restored
        /// The cluster already has an entity or document with this name, which is left unchanged.
        case known
        /// The cluster has erased the conversation, although the caller still has its key.
        case forgotten
        /// Nothing was changed.
        case refused(String)
    }

    private let system: TandemSystem
    private let author: ChangeAuthor

    /// - Parameter author: named in the audit of the restored configuration.
    public init(_ system: TandemSystem, author: ChangeAuthor) {
        self.system = system
        self.author = author
    }

    /// - Parameter keys: the keys of the record's holder; nil if it has no holder, or the holder has since been erased.
    /// - Throws: ``CallError`` if the shard does not reply.
    public func restore(_ record: BackupRecord, keys: CustomerKeys?) async throws -> Outcome {
        if case .conversation(let id) = record.holder, try await system.copy(of: id)?.state.isErased ?? false {
            return .forgotten
        }
        if record.kind == .workItem || record.kind == .workItemHistory, system.node.format < .v24 {
            return .refused("Work items with a worktype need format 24. Raise the cluster's version floor first")
        }
        switch record.kind {
        case .document:
            guard let what = try? CentreChange.What(decoding: record.content) else { return Self.unreadable }
            switch try await system.centre.restore(what, by: author) {
            case .stored: return .restored
            case .versionMismatch: return .known
            case .refused(let references):
                return .refused(references.map { "\($0.pointer): \($0.detail)" }.joined(separator: "; "))
            default: return Self.unreadable
            }
        case .ruleData:
            guard let data = try? RuleData(decoding: record.content) else { return Self.unreadable }
            return try await system.ruleData(record.id).store(data) ? .restored : .known
        case .customer:
            guard let keys, let state = open(record, keys) else { return Self.sealed }
            guard KeyHolder(name: record.id).customer != nil else { return .refused("No customer has such an id") }
            // Restore the keys first, so that no other request creates different keys for this customer.
            guard try await KeyStore(system).restore(keys, of: CustomerID(record.id)) else {
                return .refused("The cluster has other keys for this customer, or these are none")
            }
            switch try await system.customer(CustomerID(record.id)).restore(state) {
            case .done: return .restored
            case .view: return .known
            default: return Self.unreadable
            }
        case .journey:
            guard let keys, let content = open(record, keys) else { return Self.sealed }
            let id = CustomerID(record.id)
            guard let items = try await missing(content, of: id.entity) else { return Self.unreadable }
            if items.isEmpty { return .known }
            let isRestored = try await system.customer(id).restoreJourney(items)
            return isRestored ? .restored : .refused("There is no such customer, or these are not its events")
        case .transcript, .workItemHistory:
            guard let content = content(of: record, keys) else { return Self.sealed }
            let id = ConversationID(record.id)
            guard let all = try await missing(content, of: id.entity) else { return Self.unreadable }
            let items = record.kind == .transcript && !all.isEmpty ? try await withoutOldCopies(all, of: id) : all
            if items.isEmpty { return .known }
            switch try await system.conversation(id).restoreMessages(items) {
            case .done: return .restored
            case .view: return .known
            default: return .refused("There is no such conversation, or these are not its messages")
            }
        case .audit: return try await restoreAudit(record)
        case .redaction:
            guard let command = try? RedactionCommand(decoding: record.content), case .restore = command else {
                return Self.unreadable
            }
            // Unless it succeeds, the backup does not have the conversation or the message.
            do { _ = try await Redactor(system).perform(command, on: ConversationID(record.id)) } catch is Redactor
                .Refusal
            {}
            return .known
        case .conversation, .workItem:
            guard let state = content(of: record, keys) else { return Self.sealed }
            switch try await system.conversation(ConversationID(record.id)).restore(state) {
            case .done: return .restored
            case .created: return .known
            default: return Self.unreadable
            }
        }
    }

    private func restoreAudit(_ record: BackupRecord) async throws -> Outcome {
        guard let trail = AuditTrail(name: record.id) else { return .refused("There is no such audit trail") }
        guard var items = try await missing(record.content, of: trail.entity), items.allSatisfy(trail.accepts) else {
            return Self.unreadable
        }
        if let origin = trail.origin { items = try await missing(items, of: origin) }
        if items.isEmpty { return .known }
        try await system.audit(trail).restore(items)
        return .restored
    }

    /// Returns the entries in `content` that the entity's archive lacks; another backup may have restored some already.
    /// Returns nil if `content` cannot be decoded.
    private func missing(_ content: [UInt8], of entity: EntityID) async throws -> [Archived]? {
        var reader = ByteReader(content)
        guard let items = try? reader.readList(Archived.self, limit: ProtocolLimits.archiveBatch),
            (try? reader.finish()) != nil, !items.isEmpty
        else { return nil }
        return try await missing(items, of: entity)
    }

    private func missing(_ all: [Archived], of entity: EntityID) async throws -> [Archived] {
        guard let oldest = all.map(\.time).min(), let newest = all.map(\.time).max() else { return [] }
        var items = all
        var place = ArchivePlace(time: newest.microseconds, number: .max)
        while !items.isEmpty, place.time >= oldest.microseconds {
            let there = try await system.node.archivedByLeader(200, of: entity, before: place)
            guard let last = there.last else { break }
            items.removeAll { item in
                there.contains { $0.place.time == item.time.microseconds && $0.content == item.content }
            }
            place = last.place
        }
        return items
    }

    /// Leaves out the copies under other keys that a redaction leaves. Another conversation's messages stay, and are
    /// refused.
    private func withoutOldCopies(_ items: [Archived], of id: ConversationID) async throws -> [Archived] {
        guard let transcript = try await system.conversation(id).view()?.transcript else { return items }
        let own = items.filter { transcript.message(in: $0.content, by: system.node.world.sealer) != nil }
        return own.isEmpty && !transcript.hasOldCopies ? items : own
    }

    private static let unreadable = Outcome.refused("The content is not what this version writes")
    private static let sealed = Outcome.refused("The content is sealed, and this is not its key")

    /// Returns the content of a record that may or may not be sealed.
    private func content(of record: BackupRecord, _ keys: CustomerKeys?) -> [UInt8]? {
        record.holder == nil ? record.content : keys.flatMap { open(record, $0) }
    }

    private func open(_ record: BackupRecord, _ keys: CustomerKeys) -> [UInt8]? {
        system.node.world.sealer.open(record.content, with: keys.lasting)
    }
}
