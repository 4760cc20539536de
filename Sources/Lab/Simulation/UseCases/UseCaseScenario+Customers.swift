internal import Cluster
internal import ContactCentre
internal import Primitives
internal import Routing

/// Writes of customers that race with each other.
extension UseCaseScenario {
    /// An external id ends up with one customer, and writes that failed leave nothing behind.
    func checkOneCustomerPerExternalID() async throws {
        guard await clients.awaitFormat(.v26), let external = CustomerIdentifier(.externalID, "\(name) written"),
            let handle = CustomerIdentifier(.handle, name)
        else { return }
        // One client's node stopped between its reservation and its write, and another's write was refused.
        let (stopped, refused) = (CustomerID("\(name) stopped"), CustomerID("\(name) refused"))
        let commands: [IdentifierCommand] = [
            .reserve(stopped, isExclusive: false), .reserve(refused, isExclusive: false), .cancel(refused),
        ]
        for command in commands {
            _ = try await clients.request(at: .v26) { try await $0.system.identifier(handle).send(command) }
        }
        let results = try await clients.concurrently(3) { number in
            try await write(CustomerID("\(name) written \(number)"), [handle, external])
        }
        let owners = Set(results).sorted()
        try require(owners.count == 1, "one external id gave \(owners)")
        for identifier in [external, handle] {
            try await clients.request { try await $0.system.identifier(identifier).holders() == owners ? () : nil }
        }
    }

    /// Returns the customer who has the identifiers afterwards.
    private func write(_ id: CustomerID, _ identifiers: [CustomerIdentifier]) async throws -> CustomerID {
        try await clients.request(at: .v26) { context -> CustomerID? in
            do {
                return try await CustomerWriter(id, context.system)
                    .create(CustomerProfile(name: name), identifiers: identifiers, in: CallContext()).id
            } catch CustomerWriter.Refusal.taken(_, let holder) {
                return holder.id
            } catch CustomerWriter.Refusal.unavailable {
                return nil
            }
        }
    }
}
