import Cluster
import Primitives
import Testing

@Suite struct PackedStatesTests {
    @Test func `packed states equal a dictionary under any operations`() {
        var random = SeededRandom(seed: 3)
        var packed = PackedStates()
        var model: [String: [UInt8]] = [:]
        for round in 0..<2_000 {
            let key = "k\(random.pick(0...300))"
            #expect(packed[key] == model[key])
            let removed = packed.remove(key)
            #expect(removed == model[key])
            let state = [UInt8](repeating: UInt8(round % 256), count: Int(random.pick(0...400)))
            let isPacked = packed.insert(state, for: key)
            #expect(isPacked == (state.count < 256))
            model[key] = isPacked ? state : nil
            let later: [String] = model.keys.filter { $0 > key }.sorted()
            #expect(packed.keys(after: key, limit: 20) == Array(later.prefix(20)))
        }
        #expect(packed.keys() == model.keys.sorted())
        for key in model.keys { _ = packed.remove(key) }
        #expect(packed.keys().isEmpty && packed.allocatedBytes == 0)
    }

    @Test func `a customer's key takes under 80 bytes`() {
        var random = SeededRandom(seed: 1)
        var packed = PackedStates()
        for _ in 0..<1_000 {
            let key = String("p-\(random.next())\(random.next())".prefix(28))
            _ = packed.insert([UInt8](repeating: 1, count: 35), for: key)
        }
        #expect(packed.keys().count == 1_000 && packed.allocatedBytes < 80_000)
    }
}
