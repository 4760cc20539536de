internal import Primitives

/// The indexes of a replica's resident entities. They derive from the committed state and are in no log or snapshot.
struct ShardIndexes {
    /// The indexed properties of one entity.
    struct Listing {
        let terms: [IndexTerm]
        let ended: Instant?

        init(_ entity: (any Entity)?) { (terms, ended) = (entity?.indexTerms ?? [], entity?.lifetime?.ended) }
    }

    struct Ending: Comparable {
        let time: Instant
        let entity: EntityID

        static func < (left: Self, right: Self) -> Bool { (left.time, left.entity) < (right.time, right.entity) }
    }

    var byKind: [EntityKind: EntityIndex] = [:]
    /// The candidates for eviction, oldest first.
    var endings = TreeSet<Ending>()
    /// Entities that changed since the last refresh, as they are still listed.
    var stale: [EntityID: Listing] = [:]

    mutating func update(_ id: EntityID, from old: Listing, to new: Listing) {
        if old.terms != new.terms {
            byKind[id.kind, default: EntityIndex()].update(id.key, from: old.terms, to: new.terms)
        }
        if let time = old.ended { endings.remove(Ending(time: time, entity: id)) }
        if let time = new.ended { endings.insert(Ending(time: time, entity: id)) }
    }
}
