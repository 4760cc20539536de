import Cryptography
import Testing

/// What is sealed with the key of a customer.
@Suite struct SealerTests {
    @Test func `what is sealed comes back with its key, and with nothing else`() {
        let sealer = DataSealer()
        let (key, other) = (sealer.newKey(), sealer.newKey())
        #expect(key.count == 32 && key != other)
        for length in [0, 1, 15, 16, 17, 4_000] {
            let content = (0..<length).map { UInt8(truncatingIfNeeded: $0) }
            let sealed = sealer.seal(content, with: key)
            #expect(sealer.open(sealed, with: key) == content)
            #expect(sealer.open(sealed, with: other) == nil && sealer.open(sealed, with: []) == nil)
            #expect(sealer.seal(content, with: key) != sealed, "each time it is other bytes")
            for place in [0, sealed.count / 2, sealed.count - 1] {
                var changed = sealed
                changed[place] ^= 1
                #expect(sealer.open(changed, with: key) == nil, "byte \(place) of \(sealed.count)")
            }
            #expect(sealer.open(Array(sealed.dropLast()), with: key) == nil)
        }
        #expect(sealer.open([], with: key) == nil)
    }
}
