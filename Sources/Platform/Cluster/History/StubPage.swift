/// Consecutive stubs in one allocation, with a summary that lets a query skip them all.
struct StubPage {
    /// With the array's header, this is 1 KiB.
    private static let filterWords = 124
    /// An array's own growth would leave up to half of the memory unused.
    private static let spareBytes = 128

    private(set) var bytes: [UInt8] = []
    private(set) var lastCreated: UInt32 = 0
    private(set) var firstEnded = UInt32.max
    private(set) var firstDue = UInt32.max
    private(set) var firstIdleEntry = UInt32.max
    /// For each column of sort values, the first value in ascending and in descending order.
    private(set) var extremes: [(lowest: Int64, highest: Int64)] = []
    /// A Bloom filter of the terms. The four bits of a term are in one word.
    private var filter = [UInt64](repeating: 0, count: StubPage.filterWords)

    init(_ packed: [UInt8]) {
        reallocate(packed, adding: 0)
        for stub in stubs() { summarize(stub) }
    }

    var allocatedBytes: Int { bytes.capacity + 8 * filter.capacity + MemoryLayout<Self>.stride }

    func stub(at offset: Int) -> Stub? { offset < bytes.count ? Stub(in: bytes, at: offset) : nil }

    /// Returns the stubs whose names are not before `name`, in order.
    func stubs(from name: [UInt8] = []) -> some Sequence<Stub> {
        sequence(state: Stub.offset(of: name, in: bytes)) { (offset: inout Int) -> Stub? in
            let next = stub(at: offset)
            offset += next?.range.count ?? 0
            return next
        }
    }

    func mayMatch(_ clauses: [[UInt32]]) -> Bool { clauses.allSatisfy { $0.contains(where: mayContain) } }

    /// Returns the value of its first stub in an order by a column.
    func firstValue(in column: Int, isDescending: Bool) -> Int64 {
        guard column < extremes.count else { return .max }
        return isDescending ? extremes[column].highest : extremes[column].lowest
    }

    private func mayContain(_ fingerprint: UInt32) -> Bool {
        let (word, mask) = Self.bits(of: fingerprint)
        return filter[word] & mask == mask
    }

    mutating func insert(_ stub: Stub) {
        if bytes.count + stub.range.count > bytes.capacity { reallocate(bytes, adding: stub.range.count) }
        bytes.insert(contentsOf: stub.bytes, at: Stub.offset(of: Array(stub.name), in: bytes))
        summarize(stub)
    }

    /// Returns two pages of about equal size, or this page if it cannot be split.
    func halves() -> [StubPage] {
        guard let middle = stubs().first(where: { $0.range.lowerBound >= bytes.count / 2 }) else { return [self] }
        return [bytes[..<middle.range.lowerBound], bytes[middle.range.lowerBound...]].map { StubPage(Array($0)) }
    }

    private mutating func reallocate(_ content: [UInt8], adding count: Int) {
        bytes = []
        bytes.reserveCapacity(content.count + count + Self.spareBytes)
        bytes += content
    }

    private mutating func summarize(_ stub: Stub) {
        lastCreated = max(lastCreated, stub.created)
        firstEnded = min(firstEnded, stub.ended)
        firstDue = min(firstDue, stub.due)
        if stub.isIdle { firstIdleEntry = min(firstIdleEntry, stub.entry) }
        let descending = RowOrder(column: 0, isDescending: true)
        for column in 0..<stub.valueCount {
            let value = stub.value(in: column)
            if column == extremes.count { extremes.append((value, value)) }
            extremes[column].lowest = min(extremes[column].lowest, value)
            if descending.precedes(value, extremes[column].highest) { extremes[column].highest = value }
        }
        for fingerprint in stub.fingerprints {
            let (word, mask) = Self.bits(of: fingerprint)
            filter[word] |= mask
        }
    }

    private static func bits(of fingerprint: UInt32) -> (word: Int, mask: UInt64) {
        func bit(_ shift: UInt32) -> UInt64 { 1 << UInt64((fingerprint >> shift) & 63) }
        return (Int(fingerprint >> 24) % filterWords, bit(0) | bit(6) | bit(12) | bit(18))
    }
}
