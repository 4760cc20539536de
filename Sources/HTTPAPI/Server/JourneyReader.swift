import Cluster
import ContactCentre
import Primitives
import Routing

/// What happened with one or several customers as one list, the newest first.
struct JourneyReader {
    private let system: TandemSystem
    /// Asked for at the first sealed event of each.
    private var keys: [CustomerID: (keys: CustomerKeys, areAll: Bool)] = [:]
    private var list: ArchiveList

    /// - Parameter count: entries to be read at once of each customer.
    init(_ customers: [CustomerView], after cursor: ArchiveList.Cursor, count: Int, _ system: TandemSystem) {
        self.system = system
        list = ArchiveList(customers.map(\.id.entity), after: cursor, count: count, system.node)
    }

    mutating func next() async throws -> (event: JourneyEvent, cursor: ArchiveList.Cursor)? {
        guard let item = try await list.next() else { return nil }
        let event = try JourneyEvent(archived: item.content)
        guard event.isSealed else { return (event, item.cursor) }
        let keys = try await keys(for: event, of: CustomerID(item.entity.key))
        return (event.opened(with: keys, by: system.node.world.sealer), item.cursor)
    }

    private mutating func keys(for event: JourneyEvent, of customer: CustomerID) async throws -> CustomerKeys {
        if let known = keys[customer], known.areAll || known.keys.has(keyOf: event) { return known.keys }
        let found = try await KeyStore(system).keys(opening: [event], of: customer)
        keys[customer] = found
        return found.keys
    }
}
