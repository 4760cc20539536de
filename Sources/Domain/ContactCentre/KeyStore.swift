public import Cluster
internal import Primitives
public import Routing

/// Encrypts and decrypts with customers' keys, which a separate Raft group stores (``DataKeysState``).
///
/// Data is sealed before it is sent to the customer's shard, so no other log contains the plaintext or the key. Every
/// method throws ``CallError`` if the group does not reply.
public struct KeyStore: Sendable {
    /// No customer has this id, so backups and erasures skip its key.
    private static let tickets = CustomerID("stream-tickets")

    private let system: TandemSystem
    private var sealer: any Sealer { system.node.world.sealer }

    public init(_ system: TandemSystem) { self.system = system }

    /// Returns a number that changes if the key store is lost and restarts. It is the hash of a key that belongs to no
    /// customer and seals nothing.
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

    /// Returns empty keys if none of the customer's data was ever sealed, or if the customer was erased.
    public func keys(of customer: CustomerID) async throws -> CustomerKeys { try await keys(of: .customer(customer)) }

    func keys(of holder: KeyHolder) async throws -> CustomerKeys {
        try await withoutRequestKey { try await system.dataKeys(of: holder).view() }
    }

    /// Returns the sealed event, or nil if the customer does not exist. Costs one read, or two reads and a commit if a
    /// new key is needed.
    public func seal(_ event: JourneyEvent, for customer: CustomerID) async throws -> JourneyEvent? {
        guard !event.attributes.isEmpty else { return event }
        return try await keys(for: customer, from: event.time, until: event.until).map {
            event.sealed(with: $0, by: sealer)
        }
    }

    /// Returns the customer with its recent events decrypted.
    public func open(_ customer: CustomerView) async throws -> CustomerView {
        guard customer.history.events.contains(where: \.isSealed) else { return customer }
        let local = customer.opened(with: await localKeys(of: customer.id), by: sealer)
        guard local.history.events.contains(where: \.isSealed) else { return local }
        return customer.opened(with: try await keys(of: customer.id), by: sealer)
    }

    /// Returns the keys in this node's replica, without a remote call. Use ``keys(of:)`` for data that they cannot
    /// decrypt.
    public func localKeys(of customer: CustomerID) async -> CustomerKeys {
        await system.node.replica(of: DataKeysState.id(of: customer), as: DataKeysState.self)?.keys ?? CustomerKeys()
    }

    /// Returns the keys, and creates the permanent key if necessary. Returns nil if the customer does not exist.
    func sealingKeys(of customer: CustomerID) async throws -> CustomerKeys? {
        try await keys(for: customer, from: .zero, until: nil)
    }

    /// Returns a conversation's only key, and creates it if necessary.
    func sealingKeys(of conversation: ConversationID) async throws -> CustomerKeys {
        let known = try await keys(of: .conversation(conversation))
        return known.lasting.isEmpty
            ? try await makeKeys(of: .conversation(conversation)) : known
    }

    /// - Returns: whether these are now the customer's keys; false if it already has different ones.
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
        // Without this check, a client could fill the store with keys for customers that do not exist.
        guard try await withoutRequestKey({ try await system.customer(customer).view() }) != nil else { return nil }
        return try await makeKeys(of: .customer(customer), from: time, until: until)
    }

    private func makeKeys(
        of holder: KeyHolder, from time: Instant = .zero, until: Instant? = nil
    ) async throws -> CustomerKeys {
        try await withoutRequestKey { try await system.dataKeys(of: holder).make(from: time, until: until) }
    }

    /// Drops the idempotency key, because the shard would otherwise cache the reply, including the encryption keys.
    private func withoutRequestKey<Reply: Sendable>(_ call: () async throws -> Reply) async throws -> Reply {
        var context = CallContext.current
        context.key = nil
        return try await CallContext.$current.withValue(context) { try await call() }
    }
}
