import AppCore
import DocumentText
import Foundation
import Imports
import TextFiles

/// The result of reading one response for a page.
struct PageReading: Sendable {
    /// A page with less text of its own only leads to others.
    private static let leastText = 20
    private static let shortText = 400
    /// The titles of error pages that are sent with the status 200.
    private static let missingTitles = ["404", "page not found", "seite nicht gefunden", "page introuvable"]
    private static let outageTitles = [
        "down for maintenance", "under maintenance", "maintenance mode", "temporarily unavailable",
        "service unavailable", "be right back", "be back soon", "just a moment", "access denied", "wartungsarbeiten",
    ]

    var outcome: CrawledPage.Outcome
    var reason: String?
    var sections: [DocumentSection]?
    var language: String?
    var links: [WebAddress] = []
    var sitemaps: [WebAddress] = []
    var alias: CrawledPage.Alias?
    var etag: String?
    var modified: String?
    /// Counts towards ``Crawl/outageLimit`` if the server is down or overloaded.
    var outages = 0

    init(_ outcome: CrawledPage.Outcome, _ reason: String?, outages: Int = 0) {
        self.outcome = outcome
        self.reason = reason
        self.outages = outages
    }

    /// Leaves out the targets of links, which differ between copies of a page.
    var digest: String? {
        guard let text = sections?.map(\.markdown).joined(separator: "\n") else { return nil }
        let pieces = text.components(separatedBy: "](")
        return ArticleOrigin.digest(of: pieces[0] + pieces.dropFirst().map { $0.drop { $0 != ")" } }.joined())
    }

    static func of(
        _ response: OutboundClient.Response, at address: WebAddress, _ scope: CrawlScope
    ) async throws -> Self {
        switch response.status {
        case 200, 203: break
        case 301, 302, 303, 307, 308:
            guard let target = response.headers["location"].flatMap({ WebAddress($0, relativeTo: address) }) else {
                return Self(.failed, "It redirects to no web address.")
            }
            return redirect(to: target, isPermanent: [301, 308].contains(response.status), scope)
        case 404, 410: return Self(.gone, "The server says that it does not exist (\(response.status)).")
        case 401, 403: return Self(.failed, "It needs a sign-in, or the server refuses Tandem (\(response.status)).")
        case let status:
            return Self(
                .failed, "The server responds with the status \(status).",
                outages: status > 500 || status == 429 ? 1 : 0)
        }
        do {
            var reading = try await content(of: response, at: address, scope)
            reading.etag = validator(response.headers["etag"])
            reading.modified = validator(response.headers["last-modified"])
            return reading
        } catch let error as TextFileError {
            return Self(.failed, "It cannot be read: \(error.reason).")
        }
    }

    /// It is sent back in a header.
    private static func validator(_ text: String?) -> String? {
        text.flatMap { $0.utf8.count <= 200 && $0.utf8.allSatisfy({ (0x20...0x7E).contains($0) }) ? $0 : nil }
    }

    private static func redirect(to target: WebAddress, isPermanent: Bool, _ scope: CrawlScope) -> Self {
        guard let refusal = scope.refusal(of: target) else {
            var reading = Self(.skipped, "It redirects to \(target).")
            reading.alias = .init(target: target.description, kind: isPermanent ? .permanent : .temporary)
            return reading
        }
        let isSignIn = target.description.contains(/log-?in|sign-?in|sign_in|\bsso\b|\bo?auth/.ignoresCase())
        let reason = "It redirects to \(target.origin)\(target.path), which is not read. \(refusal)"
        return Self(isPermanent && !isSignIn ? .gone : .failed, reason)
    }

