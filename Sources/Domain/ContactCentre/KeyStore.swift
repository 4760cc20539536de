public import Cluster
internal import Primitives
public import Routing

/// Seals and opens with the keys of customers, which a Raft group of their own keeps (``DataKeysState``).
///
/// What is sealed here reaches the customer's shard sealed, so no other log has it or its key. Each method throws ``CallError`` when the
/// group does not answer.
public struct KeyStore: Sendable {
    /// No customer has this id, so backups and erasures pass its key over.
    private static let tickets = CustomerID("stream-tickets")

    private let system: TandemSystem
    private var sealer: any Sealer { system.node.world.sealer }

    public init(_ system: TandemSystem) { self.system = system }

    /// Another one after the store was lost and has begun anew: drawn from a key that is no customer's, and seals nothing.
    public func origin() async throws -> UInt64 {
        StableHash.of(try await makeKeys(of: .customer(CustomerID("origin"))).lasting)
    }

    /// Returns the key that seals event stream tickets. It is the same on every node, and is created on first use.
    public func makeTicketKey() async throws -> [UInt8] { try await makeKeys(of: .customer(Self.tickets)).lasting }

    /// Returns nil if no ticket was ever issued.
    public func ticketKey() async throws -> [UInt8]? {
        var key = await localKeys(of: Self.tickets).lasting
        if key.isEmpty { key = try await keys(of: Self.tickets).lasting }
        return key.isEmpty ? nil : key
    }

    /// Empty ones where nothing of the customer was ever sealed, or it was forgotten.
    public func keys(of customer: CustomerID) async throws -> CustomerKeys { try await keys(of: .customer(customer)) }

    func keys(of holder: KeyHolder) async throws -> CustomerKeys {
        try await withoutRequestKey { try await system.dataKeys(of: holder).view() }
    }

    /// Nil where there is no such customer. Two reads and a commit for a key that is new, else one read.
    public func seal(_ event: JourneyEvent, for customer: CustomerID) async throws -> JourneyEvent? {
        guard !event.attributes.isEmpty else { return event }
        return try await keys(for: customer, from: event.time, until: event.until).map {
            event.sealed(with: $0, by: sealer)
        }
    }

    /// The customer with its last events opened.
    public func open(_ customer: CustomerView) async throws -> CustomerView {
        guard customer.history.events.contains(where: \.isSealed) else { return customer }
        let local = customer.opened(with: await localKeys(of: customer.id), by: sealer)
        guard local.history.events.contains(where: \.isSealed) else { return local }
        return customer.opened(with: try await keys(of: customer.id), by: sealer)
    }

    /// Those of this node's replica, without a word to anybody. What they do not open is for ``keys(of:)``.
    public func localKeys(of customer: CustomerID) async -> CustomerKeys {
        await system.node.replica(of: DataKeysState.id(of: customer), as: DataKeysState.self)?.keys ?? CustomerKeys()
    }

    /// With the lasting key, made if need be; nil where there is no such customer.
    func sealingKeys(of customer: CustomerID) async throws -> CustomerKeys? {
        try await keys(for: customer, from: .zero, until: nil)
    }

    /// With the one key of a conversation, made if need be.
    func sealingKeys(of conversation: ConversationID) async throws -> CustomerKeys {
        let known = try await keys(of: .conversation(conversation))
        return known.lasting.isEmpty
            ? try await makeKeys(of: .conversation(conversation)) : known
    }

    /// - Returns: whether these are the customer's keys now; false where it has others.
    func restore(_ keys: CustomerKeys, of customer: CustomerID) async throws -> Bool {
        try await withoutRequestKey { try await system.dataKeys(of: .customer(customer)).restore(keys) }.lasting
            == keys.lasting
    }

    func erase(_ holder: KeyHolder) async throws {
        try await withoutRequestKey { try await system.dataKeys(of: holder).erase() }
    }

    private func keys(for customer: CustomerID, from time: Instant, until: Instant?) async throws -> CustomerKeys? {
        let known = try await keys(of: customer)
        if !known.lasting.isEmpty, known.missingTermEnd(from: time, until: until) == nil { return known }
        // Or anybody could fill the store with the keys of nobody.
        guard try await withoutRequestKey({ try await system.customer(customer).view() }) != nil else { return nil }
        return try await makeKeys(of: .customer(customer), from: time, until: until)
    }

    private func makeKeys(
        of holder: KeyHolder, from time: Instant = .zero, until: Instant? = nil
    ) async throws -> CustomerKeys {
        try await withoutRequestKey { try await system.dataKeys(of: holder).make(from: time, until: until) }
    }

    /// The answer to a keyed request would be kept, and the keys in it.
    private func withoutRequestKey<Reply: Sendable>(_ call: () async throws -> Reply) async throws -> Reply {
        var context = CallContext.current
        context.key = nil
        return try await CallContext.$current.withValue(context) { try await call() }
    }
}
