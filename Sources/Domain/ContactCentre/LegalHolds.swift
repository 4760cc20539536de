public import Cluster
internal import Primitives
public import Routing

/// The customers under a legal hold, with the records that are merged with them.
public struct LegalHolds: Sendable {
    private static let concurrentReads = 64

    /// In order of their ids.
    public let customers: [CustomerID]
    private let asOf: Instant
    private let system: TandemSystem
    private var terms: [IndexTerm] { customers.map(IndexTerm.customer) + [.protected] }

    /// Reads the holds from the leaders of all shards.
    /// - Throws: ``CallError`` if one does not reply.
    public init(_ system: TandemSystem) async throws {
        self.system = system
        asOf = system.node.world.entityClock.now
        var held = Set(try await Self.customers(with: .legalHold, system))
        for id in held.isEmpty ? [] : try await Self.customers(with: .sharedLegalHold, system) {
            held.formUnion(try await CustomerGroup(of: id, system)?.members.map(\.id) ?? [])
        }
        customers = held.sorted()
    }

    /// Covers the customers' journeys, keys, audit trails, conversations and work items, and the conversations that
    /// are protected or that a policy keeps.
    public func permit(for periods: RetentionPeriods) async throws -> RetentionPermit {
        let entities = customers.flatMap { [$0.entity, DataKeysState.id(of: $0), AuditState.id(of: $0)] }
        let anonymous = try await anonymousConversations().map(\.entity)
        return RetentionPermit(
            asOf: asOf, periods: periods, except: Set(entities + anonymous), terms: terms + [.retained])
    }

    /// Returns the first ids after `after` of the conversations and work items that retention keeps.
    public func conversations(after: String, limit: Int) async throws -> [String] {
        guard system.node.format >= .v24 else { return [] }
        let directory = ConversationDirectory(system: system)
        var keys = Set(try await anonymousConversations().map(\.key).filter { $0 > after })
        for query in RetentionPermit(asOf: asOf, terms: terms).queries {
            keys.formUnion(try await directory.keys(matching: query, after: after, limit: limit))
        }
        return Array(keys.sorted().prefix(limit))
    }

    /// Returns the unlinked conversations that carry a held customer's address, even one that others share.
    private func anonymousConversations() async throws -> [ConversationID] {
        var found: [ConversationID] = []
        for start in stride(from: 0, to: customers.count, by: Self.concurrentReads) {
            try await withThrowingTaskGroup(of: [ConversationID].self) { group in
                for id in customers[start...].prefix(Self.concurrentReads) {
                    group.addTask { try await mentions(of: id) }
                }
                for try await ids in group { found += ids }
            }
        }
        return found
    }

    private func mentions(of id: CustomerID) async throws -> [ConversationID] {
        var found: [ConversationID] = []
        for identifier in try await system.customer(id).view()?.identifiers ?? [] {
            for spelling in [identifier] + identifier.otherSpellings {
                found += try await system.identifier(spelling).mentions().mentions
            }
        }
        return found
    }

    private static func customers(with term: IndexTerm, _ system: TandemSystem) async throws -> [CustomerID] {
        // Format 23 has no holds, and its nodes ignore queries.
        guard system.node.format >= .v24 else { return [] }
        var keys: [String] = []
        while true {
            let page = try await system.keys(
                of: .customer, matching: IndexQuery(term), after: keys.last ?? "", limit: KeyList.limit)
            keys += page
            if page.count < KeyList.limit { return keys.map { CustomerID($0) } }
        }
    }
}
