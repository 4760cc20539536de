import Database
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

    /// Leaves out customers who were erased below version floor 3, or whose erasure is confirmed.
    package func retained(of customers: [String]) async throws -> [ErasedCustomer] {
        var found: [ErasedCustomer] = []
        for start in stride(from: 0, to: customers.count, by: CustomerRecord.batchLimit) {
            found += try await page(among: Array(customers[start...].prefix(CustomerRecord.batchLimit)))?.items ?? []
        }
        return found
    }

    /// Returns nil below version floor 3, and if an operator has unregistered the applications.
    func page(among ids: [String]? = nil, after cursor: String? = nil) async throws -> Page<ErasedCustomer>? {
        do {
            return try await services.erasureClient.erasedCustomers(
                among: ids, after: cursor, as: ErasureConsumer.participant)
        } catch TandemError.refused(let problem) where problem.isBelowVersionFloor {
            return nil
        }
    }

    /// Erases what any feature stores under these identifiers.
    package func erase(_ identifiers: [String], in transaction: Transaction) async throws {
        guard !identifiers.isEmpty else { return }
        let spellings = Self.spellings(of: identifiers)
        for data in services.addressKeyedData { try await data.erase(identifiers: spellings, in: transaction) }
    }
}

extension Services {
    /// Its subject owns the applications' registration as a participant.
    var erasureClient: TandemClient { cluster.client(forChannel: "erasure") }
}
