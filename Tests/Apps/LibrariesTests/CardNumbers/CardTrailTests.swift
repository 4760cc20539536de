import CardNumbers
import Foundation
import Primitives
import Testing

struct CardTrailTests {
    private let mask = CardMask()

    /// Masks the messages in order, and then redacts the earlier pieces, as a node does.
    private func stored(_ messages: [String]) -> [String] {
        var stored: [String] = []
        for message in messages {
            let trail = CardTrail(after: stored.reversed())
            let masked = mask.text(message, after: trail)
            #expect(masked == mask.text(message) || mask.dependsOnEarlier(message))
            // A channel's inbox masks the message before a node sees it.
            let found = trail.pieces(completedBy: masked)
            #expect(trail.pieces(completedBy: message).allSatisfy { found.contains($0) })
            for piece in trail.pieces(completedBy: message) {
                let index = stored.count - 1 - piece.age
                stored[index] = String(stored[index].enumerated().map { piece.range.contains($0) ? "•" : $1 })
            }
            stored.append(masked)
        }
        return stored
    }

    @Test(arguments: [
        ("4111 1111|1111 1111", "•••••••••|•••• ••••"), ("41111111|11111111|737", "••••••••|••••|•••"),
        ("5555|5555|5555|4444|737", "••••|••••|••••|••••|•••"),
        ("It is 5555-5555-5555|4444 12/28 737", "It is ••••••••••••••|•••• 12/28 •••"),
        ("3782 822463|10005", "•••••••••••|••••"), ("3782 8224 6310|005|1234", "••••••••••••••|•••|•••"),
        ("my card is 4111 1111 1111 11|11|737", "my card is •••••••••••••••••|••|•••"),
        ("411111111111111|1", "•••••••••••••••|•"), ("Card 4111 1111|1111 1112", "Card •••••••••|•••• ••••"),
        ("5555 5555 55|55 4444", "••••••••••••|••••"),
        ("My card: 55555|55555554444", "My card: •••••|•••• ••••"),
        (
            "5555 5555, wait|one second|and the rest is 5555 4444",
            "•••••••••, wait|one second|and the rest is •••• ••••"
        ),
        ("5555 5555|5555 4445|sorry, 5555 4444", "•••••••••|5555 4445|sorry, •••• ••••"),
    ])
    func `a split number is hidden in all its messages`(written: String, expected: String) {
        #expect(stored(written.components(separatedBy: "|")).joined(separator: "|") == expected)
    }

    @Test(arguments: [
        "4111 1111|1111 1112", "My order is 4111 1111|1111 1111", "4111 1111|order 1111 1111", "#41111111|11111111",
        "My order numbers are|41111111|11111111", "Call me on 4111 1111|1111 1111", "+41 11 1111|1111 1111",
        "4111 1111|+1111 1111", "4111111|111111111", "411 111 1111|111 111", "ORD-41111111|11111111",
        "4111 1111 1111|1111 euros", "4111 1111|a|b|c|d|1111 1111", "1234 5678|1234 5670", "4111 1111|2",
        "4111 1111|• a list", "422222222222|2",
    ])
    func `other numbers in consecutive messages stay`(written: String) {
        #expect(stored(written.components(separatedBy: "|")).joined(separator: "|") == written)
    }

    @Test(arguments: [
        "Hello", "2 euros", "My order is 12345678", "I moved in 2024", "+49 30 1234567", "It costs $1200",
    ])
    func `an ordinary message needs no earlier ones`(text: String) { #expect(!mask.dependsOnEarlier(text)) }

    @Test func `a card that is split anywhere between its groups cannot be put together`() {
        var random = SeededRandom(seed: 2)
        for _ in 0..<1_000 {
            var digits = [4] + (0..<14).map { _ in UInt8(random.pick(0...9)) }
            digits.append((0...9).first { CardIssuer.hasCheckDigit(digits + [$0]) } ?? 0)
            let groups = stride(from: 0, to: 16, by: 4).map { digits[$0..<$0 + 4].map { "\($0)" }.joined() }
            let cut = Int(random.pick(1...3))
            let written = groups.enumerated().map {
                ($0 == 0 ? "" : $0 == cut || random.pick(0...2) == 0 ? "|" : " ") + $1
            }
            let result = stored(written.joined().components(separatedBy: "|"))
            #expect(result.joined().filter { $0.isNumber }.isEmpty, "\(written.joined())")
        }
    }

    @Test func `a stored trail has no digits of the number, and still recognizes its rest`() throws {
        let json = try JSONEncoder().encode(CardTrail(after: ["5555 5555 5555"]))
        #expect(!String(decoding: json, as: UTF8.self).contains("55"))
        let read = try JSONDecoder().decode(CardTrail.self, from: json)
        #expect(mask.text("4444", after: read) == "••••")
        #expect(CardTrail(after: ["Thanks", "Hello"]) == CardTrail())
    }

    @Test func `a code is masked wherever a mail repeats it`() {
        let informed = mask.knowing("737", after: CardTrail(after: ["•••• 1111"]))
        #expect(informed.text("737\n\nOn 3 May, Shop wrote:\n> Room 237") == "•••\n\nOn 3 May, Shop wrote:\n> Room 237")
        #expect(informed.html("<p>7<b>37</b></p><p>Room 237</p>") == "<p>•••<b></b></p><p>Room 237</p>")
    }

    @Test(arguments: [
        ("4111111111111111.png", "•••• 1111.png"), ("IMG_4111111111111111.jpg", "IMG_•••• 1111.jpg"),
        ("scan-4111-1111-1111-1111-front.pdf", "scan-•••• 1111-front.pdf"),
        ("visa_4111_1111_1111_1111_cvv_737.png", "visa_•••• 1111_cvv_•••.png"),
        ("4111111111111111@2x.png", "•••• 1111@2x.png"), ("order_4111111111111111.pdf", "order_4111111111111111.pdf"),
        ("IMG_20240312_101500.jpg", "IMG_20240312_101500.jpg"),
        ("41111111-1111-1111-abcd-ef0123456789.png", "41111111-1111-1111-abcd-ef0123456789.png"),
    ])
    func `a card in a file's name is masked`(name: String, masked: String) { #expect(mask.fileName(name) == masked) }
}
