public import Primitives

/// The reply to a ``RowQuery``: a page, or the groups of a tally that are not empty.
public struct RowList: EntityMessage, Equatable {  // wire: since=24
    public struct Group: WireValue, Equatable {  // wire: since=24
        public var term: IndexTerm
        public var count: UInt32
        /// One count for each term of the tally, followed by one for each interval.
        public var parts: [UInt32]  // wire: limit=32
        /// The first row in the query's order.
        public var first: IndexRow
    }

    public var rows: [IndexRow] = []  // wire: limit=KeyList.limit
    /// The matching entities in memory, on all pages. In ``RowOrder/byRecency``, the evicted ones count too.
    public var total: UInt32 = 0
    public var groups: [Group] = []  // wire: limit=RowTally.groupLimit
}

extension RowList {
    /// A shard ranks at least this many matches in the order ``RowOrder/byRecency``, and may leave out further ones.
    public static let rankedLimit = 5_002

    /// Combines the replies of several shards.
    init(merging lists: [RowList], order: RowOrder, limit: Int) {
        self.init()
        var positions: [IndexTerm: Int] = [:]
        for list in lists {
            total &+= list.total
            for row in list.rows { order.insert(row, into: &rows, limit: limit) }
            for group in list.groups {
                guard let position = positions[group.term] else {
                    positions[group.term] = groups.count
                    groups.append(group)
                    continue
                }
                groups[position].count &+= group.count
                groups[position].parts = zip(groups[position].parts, group.parts).map(&+)
                if order.precedes(group.first, groups[position].first) { groups[position].first = group.first }
            }
        }
    }
}
