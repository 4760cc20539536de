public import Cluster
public import Routing

extension TandemSystem {
    /// Returns the anonymous conversations that carried one of these identifiers (decision 0028).
    ///
    /// Skips an identifier that another customer also holds, because its conversations may belong to that customer.
    /// - Throws: ``CallError`` if a shard does not reply.
    public func conversations(
        mentioning identifiers: [CustomerIdentifier], heldBy customers: [CustomerID]
    ) async throws -> Set<ConversationID> {
        var found: Set<ConversationID> = []
        for one in identifiers {
            let known = try await identifier(one).mentions()
            guard known.holders.allSatisfy(customers.contains) else { continue }
            found.formUnion(known.mentions)
            var others: [IdentifierReply] = []
            for spelling in one.otherSpellings { others.append(try await identifier(spelling).mentions()) }
            if others.flatMap(\.holders).allSatisfy(customers.contains) { found.formUnion(others.flatMap(\.mentions)) }
        }
        return found
    }
}
