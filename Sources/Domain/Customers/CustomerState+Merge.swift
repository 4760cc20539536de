internal import Primitives

/// Merges customers that turn out to be the same person.
///
/// They remain separate entities with separate histories, and are only presented as one. Undoing a wrong merge
/// therefore returns all of each customer's data. One primary represents the others, and no customer can be merged into
/// those others. If two customers are merged into each other concurrently, neither merge takes effect.
extension CustomerState {
    public static let mergedLimit = 20

    func merge(_ other: CustomerID) -> Decision<CustomerState> {
        let refusal: CustomerReply? =
            if created == nil { .unknown } else if let primary { .isMerged(primary) } else if other == id {
                .isMerged(id)
            } else if merged.count == Self.mergedLimit, !merged.contains(other) { .crowded } else { nil }
        // The other customer may still record a merge into this one from before this shard lost its log.
        if let refusal { return Decision(refusal, outgoing: [.logged(CustomerCommand.leave(id), to: other.key)]) }
        return send(CustomerCommand.join(id), to: other, merged.contains(other) ? [] : [.merged(other)])
    }

    func unmerge(_ other: CustomerID) -> Decision<CustomerState> {
        guard created != nil else { return Decision(.unknown) }
        return send(CustomerCommand.leave(id), to: other, merged.contains(other) ? [.unmerged(other)] : [])
    }

    private func send(
        _ command: CustomerCommand, to other: CustomerID, _ events: [CustomerEvent]
    ) -> Decision<CustomerState> {
        var after = self
        for event in events { after.apply(event, at: created ?? .zero) }
        return Decision(.view(CustomerView(after)), events: events, outgoing: [.logged(command, to: other.key)])
    }

    func join(_ primary: CustomerID) -> Decision<CustomerState> {
        if self.primary == primary { return Decision(.done) }
        guard created != nil, self.primary == nil, merged.isEmpty else {
            return Decision(.done, outgoing: [.logged(CustomerCommand.unmerge(id), to: primary.key)])
        }
        return Decision(.done, events: [.joined(primary)])
    }

    /// Returns the messages that undo all merges of an erased customer, so that no other customer still refers to it.
    func unmergeMessages() -> [Outgoing] {
        merged.map { .logged(CustomerCommand.leave(id), to: $0.key) }
            + [primary].compactMap(\.self).map { .logged(CustomerCommand.unmerge(id), to: $0.key) }
    }

    /// Returns the messages that repeat the merges with customers whose shard lost its log.
    func mergeResends(after shard: ShardID, of shardCount: UInt32) -> [Outgoing] {
        let isLost = { (other: CustomerID) in other.entity.shard(of: shardCount) == shard }
        let joins = merged.filter(isLost).map { Outgoing.logged(CustomerCommand.join(id), to: $0.key) }
        return joins
            + [primary].compactMap(\.self).filter(isLost).map { .logged(CustomerCommand.merge(id), to: $0.key) }
    }
}
