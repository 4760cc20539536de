import Database
import Foundation
import TandemSDK

/// Reads the identifiers that the cluster retains for unconfirmed erasures, and erases by them.
package struct ErasedIdentifiers: Sendable {
    private let services: Services

    package init(_ services: Services) { self.services = services }

    /// Adds the form without control characters, which earlier releases accepted as padding.
    static func spellings(of identifiers: [String]) -> [String] {
        let plain = identifiers.map { String($0.unicodeScalars.filter { $0.properties.generalCategory != .control }) }
        return Set(identifiers + plain).subtracting([""]).sorted()
    }

    /// Whether the cluster retains identifiers for the applications, as it does from version floor 3.
    package var areRetained: Bool { get async throws { try await page(among: ["none"]) != nil } }

    /// Leaves out customers who were erased below version floor 3, or whose erasure is confirmed.
    package func retained(of customers: [String]) async throws -> [ErasedCustomer] {
        var found: [ErasedCustomer] = []
        for start in stride(from: 0, to: customers.count, by: CustomerRecord.batchLimit) {
            found += try await page(among: Array(customers[start...].prefix(CustomerRecord.batchLimit)))?.items ?? []
        }
        return found
    }

    /// Returns nil below version floor 3, and if an operator has unregistered the applications.
    private func page(among ids: [String]? = nil, after cursor: String? = nil) async throws -> Page<ErasedCustomer>? {
        do {
            return try await services.erasureClient.erasedCustomers(
                among: ids, after: cursor, as: ErasureConsumer.participant)
        } catch TandemError.refused(let problem) where problem.isBelowVersionFloor {
            return nil
        }
    }

    /// Erases what any feature stores under these identifiers, also from the backups that are restored later.
    /// It leaves out those that a customer under a legal hold shares.
    /// - Parameter time: that of the erasure, or else of its request. Input that has arrived since then stays.
    package func erase(
        _ identifiers: [String], of customer: String, at time: Date, in transaction: Transaction
    ) async throws {
        let time = min(time, services.now)
        var spellings: [String] = []
        var unshared: [String] = []
        for identifier in Self.spellings(of: identifiers) {
            let others = try await services.customers(named: identifier)
            guard try await !services.anyIsHeld(others) else { continue }
            spellings.append(identifier)
            if others.allSatisfy({ $0.createdAt >= time }) { unshared.append(identifier) }
        }
        try await eraseStored(spellings, at: time, in: transaction)
        try await ErasureDigests(services: services).add(spellings, at: time, in: transaction)
        try await InputsInFlight(services).didErase(unshared, of: customer, at: time, in: transaction)
    }

    /// Erases from a restored database by the identifiers that were erased after its backup.
    func eraseFromRestored(in transaction: Transaction) async throws {
        let digests = ErasureDigests(services: services)
        let erased = try await digests.erasedSinceBackup(from: services.addressKeyedData, in: transaction)
        for (time, identifiers) in erased { try await eraseStored(identifiers.sorted(), at: time, in: transaction) }
        for case let data as any AddressKeyedData & ConversationAddressData in services.personalData {
            let own = try await digests.erasedSinceBackup(from: [data], kind: data.kind, in: transaction)
            for (time, addresses) in own {
                try await data.erase(identifiers: addresses.sorted(), receivedBy: time, in: transaction)
                try await DoubtfulErasures(services: services).refresh(addresses.sorted(), in: transaction)
            }
        }
    }

    /// Records that one feature has erased its data under an address, so that a restore repeats that.
    package func didErase(
        _ address: String, from data: some AddressKeyedData & ConversationAddressData, in transaction: Transaction
    ) async throws {
        try await DoubtfulErasures(services: services).refresh([address], in: transaction)
        try await ErasureDigests(services: services).add([address], kind: data.kind, at: services.now, in: transaction)
    }

    /// Whether an erasure would have deleted data of this time, had it been stored under the identifier then.
    package func covers(_ identifier: String, at time: Date, in transaction: Transaction) async throws -> Bool {
        guard try await ErasureDigests(services: services).covers(identifier, at: time, in: transaction) else {
            return false
        }
        return try await !services.isHeld(identifier)
    }

    /// Returns a page of ``ErasureDigests``. The first page adds the erasures that the consumer may not have reached,
    /// because the cluster takes the key file as covering them.
    func digests(after cursor: String?, limit: Int) async throws -> [String] {
        let digests = ErasureDigests(services: services)
        var retained = cursor == nil ? try await page() : nil
        while let customers = retained?.items, !customers.isEmpty {
            try await services.database.transaction {
                for customer in customers {
                    try await digests.add(Self.spellings(of: customer.identifiers), at: customer.requestedAt, in: $0)
                }
            }
            guard let next = retained?.nextCursor else { break }
            retained = try await page(after: next)
        }
        return try await digests.entries(after: cursor ?? "", limit: limit)
    }

    private func eraseStored(_ identifiers: [String], at time: Date, in transaction: Transaction) async throws {
        guard !identifiers.isEmpty else { return }
        for data in services.addressKeyedData {
            try await data.erase(identifiers: identifiers, receivedBy: time, in: transaction)
        }
        let spellings = services.withStoredSpellings(identifiers)
        for case let data as any WaitingData in services.addressKeyedData {
            try await data.eraseWaiting(from: spellings, receivedBy: time, in: transaction)
        }
        try await DoubtfulErasures(services: services).refresh(spellings, in: transaction)
        // A job has no content, but another system's error can quote an address.
        try await transaction.query(
            "UPDATE jobs SET last_error = 'Erased' WHERE last_error ILIKE ANY(\(spellings.map(SQL.containing)))")
    }
}

extension Services {
    /// Its subject owns the applications' registration as a participant.
    var erasureClient: TandemClient { cluster.client(forChannel: "erasure") }
}
