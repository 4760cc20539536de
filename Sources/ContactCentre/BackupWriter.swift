public import Cluster
internal import NodeLog
internal import Primitives
public import Routing

/// Gives a cluster what a backup has. Nothing that is there already is changed.
public struct BackupWriter: Sendable {
    public enum Outcome: Sendable, Equatable {
        case restored
        /// The cluster has one of that name; it stays as it is.
        case known
        /// Nothing was done.
        case refused(String)
    }

    private let system: TandemSystem

    public init(_ system: TandemSystem) { self.system = system }

    /// - Parameter keys: those of the record's customer; nil where it has none, or was forgotten since.
    /// - Throws: ``CallError`` when the shard does not answer.
    public func restore(_ record: BackupRecord, keys: CustomerKeys?) async throws -> Outcome {
        switch record.kind {
        case .document:
            guard let what = try? CentreChange.What(decoding: record.content) else { return Self.unreadable }
            switch try await system.centre.perform(.put(what, expected: 0)) {
            case .stored: return .restored
            case .versionMismatch: return .known
            case .refused(let references):
                return .refused(references.map { "\($0.pointer): \($0.detail)" }.joined(separator: "; "))
            default: return Self.unreadable
            }
        case .customer:
            guard let keys, let state = open(record, keys) else { return Self.sealed }
            // First, so that nobody makes others for it.
            guard try await KeyStore(system).restore(keys, of: CustomerID(record.id)) else {
                return .refused("The cluster has other keys for this customer, or these are none")
            }
            switch try await system.customer(CustomerID(record.id)).perform(.restore(state)) {
            case .done: return .restored
            case .view: return .known
            default: return Self.unreadable
            }
        case .journey:
            guard let keys, let content = open(record, keys) else { return Self.sealed }
            return try await restore(content, of: CustomerID(record.id))
        case .conversation:
            guard let state = record.customer == nil ? record.content : keys.flatMap({ open(record, $0) }) else {
                return Self.sealed
            }
            switch try await system.conversation(ConversationID(record.id)).perform(.restore(state)) {
            case .done: return .restored
            case .created: return .known
            default: return Self.unreadable
            }
        }
    }

    private func restore(_ journey: [UInt8], of customer: CustomerID) async throws -> Outcome {
        var reader = ByteReader(journey)
        guard let items = try? reader.readList(Archived.self, limit: CustomerState.toldLimit), let newest = items.last,
            (try? reader.finish()) != nil
        else { return Self.unreadable }
        // All of them were put aside at once, or none.
        let (next, isAfter) = newest.time.microseconds.addingReportingOverflow(1)
        guard !isAfter else { return Self.unreadable }
        let there = try await system.node.archived(
            200, of: customer.entity, before: ArchivePlace(time: next, number: 0))
        if there.contains(where: { $0.place.time == newest.time.microseconds && $0.content == newest.content }) {
            return .known
        }
        let reply = try await system.customer(customer).perform(.putAside(items))
        return reply == .done ? .restored : .refused("There is no such customer, or these are not its events")
    }

    private static let unreadable = Outcome.refused("The content is not what this version writes")
    private static let sealed = Outcome.refused("The content is sealed, and this is not the key of its customer")

    private func open(_ record: BackupRecord, _ keys: CustomerKeys) -> [UInt8]? {
        system.node.world.sealer.open(record.content, with: keys.lasting)
    }
}
