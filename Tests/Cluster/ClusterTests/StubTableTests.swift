import Cluster
import Primitives
import Testing

@Suite struct StubTableTests {
    private func time(_ seconds: Int64) -> Instant { Instant.zero + .seconds(seconds) }

    private func stub(_ id: EntityID, _ terms: [IndexTerm] = [], at seconds: Int64 = 0, keySize: Int = 16) -> Stub? {
        let lifetime = Lifetime(created: time(seconds), ended: time(seconds + 10))
        return Stub(id, lifetime: lifetime, terms: terms, key: Array(repeating: 7, count: keySize))
    }

    @Test func `idle stubs keep their timers, never expire, and need format 25`() throws {
        let ids = ["a", "b", "c"].map { EntityID(.customer, $0) }
        let ended = EntityID(.conversation, "a")
        var table = StubTable()
        table.insert(try #require(stub(ended)))
        for (id, due) in zip(ids, [time(20), nil, time(10)]) {
            let idle = try #require(Stub(idle: id, due: due, terms: [IndexTerm(id.key)], key: [1, 2, 3]))
            #expect(idle.requiredFormat == .v25)
            table.insert(idle)
        }
        table = try StubTable(decoding: table.encoded)
        #expect(table.entities(endedBefore: .distantFuture, limit: 9) == [ended])
        #expect(table.entities(dueBy: time(19), limit: 9, except: []) == [ids[2]])
        #expect(table.entities(dueBy: time(20), limit: 9, except: [ids[2]]) == [ids[0]])
        #expect(table.idleEntities(throughEntry: 0, limit: 9, except: []) == ids)
        for id in ids {
            let query = IndexQuery(IndexTerm(id.key))
            #expect(table.entities(matching: query, after: EntityID(.customer, ""), limit: 9) == [id])
        }
    }

    @Test(arguments: 1...3 as ClosedRange<UInt64>)
    func `lookups and queries agree with a dictionary, before and after decoding`(seed: UInt64) throws {
        var random = SeededRandom(seed: seed)
        func anyID() -> EntityID { EntityID(random.chance(800) ? .conversation : .thread, "\(random.pick(0...700))") }
        func anyTerms() -> [IndexTerm] { (0..<random.pick(0...4)).map { _ in IndexTerm("\(random.pick(0...30))") } }
        var table = StubTable()
        var model: [EntityID: (stub: Stub, terms: [IndexTerm], created: Int64)] = [:]
        for step in 1...1_200 {
            let (id, terms, created) = (anyID(), anyTerms() + [.ended], random.pick(0...100))
            #expect(table.remove(id) == model.removeValue(forKey: id)?.stub)
            // Long keys make for many pages.
            let new = try #require(stub(id, terms, at: created, keySize: 63))
            table.insert(new)
            model[id] = (new, terms, created)
            if step % 500 == 0 { table = try StubTable(decoding: table.encoded) }
            guard step % 20 == 0 else { continue }

            var query = IndexQuery()
            for _ in 0..<random.pick(0...2) { query.require(anyOf: anyTerms() + [random.chance(200) ? .ended : .open]) }
            query.createdFrom = time(random.pick(-50...100))
            let (after, limit) = (anyID(), Int(random.pick(0...90)))
            let matches = model.filter { id, entry in
                id.kind == after.kind && id > after && time(entry.created) >= query.createdFrom
                    && query.clauses.allSatisfy { $0.contains(where: entry.terms.contains) }
            }
            let expected = Array(matches.keys.sorted().prefix(limit))
            #expect(table.entities(matching: query, after: after, limit: limit) == expected)
            let old = model.filter { $0.value.created + 10 < created }.keys.sorted().prefix(limit)
            #expect(table.entities(endedBefore: time(created), limit: limit) == Array(old))
        }
        #expect(try StubTable(decoding: table.encoded).hash == table.hash)
        for id in model.keys.sorted() { #expect(table.remove(id) == model[id]?.stub) }
        #expect(table.count == 0 && table.hash == 0 && table.allocatedBytes == 0)
    }

    @Test func `a conversation with queue, division, customer, external id and agent takes under 100 bytes`() throws {
        var random = SeededRandom(seed: 1)
        var table = StubTable()
        for _ in 0..<2_000 {
            let id = EntityID(.conversation, String("c-\(random.next())\(random.next())".prefix(28)))
            table.insert(try #require(stub(id, [.ended] + (0..<5).map { IndexTerm("\($0)") })))
        }
        #expect(table.allocatedBytes < 100 * table.count)
    }

    @Test func `an entity whose id or terms do not fit gets no stub`() {
        #expect(stub(EntityID(.conversation, String(repeating: "x", count: 255))) == nil)
        #expect(stub(EntityID(.conversation, "x"), (0...255).map { IndexTerm("\($0)") }) == nil)
    }

    @Test func `damaged bytes are refused or give a consistent table`() throws {
        var random = SeededRandom(seed: 1)
        var table = StubTable()
        for key in ["a", "b", "c"] { table.insert(try #require(stub(EntityID(.conversation, key), keySize: 1))) }
        for _ in 0..<1_000 {
            var bytes = table.encoded
            bytes[Int(random.pick(0...Int64(bytes.count - 1)))] = UInt8(random.pick(0...127))
            guard let decoded = try? StubTable(decoding: bytes) else { continue }
            #expect(decoded.encoded == bytes)
            #expect(decoded.entities(endedBefore: .distantFuture, limit: 9).allSatisfy { decoded[$0] != nil })
        }
    }

    @Test func `a table that has stopped growing shrinks to its size after a restart`() throws {
        var table = StubTable()
        let ids = (10_000..<12_000).map { EntityID(.conversation, "\($0)") }
        for id in ids { table.insert(try #require(stub(id, keySize: 63))) }
        let (bytes, grown) = (table.encoded, table.allocatedBytes)
        for _ in 0..<30 { table.repack() }
        let restarted = try StubTable(decoding: bytes).allocatedBytes
        #expect(table.allocatedBytes < grown && table.allocatedBytes <= restarted + restarted / 100)
        #expect(table.encoded == bytes && ids.allSatisfy { table[$0] != nil })
    }
}
