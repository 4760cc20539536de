public import Cluster
internal import Primitives
public import Routing

/// Finds the conversations that a customer's journey does not lead to.
extension TandemSystem {
    /// Returns the anonymous conversations that carried one of these identifiers (decision 0028).
    ///
    /// Skips an identifier that another customer also holds, because its conversations may belong to that customer.
    /// - Throws: ``CallError`` if a shard does not reply.
    public func conversations(
        mentioning identifiers: [CustomerIdentifier], heldBy customers: [CustomerID]
    ) async throws -> Set<ConversationID> {
        var lists: [CustomerIdentifier: IdentifierReply] = [:]
        for one in identifiers {
            let known = try await identifier(one).mentions()
            guard known.holders.allSatisfy(customers.contains) else { continue }
            lists[one] = known
            var others: [CustomerIdentifier: IdentifierReply] = [:]
            for spelling in one.otherSpellings { others[spelling] = try await identifier(spelling).mentions() }
            guard others.values.flatMap(\.holders).allSatisfy(customers.contains) else { continue }
            for (spelling, list) in others { lists[spelling] = list }
        }
        let listed: Set<ConversationID> = Set(lists.values.flatMap(\.mentions))
        let unlisted = try await mentions(missingFrom: lists, except: listed)
        return listed.union(unlisted)
    }

    /// Returns candidates for the conversations and work items of a customer; the caller checks each one's link.
    /// A conversation can outlast its journey events, for example if it is protected.
    public func conversations(linkedTo customer: CustomerID) async throws -> [ConversationID] {
        guard node.format >= .v24 else { return [] }
        return try await ConversationDirectory(system: self).allIDs(matching: IndexQuery(.customer(customer)))
    }

    /// An identifier lists only its newest mentions, so the shards' indexes supply the others.
    private func mentions(
        missingFrom lists: [CustomerIdentifier: IdentifierReply], except listed: Set<ConversationID>
    ) async throws -> [ConversationID] {
        guard node.format >= .v24, !lists.isEmpty else { return [] }
        let wanted: Set<CustomerIdentifier> = Set(lists.keys)
        var terms: [IndexTerm] = wanted.sorted().map(IndexTerm.mention)
        // A list that has overflowed can have lost some mentions again, through links and erasures.
        for (one, list) in lists where list.mentions.count > IdentifierState.mentionLimit / 2 {
            terms.append(evictedMentions(of: one))
        }
        var query = IndexQuery()
        query.require(anyOf: terms)
        let all = try await ConversationDirectory(system: self).allIDs(matching: query)
        let candidates: [ConversationID] = all.filter { !listed.contains($0) }
        return try await LegalHolds.collect(from: candidates) { [self] id -> [ConversationID] in
            let found = try await self.reading(id.entity) { try await self.copy(of: id) }
            guard let state = found?.state, !state.mentioned.isDisjoint(with: wanted) else { return [] }
            return [id]
        }
    }

    /// Earlier releases evicted a conversation without the terms of its identifiers, but with this one for their shards.
    private func evictedMentions(of identifier: CustomerIdentifier) -> IndexTerm {
        .dependency(on: node.map.shard(of: identifier.entity))
    }
}
