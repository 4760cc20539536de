import Primitives
import Testing

@Suite struct TableHashTests {
    @Test(arguments: [("\u{E9}", "e\u{301}"), ("5 K", "5 \u{212A}"), ("a;b`", "a\u{37E}b\u{1FEF}")])
    func `canonically equivalent strings have the same hash`(left: String, right: String) {
        #expect(left == right)
        #expect(TableHash.of(left, seed: 7) == TableHash.of(right, seed: 7))
    }

    @Test func `every byte, the length, the tag and the seed change the hash`() {
        var hashes: [Int] = []
        for length in 0...40 {
            let zeros = [UInt8](repeating: 0, count: length)
            let text = String(decoding: zeros, as: UTF8.self)
            hashes += [TableHash.of(text, seed: 0), TableHash.of(text, tag: 1, seed: 0), TableHash.of(text, seed: 99)]
            for index in zeros.indices {
                var bytes = zeros
                bytes[index] = 1
                hashes.append(TableHash.of(String(decoding: bytes, as: UTF8.self), seed: 0))
            }
        }
        #expect(Set(hashes).count == hashes.count)
    }

    @Test func `numbered ids spread over the buckets of a table`() {
        let buckets = Set((0..<4_096).map { TableHash.of("agent-\($0)", seed: 1) & 4_095 })
        // Random values fill 2,589 buckets, with a standard deviation of 20.
        #expect(buckets.count > 2_400)
    }
}
