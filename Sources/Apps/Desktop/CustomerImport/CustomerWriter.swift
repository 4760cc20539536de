import AppCore
import Database
import Imports
import Primitives
import Synchronization
import TandemSDK

/// Creates or updates the customer of each row of one import. It only adds identifiers and attributes.
final class CustomerWriter: Sendable {
    typealias Record = CustomerImporter.Record

    /// A stored customer that has some of a row's identifiers.
    private struct Holder {
        /// The record to change: the primary one, unless only a merged one has those identifiers.
        var record: Customer
        /// Of all merged records.
        var identity: CustomerIdentity

        var id: String { record.mergedInto ?? record.id }
    }

    private static let messages = [
        "sharedAddress": "Different customers have the same address or number, which then identifies none of them.",
        "matchedByAddress": "Existing customers are updated because they have the row's address or number.",
        "nameKept": "Existing customers keep their whole names where a row has only a part.",
        "renamed": "Existing customers get another name. Check that the external ids are theirs.",
    ]
    private static let updateAttempts = 5

    let cluster: TandemClient
    private let services: Services
    private let division: String?
    private let linesOfCustomers = Mutex<[String: Int]>([:])
    private let linesOfWarnings = Mutex<[String: Set<Int>]>([:])

    init(_ services: Services, user: Principal, division: String?) {
        self.services = services
        self.division = division
        cluster = services.cluster.client(for: user)
    }

    var warnings: [(kind: String, message: String, lines: [Int])] {
        linesOfWarnings.withLock { $0 }.sorted { $0.key < $1.key }.map { ($0, Self.messages[$0] ?? $0, $1.sorted()) }
    }

    /// Only the cluster knows the external ids of the customers that the user cannot see.
    @Sendable func predict(_ row: Record) async throws -> ImportOutcome {
        guard let holder = try await holder(of: row) else {
            try await cluster.checkCustomer(newCustomer(row))
            return .created
        }
        guard let change = try change(of: holder, by: row) else { return .unchanged }
        try await cluster.checkCustomer(change, id: holder.record.id)
        return .updated
    }

    /// The locks keep two imports from each creating the customer.
    @Sendable func save(_ row: Record) async throws -> ImportOutcome {
        try await services.database.transaction { transaction in
            for key in row.keys.map({ StableHash.of($0.value) }).sorted() {
                try await transaction.lock("customer import \(key)")
            }
            try await transaction.fence()
            for _ in 0..<Self.updateAttempts {
                guard let holder = try await holder(of: row) else { return try await create(row) }
                if let outcome = try await update(holder, by: row) { return outcome }
            }
            throw RowRefusal("The customer kept changing during the import. Import the row again.")
        }
    }

    private func create(_ row: Record) async throws -> ImportOutcome {
        _ = try await cluster.createCustomer(newCustomer(row))
        return .created
    }

    private func newCustomer(_ row: Record) -> CustomerFields {
        var fields = Self.fields(of: row.identity, segment: row.segment, attributes: row.attributes)
        fields.divisions = division.map { [$0] }
        return fields
    }

    /// Returns nil if the customer has changed since it was read.
    private func update(_ holder: Holder, by row: Record) async throws -> ImportOutcome? {
        guard let change = try change(of: holder, by: row) else { return .unchanged }
        let found = holder.record
        // A search returns no entity tags.
        let (current, tag) = try await cluster.customerRecord(found.id)
        guard CustomerIdentity(current) == CustomerIdentity(found), current.segment == found.segment,
            current.attributes == found.attributes
        else { return nil }
        do {
            try await cluster.changeCustomer(found.id, change, ifMatch: tag)
        } catch let error as TandemError where error.status == 412 {
            return nil
        }
        return .updated
    }

    /// Returns nil if the row is a new customer.
    private func holder(of row: Record) async throws -> Holder? {
        let holders = try await holders(of: row)
        let related = Dictionary(grouping: holders) { row.identity.relation(to: $0.identity) }
        var same = related[.same] ?? []
        let byID = same.filter { $0.identity[.externalId].contains(where: row.identity[.externalId].contains) }
        if !byID.isEmpty { same = byID }
        if byID.isEmpty, let doubtful = related[.unclear]?.first,
            !same.contains(where: { row.identity.identifiers.allSatisfy($0.identity.identifiers.contains) })
        {
            let common = row.identity.identifiers.first(where: doubtful.identity.identifiers.contains)
            throw RowRefusal(
                "\(common?.value ?? "An identifier") belongs to \(doubtful.identity.name ?? "a customer") "
                    + "(\(doubtful.id)), who has another name or external id. Correct the row or that customer.",
                field: common?.kind.rawValue)
        }
        guard same.count < 2 else {
            throw RowRefusal(
                "The row fits the customers \(same[0].id) and \(same[1].id). If they are one person, merge them first.")
        }
        if let id = same.first?.id, case let line = firstLine(of: id, claimedBy: row), line != row.line {
            throw RowRefusal("Line \(line) is also the customer \(id). Join the rows.")
        }
        if holders.count > same.count || !row.shared.isEmpty { warn("sharedAddress", row) }
        return same.first
    }

    private func firstLine(of customer: String, claimedBy row: Record) -> Int {
        linesOfCustomers.withLock { lines in
            let first = lines[customer] ?? row.line
            lines[customer] = first
            return first
        }
    }

    private func holders(of row: Record) async throws -> [Holder] {
        var found: [String: Holder] = [:]
        for identifier in row.keys {
            for record in try await cluster.customers(with: identifier.query) {
                let id = record.mergedInto ?? record.id
                if found[id] == nil {
                    let isAlone = record.mergedInto == nil && record.merged == nil
                    let whole = isAlone ? record : try await cluster.customer(id)
                    found[id] = Holder(record: record, identity: CustomerIdentity(whole))
                }
                if record.id == id { found[id]?.record = record }
                // The stored spelling can be an older one.
                found[id]?.identity.identifiers.append(identifier)
            }
        }
        return found.values.sorted { $0.id < $1.id }
    }

    /// Returns nil if the customer has all of the row's values.
    private func change(of holder: Holder, by row: Record) throws -> CustomerFields? {
        let stored = holder.record
        var identity = CustomerIdentity(stored)
        if let name = row.name, !row.identity.abridgesName(of: holder.identity) {
            identity.name = try name.replacing(stored.name)
        } else if row.name != nil {
            warn("nameKept", row)
        }
        identity.identifiers += row.identity.identifiers.filter { !holder.identity.identifiers.contains($0) }
        let segment = row.segment ?? stored.segment
        let attributes = (stored.attributes ?? [:]).merging(row.attributes) { $1 }
        guard
            identity != CustomerIdentity(stored) || segment != stored.segment || attributes != stored.attributes ?? [:]
        else { return nil }
        if !holder.identity[.externalId].contains(where: row.identity[.externalId].contains) {
            warn("matchedByAddress", row)
        } else if stored.name != nil, identity.name != stored.name {
            warn("renamed", row)
        }
        return Self.fields(of: identity, segment: segment, attributes: attributes)
    }

    private static func fields(
        of identity: CustomerIdentity, segment: String?, attributes: [String: String]
    ) -> CustomerFields {
        var fields = CustomerFields(name: identity.name, emails: identity[.email])
        fields.phones = identity[.phone]
        fields.handles = identity[.handle]
        fields.externalIds = identity[.externalId]
        fields.segment = segment
        fields.attributes = attributes
        return fields
    }

    private func warn(_ kind: String, _ row: Record) {
        linesOfWarnings.withLock { $0[kind, default: []].formUnion([row.line]) }
    }
}
