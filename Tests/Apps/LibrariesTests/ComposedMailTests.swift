import Foundation
import MailFormat
import Primitives
import Testing

struct ComposedMailTests {
    private static let fragments = [
        "\r\n", "\n", "\r", "\0", " ", "\t", "\u{2028}", "\u{85}", "Bcc: x@y.example", "=?utf-8?q?=0D=0A?=", "\"", "\\",
        "<", ">", ",", ";", ":", "(", "@", "ü", "😀", "\u{301}", ".", "word", String(repeating: "x", count: 400),
    ]

    private func mail(from name: String = "Shop") -> ComposedMail {
        var mail = ComposedMail(
            messageId: "1@shop.example", from: MailParty(name: name, address: "orders@shop.example"),
            date: Date(timeIntervalSince1970: 1_000_000))
        mail.to = ["zoe@customer.example"]
        return mail
    }

    @Test func `no text adds a field, an address or an overlong line`() {
        let allowed: Set = [
            "from", "to", "subject", "date", "message-id", "in-reply-to", "references", "x-loop", "mime-version",
            "content-type",
        ]
        for seed in UInt64(1)...300 {
            var random = SeededRandom(seed: seed)
            func noise() -> String {
                (0..<random.next() % 8).map { _ in Self.fragments[Int(random.next() % 1_000) % Self.fragments.count] }
                    .joined()
            }
            var mail = mail(from: noise())
            mail.subject = noise()
            mail.text = noise()
            mail.inReplyTo = noise()
            mail.references = [noise(), noise()]
            mail.files = [.init(name: noise(), contentType: "text/\(noise())", content: [0, 10, 255])]

            let bytes = mail.encoded()
            let lines = String(decoding: bytes, as: UTF8.self).split(
                separator: "\r\n", omittingEmptySubsequences: false)
            let fields = lines.prefix { !$0.isEmpty }.filter { $0.first != " " && $0.first != "\t" }
            let names = fields.map { field in field.prefix { $0 != ":" }.lowercased() }
            #expect(allowed.isSuperset(of: names), "seed \(seed)")
            for line in lines {
                let isPrintable = line.utf8.allSatisfy { $0 == 9 || (32...126).contains($0) }
                #expect(isPrintable && line.utf8.count <= 998, "seed \(seed)")
            }
            let parsed = ParsedMail(bytes)
            #expect(parsed.from?.address == "orders@shop.example", "seed \(seed)")
            #expect(parsed.to.map(\.address) == mail.to, "seed \(seed)")
            #expect(parsed.attachments.map { $0.content() } == [[0, 10, 255]], "seed \(seed)")
        }
    }

    @Test func `text that would fit Latin-1 is still UTF-8`() {
        var mail = mail(from: "Müller")
        mail.subject = "Größe"
        mail.text = "Grüße"
        mail.files = [.init(name: "Maße.pdf", contentType: "application/pdf", content: [1])]
        let written = String(decoding: mail.encoded(), as: UTF8.self)
        let parsed = ParsedMail(mail.encoded())
        #expect(!written.lowercased().contains("iso-8859"))
        let texts: [String?] = [parsed.from?.name, parsed.subject, parsed.text, parsed.attachments.first?.name]
        #expect(texts == ["Müller", "Größe", "Grüße", "Maße.pdf"])
    }

    @Test func `a long thread keeps its first and its newest references`() {
        var mail = mail()
        mail.references = (1...90).map { "\($0)@customer.example" }
        let expected = ["1@customer.example"] + mail.references[70...]
        #expect(ParsedMail(mail.encoded()).references == Array(expected))
    }
}
