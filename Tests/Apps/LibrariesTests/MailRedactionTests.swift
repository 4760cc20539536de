import MailFormat
import Primitives
import Testing

struct MailRedactionTests {
    private func cleaned(_ body: String, type: String = "plain", remaining: [String]) -> ParsedMail {
        let original = Array("Subject: Re: Login\nContent-Type: text/\(type); charset=utf-8\n\n\(body)".utf8)
        var rebuilt = RebuiltMail(original, ParsedMail(original))
        rebuilt.replaceLines(missingFrom: RemainingText(remaining), onlyQuoted: true, with: "[x]")
        return ParsedMail(rebuilt.isChanged ? rebuilt.bytes : original)
    }

    @Test func `a history without quotation marks keeps its sender and the remaining text`() {
        let body = "Thanks\n\nFrom: Ann\nSubject: hunter2\n\nWhich browser\nis it?\n\nMy password\nis hunter2"
        let mail = cleaned(body, remaining: ["Which browser is it?"])
        #expect(mail.text == "Thanks\n\nFrom: Ann\n[x]\n\nWhich browser\nis it?\n\n[x]")
    }

    @Test func `a quoted line goes with its links, its pictures and the cells of its row`() {
        let quote = #"<a href="https://a.example/4821">Sign in</a><img src="cid:4821"><table><tr><td>48<td>21</table>"#
        let mail = cleaned("<p>Thanks</p><blockquote>\(quote)<p>Bye</p></blockquote>", type: "html", remaining: ["Bye"])
        #expect(mail.html?.contains("48") == false && mail.html?.contains("21") == false)
        #expect(mail.html?.contains("<p>Thanks</p>") == true && mail.html?.contains("<p>Bye</p>") == true)
    }

    @Test func `a subject's topic has no prefixes`() {
        #expect(RemainingText.topic(of: "RE: Fwd: AW: My order ") == "my order")
        #expect(!RemainingText.isRepeated(subject: "Refund: late"))
    }

    @Test func `however a quote is wrapped, the secret goes and the sender's own text stays`() {
        for seed in UInt64(1)...300 {
            var random = SeededRandom(seed: seed)
            let gaps = [" ", " ", "\n> ", "\n>> ", "\n>\n> "]
            let quote = "Please help me now. My password is hunter2 since Monday.".split(separator: " ")
                .map { $0 + gaps[Int(random.next() % 5)] }.joined()
            let mail = cleaned("Any news?\n\n> \(quote)", remaining: ["Please help me now."])
            #expect(mail.newText == "Any news?" && !mail.text.contains("hunter2"), "seed \(seed)")
        }
    }
}
