import Primitives
import Testing

@Suite struct EntityIDTests {
    /// Keys that differ around the end of the sort prefix, by trailing zeros, or only in their normalization.
    private func ids(seed: UInt64) -> [EntityID] {
        var random = SeededRandom(seed: seed)
        func pick<Value>(_ values: [Value]) -> Value { values[Int(random.next() % UInt64(values.count))] }
        let pieces = ["", "", "\0", "a", "K", "\u{212A}", "\u{E9}", "e\u{301}", "\u{1F600}"]
        return (0..<120).map { _ in
            let start = String(repeating: "a", count: pick([0, 7, 14, 26]))
            return EntityID(pick([.agent, .conversation, .workItem]), start + pick(pieces) + pick(pieces))
        }
    }

    private func bytes(_ id: EntityID) -> [UInt8] { [id.kind.rawValue] + id.key.utf8 }

    @Test(arguments: UInt64(1)...5)
    func `ids are sorted by kind and then by bytes`(seed: UInt64) {
        let ids = ids(seed: seed)
        let expected = ids.map(bytes).sorted { $0.lexicographicallyPrecedes($1) }
        #expect(ids.sorted().map(bytes) == expected)
        #expect(EntityID.sorted(ids).map(bytes) == expected)
    }

    @Test(arguments: UInt64(1)...5)
    func `a decoded id finds exactly the ids with its bytes`(seed: UInt64) throws {
        let ids = ids(seed: seed)
        let table = Dictionary(grouping: ids.indices) { ids[$0] }
        let expected = Dictionary(grouping: ids.indices) { bytes(ids[$0]) }
        for id in ids { #expect(table[try EntityID(decoding: id.encoded)] == expected[bytes(id)]) }
    }

    @Test func `a key from which all accents were removed equals the plain key`() {
        var key = "a-key-that-is-on-the-heap\u{E9}"
        key.removeLast()
        let (edited, plain) = (EntityID(.agent, key), EntityID(.agent, "a-key-that-is-on-the-heap"))
        #expect(Set([plain]).contains(edited))
        #expect(edited.hashValue == plain.hashValue)
    }

    @Test func `the stored hash takes no extra memory`() {
        #expect(MemoryLayout<EntityID>.size == MemoryLayout<(EntityKind, String)>.size)
    }
}
