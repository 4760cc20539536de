public import Primitives

/// Narrows and orders the entities that have `Entity.sortValues`. A column is a position in those values.
public struct RowQuery: WireValue, Equatable {  // wire: since=24
    /// The values of a column in `from..<before`. A missing value is in no interval.
    public struct Interval: WireValue, Equatable {  // wire: since=24
        public var column: UInt8
        public var from: Int64
        public var before: Int64

        public init(column: UInt8, from: Int64 = .min, before: Int64 = .max) {
            self.column = column
            self.from = from
            self.before = before
        }

        func contains(_ value: Int64) -> Bool { from <= value && value < before }
    }

    public static let keyLimit = 20_000

    public var intervals: [Interval] = []  // wire: limit=16
    /// If not empty, only these entities match.
    public var keys: [String] = []  // wire: limit=RowQuery.keyLimit
    public var order: RowOrder = RowOrder()
    /// The last row of the previous page.
    public var after: IndexRow?
    /// Asks for counts instead of a page.
    public var tally: RowTally?

    public init() {}

    func isAfterCursor(_ row: IndexRow) -> Bool { after.map { order.precedes($0, row) } ?? true }
}

/// An entity's position in an order.
public struct IndexRow: WireValue, Equatable {  // wire: since=24
    /// The value in the order's column, or 0 in the order of keys.
    public var value: Int64
    public var key: String

    public init(value: Int64, key: String) {
        self.value = value
        self.key = key
    }
}

/// Orders rows by a column and then by key. Missing values come last in both directions.
public struct RowOrder: WireValue, Equatable {  // wire: since=24
    /// Nil orders by key alone, always ascending.
    public var column: UInt8?
    public var isDescending: Bool

    public init(column: UInt8? = nil, isDescending: Bool = false) {
        self.column = column
        self.isDescending = isDescending && column != nil
    }

    /// Open entities first, and then the newest. Its column is no sort value. Only nodes of format 26 know it.
    public static var byRecency: RowOrder { RowOrder(column: .max, isDescending: true) }

    /// Returns an entity's value in ``byRecency``.
    public static func recency(created: Instant, isOpen: Bool) -> Int64 {
        created.microseconds + (isOpen ? 1 << 62 : 0)
    }

    public func precedes(_ left: IndexRow, _ right: IndexRow) -> Bool {
        guard left.value == right.value else { return precedes(left.value, right.value) }
        return isDescending ? right.key < left.key : left.key < right.key
    }

    func precedes(_ left: Int64, _ right: Int64) -> Bool {
        isDescending && left != .max && right != .max ? right < left : left < right
    }

    /// Inserts a row into sorted rows, and keeps the first `limit`.
    func insert(_ row: IndexRow, into rows: inout [IndexRow], limit: Int) {
        if rows.count == limit, let last = rows.last, precedes(last, row) { return }
        rows.insert(row, at: rows.indices.firstPassing { precedes(row, rows[$0]) })
        if rows.count > limit { rows.removeLast() }
    }
}

/// Asks for a cross table of the matching entities that are in memory.
public struct RowTally: WireValue, Equatable {  // wire: since=24
    public static let groupLimit = 20_000

    /// One group of entities for each term.
    public var groups: [IndexTerm]  // wire: limit=RowTally.groupLimit
    /// Each group is counted under each of these terms, and then in each interval.
    public var terms: [IndexTerm]  // wire: limit=16
    public var intervals: [RowQuery.Interval]  // wire: limit=16

    public init(groups: [IndexTerm], terms: [IndexTerm], intervals: [RowQuery.Interval]) {
        self.groups = groups
        self.terms = terms
        self.intervals = intervals
    }
}
