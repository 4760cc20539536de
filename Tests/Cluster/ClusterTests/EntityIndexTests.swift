import Cluster
import Primitives
import Testing

@Suite struct EntityIndexTests {
    private func terms(_ count: ClosedRange<Int64>, _ random: inout SeededRandom) -> [IndexTerm] {
        (0..<random.pick(count)).map { _ in IndexTerm("term", "\(random.pick(0...7))") }
    }

    @Test(arguments: 1...4 as ClosedRange<UInt64>)
    func `a query returns what a scan returns`(seed: UInt64) throws {
        var random = SeededRandom(seed: seed)
        var index = EntityIndex()
        var entities: [String: [IndexTerm]] = [:]
        for _ in 0..<300 {
            let (key, new) = ("\(random.pick(0...120))", terms(0...5, &random))
            index.update(EntityKey(key), from: entities.updateValue(new, forKey: key) ?? [], to: new)

            var query = IndexQuery()
            for _ in 0..<random.pick(1...3) { query.require(anyOf: terms(0...4, &random)) }
            let after = random.chance(300) ? "" : "\(random.pick(0...120))"
            let limit = Int(random.pick(0...20))
            let matches = entities.filter { key, terms in
                key > after && query.clauses.allSatisfy { $0.contains(where: terms.contains) }
            }
            let expected = Array(matches.keys.sorted().prefix(limit))
            #expect(index.keys(matching: query, after: after, limit: limit) == expected)
            let request = KeyList.Request(limit: limit, query: query)
            #expect(try KeyList.Request(decoding: request.encoded) == request)
        }
    }

    @Test func `a request starts with the encoding of format 23`() throws {
        #expect(try KeyList.Request(decoding: [50]) == KeyList.Request(limit: 50))
        #expect(KeyList.Request(limit: 50, query: IndexQuery(IndexTerm("open"))).encoded.first == 50)
    }

    @Test func `clauses beyond the limits are left out, and refused from a peer`() {
        var query = IndexQuery()
        query.require(anyOf: (0...IndexQuery.termLimit).map { IndexTerm("\($0)") })
        #expect(query.clauses.isEmpty)
        for number in 0...IndexQuery.clauseLimit { query.require(IndexTerm("\(number)")) }
        #expect(query.clauses.count == IndexQuery.clauseLimit)
        #expect(throws: WireError.tooLong(33)) { try IndexQuery(decoding: [33] + [UInt8](repeating: 0, count: 33)) }
    }
}
