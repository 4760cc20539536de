import Foundation
import HTMLText
import MailFormat
import Primitives
import Testing

struct SafeHTMLTests {
    private static let fragments = [
        "<script>", "</script>", "<style>", "</style>", "<svg>", "<math>", "<noscript>", "</noscript>", "<textarea>",
        "<table>", "<td>", "</table>", "<p>", "</p>", "<b>", "</b>", "<ul>", "<li>", "<!--", "-->", "<", ">", "\"", "'",
        "\u{301}", "&quot;", "&lt;", "\0", " ", "word", "<a href=\"", "<img src=\"", "<div style=\"", "<p title=\"",
        "\">", " onerror=\"run()", "javascript:run()", "java\tscript:run()", "https://far.example/a", "cid:1",
        "data:text/html,x", "background:url(https://far.example/b)", "color:red;", "background:\\75rl(x)", "p{", "}",
        "@import 'https://far.example/c';", "<iframe src=\"", "<base href=\"", "<form action=\"",
    ]

    private func layout(_ html: String) throws -> SafeHTML { try #require(SafeHTML(html, keepsLayout: true)) }

    @Test func `no input leaves anything that runs or loads`() throws {
        let tag = #/<(?<name>/?[a-z0-9]+)(?<attributes>(?: [a-z]+="[^"<>]*")*)>/#.matchingSemantics(.unicodeScalar)
        let attribute = #/ (?<name>[a-z]+)="(?<value>[^"]*)"/#.matchingSemantics(.unicodeScalar)
        let names: Set = ["a", "b", "div", "img", "li", "p", "table", "tbody", "td", "tr", "ul"]
        for seed in UInt64(1)...600 {
            var random = SeededRandom(seed: seed)
            let input = (0..<random.next() % 30).map { _ in
                Self.fragments[Int(random.next() % 1_000) % Self.fragments.count]
            }.joined()
            let safe = try layout(input)
            let tags = safe.markup.matches(of: tag)
            #expect(tags.count == safe.markup.utf8.count { $0 == UInt8(ascii: "<") }, "seed \(seed)")
            for found in tags {
                #expect(names.contains(String(found.name.trimmingPrefix("/"))), "seed \(seed)")
                for each in found.attributes.matches(of: attribute) {
                    let value = String(each.value)
                    switch each.name {
                    case "href": #expect(value.utf8.starts(with: "https://".utf8), "seed \(seed)")
                    case "src": #expect(value.utf8.starts(with: "cid:".utf8), "seed \(seed)")
                    default: #expect(each.name == "style" && !value.contains("rl("), "seed \(seed)")
                    }
                }
            }
            #expect(!safe.styleSheet(within: "mail").contains { "<@(\\".contains($0) }, "seed \(seed)")
        }
    }

    @Test func `an agent's text cannot be hidden by a style`() throws {
        let html = #"<style>p{display:none}</style><p style="display:none" hidden>One <font color="white">two</font>"#
        let safe = try #require(SafeHTML(html, keepsLayout: false))
        #expect(safe.markup == "<p>One two</p>" && safe.styleSheet(within: "mail").isEmpty)
    }

    @Test func `a layout keeps its tables, its colours and its simple rules`() throws {
        let safe = try layout(
            """
            <style><!-- /* Mail */ @import "x"; p.note, body { margin: 0; position: fixed } @media print { p { color: red } }
            a[href] { color: blue } td { background: url(x); color: rgb(1, 2, 3) } --></style>\
            <body bgcolor="#eee"><table width="90%"><td style="color: red; background: image-set('x' 1x)">Total
            """)
        #expect(
            safe.markup == ##"<div bgcolor="#eee"><table width="90%"><tbody><tr><td style="color:red">Total</td>"##
                + "</tr></tbody></table></div>")
        #expect(safe.styleSheet(within: "old") == ".old p.note,.old{margin:0}\n.old td{color:rgb(1, 2, 3)}")
    }

    @Test func `a remote picture becomes a link, and a tracking pixel disappears`() throws {
        let safe = try layout(
            #"<img src="//far.example/a?x=1&amp;y" alt="Lamp"><img src="https://far.example/p" width="1">"#)
        #expect(safe.markup == #"<a href="https://far.example/a?x=1&amp;y">[Lamp]</a>"#)
        #expect(safe.remotePictures == ["//far.example/a?x=1&y"])
    }

    @Test func `the text has numbers, bullets, quotes, links and pictures`() throws {
        let safe = try layout(
            """
            <div>Hello</div><div><br></div><ol start="3"><li><div>One</div><ul><li><div>Inner</div></li></ul></li>\
            <li><div><a href="https://shop.example/r">Two</a></div></li></ol><blockquote><div>Said</div></blockquote>\
            <div><img src="cid:1" alt="map.png"></div>
            """)
        #expect(safe.text == "Hello\n\n3. One\n   - Inner\n4. Two (https://shop.example/r)\n\n> Said\n\n[map.png]")
    }

    @Test func `crossed-out text is marked in the text, and a right-to-left line in the HTML`() throws {
        #expect(try layout("Was <s>49</s>, now 39").text == "Was ~49~, now 39")
        #expect(
            SafeHTML(text: "1 שלום\nAnn שלום").markup == #"<div dir="rtl">1 שלום</div><div dir="auto">Ann שלום</div>"#)
    }

    @Test func `a forward embeds each picture once, and attaches the other files`() throws {
        let sender = MailParty(address: "zoe@customer.example")
        let photo = ComposedMail.File(name: "photo.png", contentType: "image/png", content: [1, 2])
        var original = ComposedMail(
            messageId: "1@customer.example", from: sender, date: .init(timeIntervalSince1970: 0))
        original.text = "See"
        original.append(try layout(#"<p style="color:red">See<img src="cid:a"><img src="cid:a"></p>"#)) { _ in photo }
        original.files = [.init(name: "bill.pdf", contentType: "application/pdf", content: [3])]

        var forward = ComposedMail(messageId: "2@shop.example", from: sender, date: .init(timeIntervalSince1970: 0))
        forward.text = "1 < 2"
        forward.forward(ParsedMail(original.encoded()))

        let read = ParsedMail(forward.encoded())
        let picture = #"<img src="cid:picture1.2@shop.example">"#
        let html = try #require(read.html)
        #expect(html.contains("1 &lt; 2") && html.contains(#"<p style="color:red">See\#(picture)\#(picture)</p>"#))
        #expect(read.attachments.map(\.isInline) == [true, false])
        #expect(read.attachments.map { $0.content() } == [[1, 2], [3]])
    }
}
