internal import Primitives

/// Several customers who turn out to be one.
///
/// They stay what they are, with what happens to each, and are only told as one: so that whoever was merged by mistake gets back
/// all that is its own. One stands for the others, and nobody is merged into those: of two who are merged into each other at the
/// same moment, neither is.
extension CustomerState {
    public static let mergedLimit = 20

    func merge(_ other: CustomerID) -> Decision<CustomerState> {
        let refusal: CustomerReply? =
            if created == nil { .unknown } else if let primary { .isMerged(primary) } else if other == id {
                .isMerged(id)
            } else if merged.count == Self.mergedLimit, !merged.contains(other) { .crowded } else { nil }
        // The other one may believe itself merged, of a life of this one that was lost.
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

    /// Who is forgotten leaves nobody behind who believes to be one with it.
    func unmergeMessages() -> [Outgoing] {
        merged.map { .logged(CustomerCommand.leave(id), to: $0.key) }
            + [primary].compactMap(\.self).map { .logged(CustomerCommand.unmerge(id), to: $0.key) }
    }

    /// What those of a lost shard have forgotten.
    func mergeResends(after shard: ShardID, of shardCount: UInt32) -> [Outgoing] {
        let isLost = { (other: CustomerID) in other.entity.shard(of: shardCount) == shard }
        let joins = merged.filter(isLost).map { Outgoing.logged(CustomerCommand.join(id), to: $0.key) }
        return joins
            + [primary].compactMap(\.self).filter(isLost).map { .logged(CustomerCommand.merge(id), to: $0.key) }
    }
}
