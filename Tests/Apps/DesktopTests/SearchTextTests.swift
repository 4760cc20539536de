import CustomerSearch
import Primitives
import Testing

struct SearchTextTests {
    @Test func everyTextFindsItselfAndNoUnrelatedCustomer() throws {
        let alphabet = Array("aeZ019 +-.,()[]{}|*?^$\\%_@'üÅßİς李٣\u{301}\u{200F}\0".unicodeScalars)
        var random = SeededRandom(seed: 1)
        for _ in 0..<300 {
            let text = (0...random.next() % 12).map { _ in String(alphabet[Int(random.next() % UInt64(alphabet.count))])
            }
            .joined()
            for pattern in SearchText.patterns(text) {
                let expression = try Regex(pattern).matchingSemantics(.unicodeScalar)
                #expect(SearchText.document([text]).contains(expression), "\(text) as \(pattern)")
                #expect(!SearchText.document(["Bob Fry"]).contains(expression), "\(text) as \(pattern)")
            }
        }
    }
}
