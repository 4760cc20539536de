public import Cluster
internal import Primitives
public import Routing

/// All customers and conversations that legal holds cover, by the rules of ``HoldCoverage``.
public struct LegalHolds: Sendable {
    /// An identifier of a held customer does not list all who have it.
    public struct UnlistedHolders: Error, CustomStringConvertible {
        let customer: CustomerID
        let isFull: Bool

        public var description: String {
            let cause =
                isFull
                ? "at least \(IdentifierState.holderLimit) records, which is more than Tandem can find"
                : "many records, which Tandem finds a few minutes after the version floor is raised to 4"
            return "The held customer \(customer) shares an identifier with \(cause)"
        }
    }

    private static let concurrentReads = 64

    /// In order of their ids.
    public let customers: [CustomerID]
    private let identifiers: [CustomerIdentifier]
    private let asOf: Instant
    private let system: TandemSystem
    private var terms: [IndexTerm] {
        customers.flatMap { [IndexTerm.customer($0), .heldFor($0)] } + identifiers.map(IndexTerm.mention) + [.protected]
    }

    /// Reads the holds from the leaders of all shards.
    /// - Throws: ``CallError`` if one does not reply, or ``UnlistedHolders``.
    public init(_ system: TandemSystem) async throws {
        self.system = system
        asOf = system.node.world.entityClock.now
        let records: [CustomerView] = try await Self.collect(from: Self.placed(system)) { id in
            guard let group = try await CustomerGroup(of: id, system) else { return [] }
            try await Self.requireAllHolders(of: group, system)
            return try await HoldCoverage(system).records(coveredBy: group)
        }
        customers = Set(records.map(\.id)).sorted()
        identifiers = Set(records.flatMap(\.identifiers).flatMap { [$0] + $0.otherSpellings }).sorted()
    }

    /// Covers the customers' journeys, keys, audit trails, conversations and work items, the conversations that are
    /// protected, the tasks of all these, and the conversations that a policy keeps.
    public func permit(for periods: RetentionPeriods) async throws -> RetentionPermit {
        let entities = customers.flatMap { [$0.entity, DataKeysState.id(of: $0), AuditState.id(of: $0)] }
        let conversations = try await conversations().map(\.entity)
        return RetentionPermit(
            asOf: asOf, periods: periods, except: Set(entities + conversations), terms: terms + [.retained])
    }

    /// Returns the held and protected conversations and work items, with their tasks.
    public func conversations() async throws -> Set<ConversationID> {
        guard system.node.format >= .v24 else { return [] }
        // An anonymous conversation counts even if others share the address.
        let anonymous = try await Self.collect(from: identifiers) {
            try await system.identifier($0).mentions().mentions
        }
        var held: Set<ConversationID> = []
        var added = try await conversations(withAnyOf: terms).union(anonymous)
        // A task can have tasks of its own.
        while !added.isEmpty {
            held.formUnion(added)
            added = try await conversations(withAnyOf: added.sorted().map(IndexTerm.created)).subtracting(held)
        }
        return held
    }

    /// Returns the customers on whom a hold was placed.
    static func placed(_ system: TandemSystem) async throws -> [CustomerID] {
        // Format 23 has no holds, and its nodes ignore queries.
        guard system.node.format >= .v24 else { return [] }
        var keys: [String] = []
        while true {
            let page = try await system.keys(
                of: .customer, matching: IndexQuery(.legalHold), after: keys.last ?? "", limit: KeyList.limit)
            keys += page
            if page.count < KeyList.limit { return keys.map { CustomerID($0) } }
        }
    }

    private static func requireAllHolders(of group: CustomerGroup, _ system: TandemSystem) async throws {
        for identifier in group.whole.identifiers.flatMap({ [$0] + $0.otherSpellings }) {
            let count = try await system.identifier(identifier).mentions().holders.count
            guard count >= IdentifierState.lookUpLimit else { continue }
            let isFull = count >= IdentifierState.holderLimit
            guard !isFull, try await system.erasures.pending().areHoldersListed else {
                throw UnlistedHolders(customer: group.primary.id, isFull: isFull)
            }
        }
    }

    private func conversations(withAnyOf terms: [IndexTerm]) async throws -> Set<ConversationID> {
        var found: Set<ConversationID> = []
        for query in RetentionPermit(asOf: asOf, terms: terms).queries {
            found.formUnion(try await ConversationDirectory(system: system).allIDs(matching: query))
        }
        return found
    }

    static func collect<Key: Sendable, Value: Sendable>(
        from keys: [Key], _ read: @escaping @Sendable (Key) async throws -> [Value]
    ) async throws -> [Value] {
        var found: [Value] = []
        for start in stride(from: 0, to: keys.count, by: concurrentReads) {
            try await withThrowingTaskGroup(of: [Value].self) { group in
                for key in keys[start...].prefix(concurrentReads) { group.addTask { try await read(key) } }
                for try await values in group { found += values }
            }
        }
        return found
    }
}
