package import Primitives

/// Filters, sorts and counts the resident entities of a shard that have sort values (decision 0052).
///
/// Each entity has a row number, which is reused after its removal. Filters combine bitmaps of these numbers. An order
/// is a sorted array of them.
package struct RowIndex {
    private struct Column {
        /// By row number.
        var values: [Int64] = []
        /// Ascending by value and key.
        var sorted: [UInt32] = []

        func position(of value: Int64) -> Int { sorted.indices.firstPassing { values[Int(sorted[$0])] >= value } }

        func position(of row: Int, keys: [String]) -> Int {
            sorted.indices.firstPassing { position in
                let other = Int(sorted[position])
                return values[other] == values[row] ? keys[other] >= keys[row] : values[other] > values[row]
            }
        }
    }

    /// Sorting a row costs about as much as skipping this many rows of an order.
    private static let sortCost = 32

    /// By row number.
    private var keys: [String] = []
    private var byKey: [UInt32] = []
    private var columns: [Column] = []
    private var bitmaps = TermBitmaps()
    private var unused: [UInt32] = []

    package init() {}

    /// Adds or changes a row.
    /// - Parameter old: the terms with which the row was last set.
    package mutating func set(_ key: String, values: [Int64], terms: [IndexTerm], replacing old: [IndexTerm]) {
        if columns.isEmpty { columns = values.map { _ in Column() } }
        precondition(values.count == columns.count, "all entities have the same number of sort values")
        let known = row(of: key)
        let row = known ?? add(key)
        for term in old where !terms.contains(term) { bitmaps.remove(row, under: term) }
        for term in terms where !old.contains(term) { bitmaps.insert(row, under: term) }
        for (column, value) in values.enumerated() where known == nil || columns[column].values[Int(row)] != value {
            if known != nil { unsort(row, in: column) }
            columns[column].values[Int(row)] = value
            columns[column].sorted.insert(row, at: columns[column].position(of: Int(row), keys: keys))
        }
    }

    package mutating func remove(_ key: String, terms: [IndexTerm]) {
        guard let row = row(of: key) else { return }
        for term in terms { bitmaps.remove(row, under: term) }
        for column in columns.indices { unsort(row, in: column) }
        byKey.remove(at: position(of: key))
        keys[Int(row)] = ""
        unused.append(row)
    }

    /// Returns a page or a tally. Nothing matches a query without a clause, or one with an unknown column.
    package func list(matching terms: IndexQuery, _ query: RowQuery, limit: Int) -> RowList {
        let named = (query.intervals + (query.tally?.intervals ?? [])).map(\.column) + [query.order.column ?? 0]
        guard !terms.clauses.isEmpty, named.allSatisfy({ $0 < columns.count }) else { return RowList() }
        var matches = RowSet(capacity: keys.count, isFull: query.keys.isEmpty)
        for key in query.keys { if let row = row(of: key) { matches.formUnion([.init(row)]) } }
        for clause in terms.clauses where !matches.isEmpty { matches = rows(withAnyOf: clause).intersection(matches) }
        for interval in query.intervals where !matches.isEmpty { matches = rows(in: interval).intersection(matches) }
        let total = matches.count
        guard let tally = query.tally, total > 0 else {
            return RowList(rows: first(limit, of: matches, count: total, query), total: UInt32(total))
        }
        return RowList(total: UInt32(total), groups: groups(of: matches, tally, query))
    }

    /// Compares two indexes whatever their row numbers, for invariant checks.
    func hasSameContent(as other: RowIndex) -> Bool { orders == other.orders && keysByTerm == other.keysByTerm }

    private var orders: [IndexRow] {
        byKey.map { entry($0, in: nil) } + columns.flatMap { column in column.sorted.map { entry($0, in: column) } }
    }

    private var keysByTerm: [IndexTerm: Set<String>] {
        bitmaps.terms.reduce(into: [:]) { $0[$1] = Set(rows(withAnyOf: [$1]).rows.map { keys[Int($0)] }) }
    }

    private func groups(of matches: RowSet, _ tally: RowTally, _ query: RowQuery) -> [RowList.Group] {
        let sets = tally.terms.map { rows(withAnyOf: [$0]) } + tally.intervals.map(rows(in:))
        let parts = sets.map { $0.intersection(matches) }
        return tally.groups.compactMap { term in
            let bitmap = bitmaps[term]
            let count = matches.count(in: bitmap)
            guard count > 0 else { return nil }
            return first(1, of: rows(withAnyOf: [term]).intersection(matches), count: Int(count), query).first.map {
                RowList.Group(term: term, count: count, parts: parts.map { $0.count(in: bitmap) }, first: $0)
            }
        }
    }

    /// Sorts the matches if they are few, and otherwise picks them from the order.
    private func first(_ limit: Int, of matches: RowSet, count: Int, _ query: RowQuery) -> [IndexRow] {
        let column = query.order.column.map { columns[Int($0)] }
        var found: [IndexRow] = []
        guard count * count * Self.sortCost > limit * byKey.count else {
            for row in matches.rows {
                let entry = entry(row, in: column)
                if query.isAfterCursor(entry) { query.order.insert(entry, into: &found, limit: limit) }
            }
            return found
        }
        let (sorted, isDescending) = (column?.sorted ?? byKey, query.order.isDescending)
        let present = isDescending ? column?.position(of: .max) ?? 0 : 0
        func row(at step: Int) -> UInt32 {
            guard isDescending else { return sorted[step] }
            return sorted[step < present ? present - 1 - step : sorted.count - 1 - (step - present)]
        }
        let start =
            query.after == nil ? 0 : sorted.indices.firstPassing { query.isAfterCursor(entry(row(at: $0), in: column)) }
        for step in start..<sorted.count where matches.contains(row(at: step)) {
            guard found.count < limit else { break }
            found.append(entry(row(at: step), in: column))
        }
        return found
    }

    private func entry(_ row: UInt32, in column: Column?) -> IndexRow {
        IndexRow(value: column?.values[Int(row)] ?? 0, key: keys[Int(row)])
    }

    private func rows(withAnyOf terms: [IndexTerm]) -> RowSet {
        var rows = RowSet(capacity: keys.count)
        for term in terms { rows.formUnion(bitmaps[term]) }
        return rows
    }

    /// Visits the rows inside or outside the interval, whichever are fewer. The result may contain unused rows.
    private func rows(in interval: RowQuery.Interval) -> RowSet {
        let column = columns[Int(interval.column)]
        let start = column.position(of: interval.from)
        let end = max(start, column.position(of: interval.before))
        let isWide = end - start > column.sorted.count / 2
        var rows = RowSet(capacity: keys.count, isFull: isWide)
        rows.toggle(column.sorted[isWide ? 0..<start : start..<end])
        if isWide { rows.toggle(column.sorted[end...]) }
        return rows
    }

    private func position(of key: String) -> Int { byKey.indices.firstPassing { keys[Int(byKey[$0])] >= key } }

    private func row(of key: String) -> UInt32? {
        let position = position(of: key)
        return position < byKey.count && keys[Int(byKey[position])] == key ? byKey[position] : nil
    }

    private mutating func add(_ key: String) -> UInt32 {
        let row = unused.popLast() ?? UInt32(keys.count)
        if row == keys.count {
            keys.append("")
            for column in columns.indices { columns[column].values.append(0) }
        }
        byKey.insert(row, at: position(of: key))
        keys[Int(row)] = key
        return row
    }

    private mutating func unsort(_ row: UInt32, in column: Int) {
        columns[column].sorted.remove(at: columns[column].position(of: Int(row), keys: keys))
    }
}

extension Range<Int> {
    /// Finds by bisection the first number that passes a test which all later ones pass too, or else the upper bound.
    func firstPassing(_ test: (Int) -> Bool) -> Int {
        var (low, high) = (lowerBound, upperBound)
        while low < high {
            let middle = (low + high) / 2
            if test(middle) { high = middle } else { low = middle + 1 }
        }
        return low
    }
}
