import Foundation
import MailFormat
import Testing

struct RebuiltMailTests {
    private static let html = "<p>Gr&uuml;&szlig;e <b>4111</b> 1111 1111 1111</p><img src=\"cid:logo@x\">"
    private let original = Array(
        """
        From: Maya <maya@example.com>
        Message-ID: <1@example.com>
        References: <0@example.com>
         <00@example.com>
        Subject: =?utf-8?B?\(Data("Karte für 4111111111111111".utf8).base64EncodedString())?=
        Content-Type: multipart/mixed; boundary=a

        --a
        Content-Type: multipart/alternative; boundary=b

        --b
        Content-Type: text/plain; charset=iso-8859-1
        Content-Transfer-Encoding: quoted-printable

        Gr=FC=DFe 4111 1111 11=
        11 1111, CVV 737
        --b
        Content-Type: text/html
        Content-Transfer-Encoding: base64

        \(Data(html.utf8).base64EncodedString())
        --b--
        --a
        Content-Type: image/png; name="größe.png"
        Content-ID: <logo@x>
        Content-Transfer-Encoding: base64

        AAEC/w==
        --a
        Content-Type: message/rfc822

        Subject: Earlier

        5555 5555 5555 4444
        --a--
        """.utf8)

    @Test func `a masked mail keeps its header, its bodies and its files`() throws {
        let rebuilt = Array(try #require(MailMasking().perform(on: original).mail))
        let mail = ParsedMail(rebuilt)
        #expect(mail.subject == "Karte für •••• 1111" && mail.text == "Grüße •••• 1111, CVV •••")
        #expect(mail.html == "<p>Gr&uuml;&szlig;e <b>•••• 1111</b></p><img src=\"cid:logo@x\">")
        #expect(mail.from?.address == "maya@example.com" && mail.references == ["0@example.com", "00@example.com"])
        try #require(mail.attachments.map(\.name) == ["größe.png", "Earlier.eml"])
        #expect(mail.attachments[0].isInline && mail.attachments[0].content() == [0, 1, 2, 255])
        #expect(ParsedMail(mail.attachments[1].content()).text == "•••• 4444")
        #expect(RawMail(original).mayHaveCard && !RawMail(rebuilt).mayHaveCard)
        #expect(MailMasking().perform(on: rebuilt).mail == nil)
    }

    @Test func `text beyond the budget is withheld, and the mail names it`() throws {
        let file = "Content-Disposition: attachment; filename=log.csv\n\n" + String(repeating: "a,b\n", count: 100)
        let bytes = Array("Content-Type: multipart/mixed; boundary=a\n\n--a\n\nHello\n--a\n\(file)--a--\n".utf8)
        #expect(MailMasking().perform(on: bytes, ParsedMail(bytes), budget: 1_000).mail == nil)

        let output = MailMasking().perform(on: bytes, ParsedMail(bytes), budget: 100)
        let mail = ParsedMail(Array(try #require(output.mail)))
        #expect(output.isOverBudget && mail.text == "Hello" && mail.attachments.isEmpty)
        #expect(mail.withheld == [.file(name: "log.csv")])
    }

    @Test func `a body beyond the budget loses its end`() throws {
        let bytes = Array("Subject: Hi\n\nHello, my card is 4111 1111 1111 1111".utf8)
        let output = MailMasking().perform(on: bytes, ParsedMail(bytes), budget: 5)
        let mail = ParsedMail(Array(try #require(output.mail)))
        #expect(mail.text == "Hello" && mail.withheld == [.remainder])
    }

    @Test func `a removed file is not in the rebuilt mail`() {
        var rebuilt = RebuiltMail(original, ParsedMail(original))
        rebuilt.removeAttachment(at: 0)
        #expect(ParsedMail(rebuilt.bytes).attachments.map(\.name) == ["Earlier.eml"])
    }

    @Test(arguments: [
        "Subject: =?utf-8?B?Y2FyZCA0MTExMTExMTExMTExMTEx?=\n\nHi", "Subject: =?utf-8?Q?4111_1111_1111_1111?=\n\nHi",
        "Content-Transfer-Encoding: base64\r\n\r\nY2FyZCA0MTExMTEx\r\nMTExMTExMTEx\r\n", "\r\n4111 1111=\r\n 1111 1111",
    ])
    func `an encoded card is noticed without a parser`(mail: String) {
        #expect(RawMail(Array(mail.utf8)).mayHaveCard)
    }
}
