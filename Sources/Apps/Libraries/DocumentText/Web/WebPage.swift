import Foundation
import HTMLText
import TableFiles
import TextFiles

/// A page of a website: what it tells crawlers, its links and its main content.
package struct WebPage: Codable, Sendable {
    package struct Parsing: PageTask {
        package typealias Output = PageOutcome<WebPage>

        private let address: WebAddress
        private let charset: String?
        private let crawler: String

        package init(at address: WebAddress, charset: String?, crawler: String) {
            self.address = address
            self.charset = charset
            self.crawler = crawler
        }

        package func parse(_ content: [UInt8]) throws(TextFileError) -> WebPage {
            try WebPage(content, at: address, charset: charset, crawler: crawler)
        }
    }

    package static let byteLimit = 2 << 20
    private static let linkLimit = 2_000

    package let title: String
    package let canonical: WebAddress?
    /// The target of a `refresh` without delay, by which static sites redirect.
    package let redirect: WebAddress?
    /// The declared language, such as `de-AT`.
    package let language: String?
    package let hasTranslations: Bool
    /// Such as `noindex`, for all crawlers or the named one.
    package let directives: Set<String>
    /// Without repeats, and without those marked `nofollow`.
    package let links: [WebAddress]
    /// Whether the page's own content is little more than a form with a password.
    package let asksForPassword: Bool
    /// The bytes of the main content's text, without its headings and links.
    package let ownTextBytes: Int
    package let content: Document

    /// - Parameters:
    ///   - charset: of the `Content-Type` header, which overrides the page's own.
    ///   - crawler: a name in lower case.
    package init(_ bytes: [UInt8], at address: WebAddress, charset: String?, crawler: String) throws(TextFileError) {
        guard let root = HTMLElement.root(of: try Self.decoded(bytes, charset: charset)) else {
            throw TextFileError("the page is too complex to be read")
        }
        let base = root.all("base").first?.attributes["href"].flatMap { WebAddress($0, relativeTo: address) } ?? address
        func target(_ element: HTMLElement) -> WebAddress? {
            element.attributes["href"].flatMap { WebAddress($0, relativeTo: base) }
        }
        let metas = root.all("meta")
        directives = Set(
            metas.filter { ["robots", crawler].contains($0.attributes["name"]?.lowercased()) }
                .flatMap { $0.words(of: "content") }.map(String.init))
        redirect = root.removing { $0.tag == "noscript" }.all("meta")
            .first { $0.attributes["http-equiv"]?.lowercased() == "refresh" }?.attributes["content"]?
            .wholeMatch(of: /\s*0\s*;\s*url\s*=\s*['"]?([^'"]+)['"]?\s*/.ignoresCase())
            .flatMap { WebAddress(String($0.1), relativeTo: base) }
        canonical = root.all("link").first { $0.words(of: "rel").contains("canonical") }.flatMap(target)
        hasTranslations = root.all("link").contains { $0.attributes["hreflang"] != nil }
        language = root.attributes["lang"]
        var seen: Set<WebAddress> = []
        links = root.all("a").prefix(Self.linkLimit).filter { !$0.words(of: "rel").contains("nofollow") }
            .compactMap(target).filter { seen.insert($0).inserted }
        let body = root.all("body").first ?? root
        var linkCount = 0
        let blocks = ContentReader.blocks(of: MainContent.of(body)) { link in
            linkCount += 1
            return linkCount > Self.linkLimit ? nil : WebAddress.resolve(link, base)?.absoluteString
        }
        ownTextBytes = blocks.filter { $0.level == nil }.flatMap(\.text.spans).filter { $0.link == nil }
            .reduce(0) { $0 + $1.text.utf8.count { $0 > 32 } }
        let fields = body.removing { ["nav", "aside", "footer", "header", "dialog"].contains($0.tag) }.all("input")
        asksForPassword = ownTextBytes < 600 && fields.contains { $0.attributes["type"]?.lowercased() == "password" }
        // A title usually ends in the site's name.
        let declared = StyledText(root.all("title").first?.text ?? "").plain
        title =
            [" | ", " – ", " — ", " · ", " - "].lazy.compactMap { declared.ranges(of: $0).last }.first
            .map { String(declared[..<$0.lowerBound]) } ?? declared
        content = Document(blocks: blocks)
    }

    /// Servers often claim Latin-1 for UTF-8, and the other way round. Valid UTF-8 is hardly ever anything else.
    private static func decoded(_ bytes: [UInt8], charset: String?) throws(TextFileError) -> String {
        let declared = [charset, HTMLText.declaredCharset(in: bytes)].compactMap { $0 }
        for name in ["UTF-8"] + declared {
            if let decoded = try? TextEncoding.decode(bytes, as: name) { return decoded.text }
        }
        let isUTF8 = declared.contains { $0.lowercased() == "utf-8" }
        do { return try TextEncoding.decode(bytes).text } catch {
            guard isUTF8 else { throw error }
            return String(decoding: bytes.filter { $0 != 0 }, as: UTF8.self)
        }
    }
}
