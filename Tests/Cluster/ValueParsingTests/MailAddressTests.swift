import MailAddresses
import Testing

@Suite struct MailAddressTests {
    private static let spellings: [String] = [
        " Zoë@Bücher.example\u{A0}", "zoe\u{308}@bu\u{308}cher.example", "zoë@XN--bcher-kva.example",
        "Berg, Zoë <zoë@bücher.example>", "\"a@b, <c>\" <zoë@bücher.example>", "zoë@bücher.example (Zoë (home))",
        "MAILTO:zo%C3%AB@b%C3%BCcher.example?subject=Hi", "\"zoë\"@bücher.example.", "zoë@bücher。example",
    ]

    /// Strings compare as equal across normalization forms; keys do not.
    private func key(_ text: String) -> [UInt8]? { MailAddress(text).map { Array($0.canonical.utf8) } }

    @Test func `spellings lead to the same bytes`() {
        for text in Self.spellings { #expect(key(text) == Array("zo\u{EB}@b\u{FC}cher.example".utf8), "\(text)") }
    }

    @Test func `different mailboxes stay different`() {
        for text in ["a.b+tag@example.com", "o'brien@example.com", "a@straße.example", "a@xn--example-.com"] {
            #expect(key(text) == Array(text.utf8))
        }
    }

    @Test(arguments: ["", "a", "@b", "a@", "a b@c", "a@b, C <c@d>", "<a@b> <c@d>", "<a@b", "<a@b>c", "mailto:a%00@b"])
    func `anything but one address is refused`(text: String) { #expect(key(text) == nil) }

    @Test func `normalizing twice changes nothing`() {
        let texts = mutations(of: Self.spellings.map { Array($0) }, count: 5_000, seed: 2)
        let accepted = texts.compactMap { MailAddress(String($0))?.canonical }
        #expect(accepted.count > 500)
        #expect(accepted.filter { key($0) != Array($0.utf8) } == [])
    }
}