    private static func content(
        of response: OutboundClient.Response, at address: WebAddress, _ scope: CrawlScope
    ) async throws -> Self {
        let type = response.headers["content-type"]?.lowercased() ?? "text/html"
        // A Word file starts like any ZIP archive.
        let isWord =
            Document.format(of: response.body) == .word && (address.isDocument || type.contains("wordprocessingml"))
        let format: Document.Format? = response.body.starts(with: "%PDF-".utf8) ? .pdf : isWord ? .word : nil
        let isHTML = format == nil && type.contains("html")
        let limit = isHTML ? WebPage.byteLimit : Sitemap.byteLimit
        guard !response.isTruncated, response.body.count <= limit else {
            throw TextFileError("it is larger than \(limit >> 20) MB")
        }
        let directives = Self.directives(inHeader: response.headers["x-robots-tag"] ?? "")
        if let format { return try await file(response.body, as: format, at: address, directives: directives) }
        if !scope.followsLinks || !isHTML, let map = try await blocking({ try Sitemap.read(response.body) }) {
            var reading = Self(.skipped, "It is a sitemap of \(map.pages.count + map.sitemaps.count) addresses.")
            reading.links = map.pages
            reading.sitemaps = map.sitemaps
            return reading
        }
        guard isHTML else { return Self(.skipped, "It is neither a page nor a PDF or Word file.") }
        let charset = type.firstMatch(of: /charset="?([\w-]+)/).map { String($0.1) }
        return try await blocking {
            let page = try WebPage.Parsing(at: address, charset: charset, crawler: RobotsRules.crawler)
                .read(response.body)
            return Self.page(page, at: address, directives: directives.union(page.directives), scope)
        }
    }

    /// A directive may follow the name of the one crawler that it is for.
    private static func directives(inHeader header: String) -> Set<String> {
        var isOwn = true
        return Set(
            header.lowercased().split(separator: ",").compactMap { entry in
                let parts = entry.split(separator: ":").map { $0.trimmingCharacters(in: .whitespaces) }
                if parts.count > 1, !parts[0].contains(/^(max-|unavailable)/) {
                    isOwn = parts[0] == RobotsRules.crawler
                }
                return isOwn ? parts.last : nil
            })
    }

    private static func exclusion(by directives: Set<String>) -> Self? {
        directives.isDisjoint(with: ["noindex", "none"]) ? nil : Self(.skipped, "It asks not to be indexed (noindex).")
    }

    private static func file(
        _ bytes: [UInt8], as format: Document.Format, at address: WebAddress, directives: Set<String>
    ) async throws -> Self {
        if let excluded = exclusion(by: directives) { return excluded }
        let document = try await DocumentImport.read(bytes, as: format)
        var reading = Self(.imported, document.warnings.first)
        reading.sections = try await blocking { document.sections(title: address.name, splitting: .automatic) }
        return reading
    }

    private static func page(
        _ page: WebPage, at address: WebAddress, directives: Set<String>, _ scope: CrawlScope
    ) -> Self {
        if let target = page.redirect, target != address { return redirect(to: target, isPermanent: true, scope) }
        if page.asksForPassword { return Self(.failed, "It shows a form to sign in.") }
        let sections = page.content.sections(title: page.title.nonBlank ?? address.name, splitting: .automatic)
        let titles =
            page.ownTextBytes < shortText ? "\(page.title) \(sections.first?.titles[0] ?? "")".lowercased() : ""
        if outageTitles.contains(where: titles.contains) { return Self(.failed, "It shows a notice of an outage.") }
        if missingTitles.contains(where: titles.contains) {
            return Self(.gone, "It shows a notice that it is missing.")
        }
        var reading = exclusion(by: directives) ?? Self(.imported, nil)
        if reading.outcome == .imported, page.ownTextBytes < leastText || sections.isEmpty {
            reading = Self(.empty, "It has no text besides links. Text that JavaScript adds is not read.")
        } else if reading.outcome == .imported {
            reading.sections = sections
            reading.language = language(of: page, at: address)
        }
        if directives.isDisjoint(with: ["nofollow", "none"]) {
            reading.links = page.links.filter { scope.followsLinks || $0.isDocument }
        }
        if let target = page.canonical, target != address, scope.refusal(of: target) == nil {
            reading.alias = .init(target: target.description, kind: .canonical)
        }
        return reading
    }

    /// Templates often declare English whatever the content, so that needs a second sign.
    private static func language(of page: WebPage, at address: WebAddress) -> String? {
        guard let code = page.language.map(ArticleDraft.code), Stemmer.languages.contains(code) else { return nil }
        return code != "en" || page.hasTranslations || address.path.contains(/\/en[\/_-]/) ? code : nil
    }
}

extension WebAddress {
    var isDocument: Bool { ending == "pdf" || ending == "docx" }

    /// The last segment of the path, without its ending; for a title or an id.
    var name: String {
        let segments = path.split(separator: "/").map { $0.replacing(/\.[A-Za-z]{2,5}$/, with: "") }
        let last = segments.last { $0 != "index" }.map { $0.removingPercentEncoding ?? String($0) }
        return last?.filter { !$0.isNewline && $0 != "\0" }.nonBlank ?? "home"
    }
}
