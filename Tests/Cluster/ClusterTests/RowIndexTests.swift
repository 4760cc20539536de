import Cluster
import Primitives
import Testing

@Suite struct RowIndexTests {
    private struct Row {
        let terms: [IndexTerm]
        let values: [Int64]

        func isIn(_ interval: RowQuery.Interval) -> Bool {
            let value = values[Int(interval.column)]
            return value >= interval.from && value < interval.before
        }
    }

    private struct Generator {
        var random: SeededRandom

        mutating func key() -> String { "k\(random.pick(0...400))" }
        mutating func value() -> Int64 { random.chance(150) ? .max : random.pick(-20...20) }
        mutating func column() -> UInt8 { random.chance(500) ? 0 : 1 }
        mutating func interval() -> RowQuery.Interval { .init(column: column(), from: value() - 20, before: value()) }

        /// Common and rare terms, sometimes repeated.
        mutating func terms() -> [IndexTerm] {
            (0...random.pick(0...3)).map { _ in IndexTerm("\(random.pick(random.chance(600) ? 0...3 : 0...300))") }
        }

        mutating func query() -> (IndexQuery, RowQuery) {
            var (clauses, query) = (IndexQuery(), RowQuery())
            for _ in 0...random.pick(0...1) { clauses.require(anyOf: terms()) }
            if random.chance(400) { query.intervals = [interval()] }
            if random.chance(200) { query.keys = (0..<20).map { _ in key() } }
            if random.chance(800) { query.order = RowOrder(column: column(), isDescending: random.chance(500)) }
            return (clauses, query)
        }
    }

    private func naive(_ model: [String: Row], _ terms: IndexQuery, _ query: RowQuery) -> [IndexRow] {
        var rows: [IndexRow] = []
        for (key, row) in model where query.keys.isEmpty || query.keys.contains(key) {
            guard query.intervals.allSatisfy(row.isIn) else { continue }
            guard terms.clauses.allSatisfy({ $0.contains(where: row.terms.contains) }) else { continue }
            rows.append(IndexRow(value: query.order.column.map { row.values[Int($0)] } ?? 0, key: key))
        }
        rows.sort { ($0.value, $0.key) < ($1.value, $1.key) }
        if query.order.isDescending { rows.reverse() }
        return rows.filter { $0.value != .max } + rows.filter { $0.value == .max }
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func `pages and tallies agree with a naive filter and sort, while rows change and are evicted`(seed: UInt64) throws
    {
        var any = Generator(random: SeededRandom(seed: seed))
        var (index, stubs) = (RowIndex(), StubTable())
        var (resident, all) = ([String: Row](), [String: Row]())
        for step in 1...1_500 {
            let (key, row) = (any.key(), Row(terms: any.terms(), values: [any.value(), any.value()]))
            let id = EntityID(key.hasSuffix("1") ? .conversation : .thread, key)
            _ = stubs.remove(id)
            all[key] = row
            if any.random.chance(300) {
                index.remove(key, terms: resident.removeValue(forKey: key)?.terms ?? [])
                // Unused values make for several pages.
                let values = row.values + [Int64](repeating: 0, count: 27)
                let (lifetime, secret) = (Lifetime(created: .zero, ended: .zero), [UInt8](repeating: 7, count: 32))
                stubs.insert(
                    try #require(Stub(id, lifetime: lifetime, terms: row.terms, values: values, key: secret)))
            } else {
                index.set(key, values: row.values, terms: row.terms, replacing: resident[key]?.terms ?? [])
                resident[key] = row
            }
            guard step % 20 == 0 else { continue }
            var (terms, query) = any.query()
            let (limit, expected) = (Int(any.random.pick(1...40)), naive(all, terms, query))
            for start in stride(from: 0, through: expected.count, by: limit) {
                var rows = index.list(matching: terms, query, limit: limit).rows
                stubs.addRows(matching: terms, query, to: &rows, limit: limit)
                #expect(rows == Array(expected[start...].prefix(limit)))
                query.after = rows.last
            }

            let tally = RowTally(groups: [any.terms()[0]], terms: [any.terms()[0]], intervals: [any.interval()])
            (query.after, query.tally) = (nil, tally)
            let request = KeyList.Request(limit: 0, query: terms, rows: query)
            #expect(try KeyList.Request(decoding: request.encoded) == request)
            let list = index.list(matching: terms, query, limit: 0)
            let members = resident.filter { $0.value.terms.contains(tally.groups[0]) }
            let withTerm = members.filter { $0.value.terms.contains(tally.terms[0]) }
            let inInterval = members.filter { $0.value.isIn(tally.intervals[0]) }
            let counts: [UInt32] = [list.total] + (list.groups.first.map { [$0.count] + $0.parts } ?? [0, 0, 0])
            #expect(counts == [resident, members, withTerm, inInterval].map { UInt32(naive($0, terms, query).count) })
            #expect(list.groups.first?.first == naive(members, terms, query).first)
        }
    }
}
