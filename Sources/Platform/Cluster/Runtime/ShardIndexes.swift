internal import Primitives

/// The indexes of a replica's resident entities. They derive from the committed state and are in no log or snapshot.
struct ShardIndexes {
    /// The indexed properties of one entity.
    struct Listing {
        let terms: [IndexTerm]
        let values: [Int64]
        let ended: Instant?
        let recency: Int64?

        init(_ entity: (any Entity)?) {
            let terms = entity?.indexTerms ?? []
            self.terms = terms
            values = entity?.sortValues ?? []
            ended = entity?.lifetime?.ended
            recency = entity?.listedCreation.map { RowOrder.recency(created: $0, isOpen: terms.contains(.open)) }
        }

        fileprivate var keyTerms: [IndexTerm] { values.isEmpty ? terms : [] }

        fileprivate func rowTerms(_ kind: EntityKind) -> [IndexTerm] { values.isEmpty ? [] : terms + [.kind(kind)] }
    }

    struct Ending: Comparable {
        let time: Instant
        let entity: EntityID

        static func < (left: Self, right: Self) -> Bool { (left.time, left.entity) < (right.time, right.entity) }
    }

    /// The entities without sort values.
    var byKind: [EntityKind: EntityIndex] = [:]
    /// The entities with sort values.
    var rows = RowIndex()
    /// The values of ``RowOrder/byRecency``, so that a list decodes no passivated entity.
    var recencies: [EntityID: Int64] = [:]
    /// The candidates for eviction, oldest first.
    var endings = TreeSet<Ending>()
    /// The candidates that were too large for the shard's format.
    var oversized: Set<EntityID> = []
    /// Entities that changed since the last refresh, as they are still listed.
    var stale: [EntityID: Listing] = [:]
    /// The stale entities that are in ``rows``, or of a kind that is created in great numbers.
    var staleRows: [EntityID] = []

    mutating func update(_ id: EntityID, from old: Listing, to new: Listing) {
        if old.keyTerms != new.keyTerms {
            byKind[id.kind, default: EntityIndex()].update(id.compactKey, from: old.keyTerms, to: new.keyTerms)
        }
        if new.values.isEmpty {
            if !old.values.isEmpty { rows.remove(id.key, terms: old.rowTerms(id.kind)) }
        } else if old.values != new.values || old.terms != new.terms {
            rows.set(id.key, values: new.values, terms: new.rowTerms(id.kind), replacing: old.rowTerms(id.kind))
        }
        if old.recency != new.recency { recencies[id] = new.recency }
        if let time = old.ended { endings.remove(Ending(time: time, entity: id)) }
        if let time = new.ended { endings.insert(Ending(time: time, entity: id)) }
    }
}

extension IndexTerm {
    static func kind(_ kind: EntityKind) -> IndexTerm { IndexTerm("entity kind", kind.description) }
}
