internal import NodeLog
package import Primitives

/// The stubs of a shard in id order. Page boundaries are local to a replica: neither encoding nor hash depends on them.
package struct StubTable {
    /// These fit jemalloc's size classes of 14 and 12 KiB. A larger allocation takes an extra page.
    private static let pageBytes = 14_000
    private static let packedPageBytes = 12_000
    /// The ticks without an insertion before pages are repacked, and the pages that one tick repacks.
    private static let repacking = (quietTicks: 20, pages: 8)

    /// Fills pages with sorted stubs.
    private struct Packer {
        private var pages: [StubPage] = []
        private var open: [UInt8] = []

        mutating func add(_ stub: Stub) {
            open += stub.bytes
            guard open.count > StubTable.packedPageBytes else { return }
            pages.append(StubPage(open))
            open.removeAll(keepingCapacity: true)
        }

        func finish() -> [StubPage] { open.isEmpty ? pages : pages + [StubPage(open)] }
    }

    /// No page is empty.
    private var pages: [StubPage] = []
    package private(set) var count = 0
    private(set) var idleCounts: [EntityKind: Int] = [:]
    /// The sum of the stubs' hashes.
    package private(set) var hash: UInt64 = 0
    /// The insertions since the last repacking started, and the ticks since the newest one.
    private var growth = (stubs: 0, quietTicks: 0)
    private var nextToRepack: Int?

    package init() {}

    var idleCount: Int { idleCounts.values.reduce(0, +) }
    var endedCount: Int { count - idleCount }
    package var allocatedBytes: Int { pages.reduce(0) { $0 + $1.allocatedBytes } }

    package subscript(entity: EntityID) -> Stub? {
        guard !pages.isEmpty else { return nil }
        let name = Stub.name(of: entity)
        let page = pages[pageIndex(of: name)]
        return page.stub(at: Stub.offset(of: name, in: page.bytes)).flatMap { $0.name == name[...] ? $0 : nil }
    }

    /// - Precondition: the entity has no stub yet.
    package mutating func insert(_ stub: Stub) {
        let index = pageIndex(of: Array(stub.name))
        if pages.isEmpty { pages = [StubPage([])] }
        pages[index].insert(stub)
        if pages[index].bytes.count > Self.pageBytes {
            pages.replaceSubrange(index...index, with: pages[index].halves())
        }
        count += 1
        growth = (growth.stubs + 1, 0)
        if stub.isIdle { idleCounts[stub.kind, default: 0] += 1 }
        hash &+= Self.hash(of: stub)
    }

    package mutating func remove(_ entity: EntityID) -> Stub? {
        guard let stub = self[entity] else { return nil }
        let index = pageIndex(of: Array(stub.name))
        var rest = pages[index].bytes
        rest.removeSubrange(stub.range)
        pages.replaceSubrange(index...index, with: rest.isEmpty ? [] : [StubPage(rest)])
        count -= 1
        if stub.isIdle { idleCounts[stub.kind, default: 0] -= 1 }
        hash &-= Self.hash(of: stub)
        return stub
    }

    /// Repacks a few pages after the table has grown. Call it at every tick.
    ///
    /// Pages that have grown and split have all sizes, and leave parts of the allocator's blocks unused.
    package mutating func repack() {
        growth.quietTicks += 1
        if nextToRepack == nil, growth.quietTicks > Self.repacking.quietTicks, growth.stubs > count / 32 {
            growth.stubs = 0
            nextToRepack = 0
        }
        guard let first = nextToRepack.take(), first + 1 < pages.count else { return }
        let range = first..<min(first + Self.repacking.pages, pages.count)
        var packer = Packer()
        for page in pages[range] { for stub in page.stubs() { packer.add(stub) } }
        let packed = packer.finish()
        // The last new page is not full yet.
        if range.upperBound < pages.count { nextToRepack = first + packed.count - 1 }
        pages.replaceSubrange(range, with: packed)
    }

    /// Returns the first matching entities that follow `after` and are of its kind.
    package func entities(matching query: IndexQuery, after: EntityID, limit: Int) -> [EntityID] {
        guard let clauses = Self.fingerprints(of: query) else { return [] }
        let created = Stub.seconds(query.createdFrom)
        return stubs(after: after, limit: limit, inPages: { $0.lastCreated >= created && $0.mayMatch(clauses) }) {
            $0.created >= created && $0.matches(clauses)
        }.map(\.entity)
    }

    /// Returns the first matching ended entities of a kind, with their values in ``RowOrder/byRecency``.
    package func recencies(of kind: EntityKind, matching query: IndexQuery, limit: Int) -> [IndexRow] {
        guard let clauses = Self.fingerprints(of: query) else { return [] }
        return stubs(after: EntityID(kind, ""), limit: limit, inPages: { $0.mayMatch(clauses) }) {
            !$0.isIdle && $0.matches(clauses)
        }.map { stub in
            let created = Instant(microseconds: Int64(stub.created) * 1_000_000)
            return IndexRow(value: RowOrder.recency(created: created, isOpen: false), key: stub.entity.key)
        }
    }

    /// Merges the matching stubs that have sort values into sorted rows, and keeps the first `limit`.
    package func addRows(matching terms: IndexQuery, _ query: RowQuery, to rows: inout [IndexRow], limit: Int) {
        guard let clauses = Self.fingerprints(of: terms) else { return }
        let (order, keys) = (query.order, Set(query.keys))
        func mayMatch(_ page: StubPage) -> Bool { !page.extremes.isEmpty && page.mayMatch(clauses) }
        func matches(_ stub: Stub) -> Bool {
            stub.valueCount > 0 && query.intervals.allSatisfy { $0.contains(stub.value(in: Int($0.column))) }
                && stub.matches(clauses) && (keys.isEmpty || keys.contains(stub.entity.key))
        }
        guard let column = order.column.map({ Int($0) }) else {
            for kind in EntityKind.allCases {
                let start = EntityID(kind, query.after?.key ?? "")
                for stub in stubs(after: start, limit: limit, inPages: mayMatch, where: matches) {
                    order.insert(IndexRow(value: 0, key: stub.entity.key), into: &rows, limit: limit)
                }
            }
            return
        }
        func mayEnter(_ value: Int64) -> Bool { rows.count < limit || !order.precedes(rows[limit - 1].value, value) }
        for page in pages where mayEnter(page.firstValue(in: column, isDescending: order.isDescending)) {
            guard mayMatch(page) else { continue }
            for stub in page.stubs() where mayEnter(stub.value(in: column)) && matches(stub) {
                let row = IndexRow(value: stub.value(in: column), key: stub.entity.key)
                if query.isAfterCursor(row) { order.insert(row, into: &rows, limit: limit) }
            }
        }
    }

    /// Returns nil if no stub can match. Every stub has the term `ended` without storing it, and none is open.
    private static func fingerprints(of query: IndexQuery) -> [[UInt32]]? {
        guard !query.clauses.contains([.open]) else { return nil }
        return query.clauses.filter { !$0.contains(.ended) }.map { $0.map(Stub.fingerprint) }
    }

    private func stubs(
        after: EntityID, limit: Int, inPages mayMatch: (StubPage) -> Bool, where matches: (Stub) -> Bool
    ) -> [Stub] {
        guard !pages.isEmpty else { return [] }
        let start = Stub.name(of: after) + [0]
        var found: [Stub] = []
        for index in pageIndex(of: start)...pageIndex(of: [after.kind.rawValue + 1]) where mayMatch(pages[index]) {
            for stub in pages[index].stubs(from: start) {
                guard found.count < limit, stub.name.first == after.kind.rawValue else { return found }
                if matches(stub) { found.append(stub) }
            }
        }
        return found
    }

    /// Returns the first entities that ended in a second before that of `cutoff`, except held ones.
    package func entities(
        endedBefore cutoff: Instant, limit: Int, except isHeld: (Stub) -> Bool = { _ in false }
    ) -> [EntityID] {
        let seconds = Stub.seconds(cutoff)
        return entities(limit: limit, inPages: { $0.firstEnded < seconds }) { $0.ended < seconds && !isHeld($0) }
    }

    /// Returns the first idle entities whose timers are due by the end of this second.
    package func entities(dueBy time: Instant, limit: Int, except skipped: Set<EntityID>) -> [EntityID] {
        let seconds = Stub.seconds(time)
        return entities(limit: limit, inPages: { $0.firstDue <= seconds }) {
            $0.due <= seconds && !skipped.contains($0.entity)
        }
    }

    package func idleEntities(throughEntry last: UInt32, limit: Int, except skipped: Set<EntityID>) -> [EntityID] {
        entities(limit: limit, inPages: { $0.firstIdleEntry <= last }) {
            $0.isIdle && $0.entry <= last && !skipped.contains($0.entity)
        }
    }

    func entities(withAnyOf fingerprints: Set<UInt32>) -> [EntityID] {
        let clauses = [Array(fingerprints)]
        return entities(limit: .max, inPages: { $0.mayMatch(clauses) }) { $0.hasAny(of: fingerprints) }
    }

    private func entities(limit: Int, inPages mayMatch: (StubPage) -> Bool, where matches: (Stub) -> Bool) -> [EntityID]
    {
        var found: [EntityID] = []
        for index in pages.indices where found.count < limit && mayMatch(pages[index]) {
            found += pages[index].stubs().filter(matches).prefix(limit - found.count).map(\.entity)
        }
        return found
    }

    private func pageIndex(of name: [UInt8]) -> Int {
        max(0, pages.firstPlace { name.lexicographicallyPrecedes(Stub(in: $0.bytes, at: 0).name) } - 1)
    }

    private static func hash(of stub: Stub) -> UInt64 { StableHash.of(Array(stub.bytes)) }
}

extension StubTable: WireValue {
    package func encode(into writer: inout ByteWriter) {
        writer.writeCount(count)
        for page in pages { writer.write(raw: page.bytes) }
    }

    package init(from reader: inout ByteReader) throws(WireError) {
        count = try reader.readCount()
        var (packer, previous) = (Packer(), ArraySlice<UInt8>())
        for position in 0..<count {
            let stub = try Stub(from: &reader)
            guard previous.lexicographicallyPrecedes(stub.name) else { throw .unknownTag("place of a stub", position) }
            previous = stub.name
            if stub.isIdle { idleCounts[stub.kind, default: 0] += 1 }
            hash &+= Self.hash(of: stub)
            packer.add(stub)
        }
        pages = packer.finish()
    }
}
