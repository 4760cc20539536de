import Channels
import Primitives
import Testing
import TextAnalysis

struct ChatContentTests {
    @Test func `markup is rewritten in each channel's notation`() {
        let text = "**Now *only* $5** (~~$9~~), code `A**1`.\n- See [the shop](https://a.example/s_(1))."
        let link = "\n- See the shop (https://a.example/s_(1))."
        #expect(ChatMarkup.plain.rewrite(text) == "Now *only* $5 (~$9~), code A**1." + link)
        #expect(ChatMarkup.whatsApp.rewrite(text) == "*Now *only* $5* (~$9~), code `A**1`." + link)
        #expect(ChatMarkup.bare.rewrite(text) == "Now only $5 (~$9~), code A**1." + link)
        #expect(ChatMarkup.unchanged.rewrite(text) == text)
    }

    @Test func `markup needs no spaces in scripts that have none`() {
        let text = "请看https://a.example/b，**周五**前填[表](https://a.example/c)。**환불**을 长*宽*高"
        #expect(ChatMarkup.plain.rewrite(text) == "请看https://a.example/b，周五前填表 (https://a.example/c)。환불을 长*宽*高")
    }

    @Test(arguments: [
        "2**3**4", "**** **** 4242", "Pa**ss**1", "**a\nb**", "** a **", "*yes* and _no_", "[a](javascript:b)",
        "https://a.example/(**b**)", "", "\n\n", "**", "`", "a\r\nb",
    ])
    func `text that only resembles markup is sent as typed`(text: String) {
        #expect(ChatMarkup.plain.rewrite(text) == text)
    }

    @Test func `rewriting keeps every letter and never lengthens a text`() {
        let pieces = ["*", "**", "_", "~~", "`", " ", " ", "\n", "[", "](https://1/)", "é", "語", "\u{301}"]
        func letters(_ text: String) -> [Unicode.Scalar] { text.unicodeScalars.filter { !$0.isASCII } }
        for seed in UInt64(1)...2_000 {
            var random = SeededRandom(seed: seed)
            let text = (0..<random.next() % 30).map { _ in pieces[Int(random.next() % 13)] }.joined()
            for markup in [ChatMarkup.plain, .whatsApp, .bare] {
                let sent = markup.rewrite(text)
                #expect(letters(sent) == letters(text) && sent.utf8.count <= text.utf8.count, "seed \(seed)")
            }
        }
    }

    private static func webP(_ format: String, _ header: [UInt8]) -> [UInt8] {
        Array("RIFF0000WEBP\(format)0000".utf8) + header
    }

    @Test func `a sticker is a WebP picture of 512 pixels a side, in any of its three formats`() {
        let lossy = Self.webP("VP8 ", [0, 0, 0, 0x9D, 0x01, 0x2A, 0, 2, 0, 2])
        let lossless = Self.webP("VP8L", [0x2F, 0xFF, 0xC1, 0x7F, 0x10, 0, 0, 0, 0, 0])
        let animated = Self.webP("VP8X", [0x12, 0, 0, 0, 0xFF, 1, 0, 0xFF, 1, 0])
        #expect([lossy, lossless, animated].map { Sticker($0)?.isAnimated } == [false, false, true])
        #expect(Sticker(Self.webP("VP8X", [0x10, 0, 0, 0, 0xFF, 1, 0, 0xFF, 0, 0])) == nil)
        #expect((0..<lossy.count).allSatisfy { Sticker(Array(lossy.prefix($0))) == nil })
    }
}
