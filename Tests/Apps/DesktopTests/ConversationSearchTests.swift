import ConversationSearch
import Foundation
import Primitives
import TermSearch
import Testing

@Suite struct ConversationSearchTests {
    private static let pieces = [
        "a", "Zoë", "vouchers", "FW-1042", "007", "+49", "\"", " ", " ", "\n", "@", "退款", "ß", "ﬁ", "½", "🙂", "\u{301}",
        String(repeating: "x", count: 70),
    ]

    private func shown(_ text: String, for query: String) -> String? {
        Snippet(of: [Passage(kind: .customer, text: text)], for: TextQuery(query))?.parts
            .map { $0.isMatch ? "[\($0.text)]" : $0.text }.joined()
    }

    @Test func `typed text becomes starts of words, phrases and references`() {
        #expect(
            TextQuery("Refunds “free Voucher” FW-1042 maya@exa class").clauses == [
                .start(["refund"]), .phrase(["free", "voucher"]), .reference(["fw", "1042"]), .start(["maya", "exa"]),
                .start(["class"]),
            ])
        #expect(TextQuery("+49 (0)30 447 19").clauses == [.reference(["49", "30", "447", "19"])])
        #expect(TextQuery("1042 1043").clauses == [.reference(["1042"]), .reference(["1043"])])
        #expect(TextQuery("\"open quote").clauses == [.phrase(["open", "quote"])])
        #expect(TextQuery("退款").clauses == [.phrase(["退", "款"])])
        #expect(TextQuery("?! \"\"").clauses.isEmpty)
    }

    @Test func `a snippet marks the matches and cuts a long text around the first`() throws {
        #expect(shown("Zoë's order\nFW-1042 is late", for: "zoe fw1042") == "[Zoë]'s order [FW]-[1042] is late")
        #expect(shown("请尽快退款给我", for: "退款") == "请尽快[退款]给我")
        #expect(shown("A free voucher, not a voucher", for: "\"free voucher\"") == "A [free] [voucher], not a voucher")
        let filler = String(repeating: "lorem ", count: 100)
        let long = try #require(shown(filler + "needle " + filler, for: "needle"))
        #expect(long.hasPrefix("…") && long.hasSuffix("…") && long.contains(" [needle] ") && long.count < 220)
    }

    @Test func `a snippet is the best match, or else the last message of a person`() {
        let passages = [
            Passage(kind: .reference, text: "FW-1042"), Passage(kind: .customer, text: "Hello"),
            Passage(kind: .agent, text: "Goodbye"), Passage(kind: .note, text: "Hello again"),
            Passage(kind: .system, text: "The chat has ended"),
        ]
        let kinds = ["", "hello", "hello again", "1042"].map { Snippet(of: passages, for: TextQuery($0))?.kind }
        #expect(kinds == [.agent, .customer, .note, .reference])
    }

    @Test func `any text can be searched for, and its snippet keeps the text`() {
        var random = SeededRandom(seed: 1)
        for _ in 0..<500 {
            let text = (0..<Int.random(in: 1...8, using: &random)).compactMap { _ in
                Self.pieces.randomElement(using: &random)
            }.joined()
            let query = TextQuery(text)
            let parts = Snippet(of: [Passage(kind: .agent, text: text)], for: query)?.parts ?? []
            let excerpt = parts.map(\.text).joined().trimmingCharacters(in: ["…"])
            let whole = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            #expect(Array(whole.utf8).contains(Array(excerpt.utf8)), "\(text)")
        }
    }

    @Test func `the windows of a search cover its keys once, and each key has a block of its window`() {
        var random = SeededRandom(seed: 2)
        let now = SortKey.first(at: Date(timeIntervalSince1970: 1_800_000_000))
        for _ in 0..<500 {
            let end = Int.random(in: now / 2...now, using: &random)
            let keys = end - (end >> Int.random(in: 0...40, using: &random))..<end
            let windows = SortKey.index.windows(over: keys)
            #expect(windows.map(\.keys.upperBound) + [keys.lowerBound] == [end] + windows.map(\.keys.lowerBound))
            for window in windows where !window.blocks.isEmpty {
                for key in [window.keys.lowerBound, window.keys.upperBound - 1] {
                    #expect(SortKey.index.blocks(ofKey: key).contains(where: window.blocks.contains))
                }
            }
        }
    }
}
