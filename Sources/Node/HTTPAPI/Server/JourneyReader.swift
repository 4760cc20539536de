import Cluster
import ContactCentre
import Primitives
import Routing

/// The journey events of one or more customers as one list, newest first.
struct JourneyReader {
    private let system: TandemSystem
    /// Each customer's keys, read at its first encrypted event.
    private var keys: [CustomerID: CustomerKeys] = [:]
    /// The customers whose keys were read from the key store's leader, because the local replica's did not work.
    private var askedFor: Set<CustomerID> = []
    private var list: ArchiveList
    /// When the oldest of the customers was created. An earlier gap cannot affect them.
    private let created: Instant
    private var unlinked: [CustomerID: Set<ConversationID>] = [:]

    /// - Parameter count: the number of entries that are read at once from each customer.
    init(_ customers: [CustomerView], after cursor: ArchiveList.Cursor, count: Int, _ system: TandemSystem) {
        self.system = system
        created = customers.map(\.created).min() ?? .zero
        list = ArchiveList(customers.map(\.id.entity), after: cursor, count: count, system.node)
        for customer in customers { unlinked[customer.id] = customer.history.unlinked }
    }

    /// Skips the events of conversations whose link was undone.
    mutating func next() async throws -> (event: JourneyEvent, owner: CustomerID, cursor: ArchiveList.Cursor)? {
        while let item = try await list.next(writtenSince: created) {
            let event = try JourneyEvent(archived: item.content)
            let owner = CustomerID(item.entity.key)
            if let conversation = event.conversation, unlinked[owner]?.contains(conversation) == true { continue }
            return (event.isSealed ? try await open(event, of: owner) : event, owner, item.cursor)
        }
        return nil
    }

    private mutating func open(_ event: JourneyEvent, of customer: CustomerID) async throws -> JourneyEvent {
        let (store, sealer) = (KeyStore(system), system.node.world.sealer)
        if keys[customer] == nil { keys[customer] = await store.localKeys(of: customer) }
        let opened = event.opened(with: keys[customer] ?? CustomerKeys(), by: sealer)
        guard opened.isSealed, askedFor.insert(customer).inserted else { return opened }
        let all = try await store.keys(of: customer)
        keys[customer] = all
        return event.opened(with: all, by: sealer)
    }
}
