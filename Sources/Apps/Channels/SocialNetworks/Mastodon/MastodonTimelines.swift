import AppCore
import Channels
import FlowRuns
import Foundation
import HTMLText
import JSONDocuments
import Social

/// Reads mentions, hashtags and search results as posts.
struct MastodonTimelines {
    private static let pageSize = 40

    let client: MastodonClient
    /// The domain of the server's own accounts.
    let domain: String

    var mentions: Timeline {
        let deletions = DeletionWatch { try await client.find("/api/v1/statuses/\(FormEncoding.escape($0))") == nil }
        return Timeline(name: "mentions", deletions: deletions, fetch: notifications, complete: withParent)
    }

    /// Reads a word as a hashtag too, because full-text search covers only some servers and authors.
    func searches() async throws -> [Timeline] {
        let terms = try await SocialIntake(client.context).searchTerms()
        return terms.compactMap(\.hashtag).map(hashtag) + terms.filter { !$0.hasPrefix("#") }.map(search)
    }

    private func notifications(since: Date, page: String?) async throws -> Timeline.Page {
        let list = try await client.notifications(limit: Self.pageSize, before: page)
        var items: [Timeline.Item] = []
        for notification in list {
            let status = notification["status"] ?? .null
            let mention = try await post(status, isAddressed: true)
            let id = notification.string(at: "id").map { versioned($0, as: status) }
            let time = notification.time(at: "created_at")
            if let item = Timeline.Item(id: id, time: time, post: mention) { items.append(item) }
        }
        return Timeline.Page(
            items: items, next: list.last?.string(at: "id"), start: list.count < Self.pageSize ? .distantPast : nil)
    }

    /// An edit causes no notification. Lists show the newest version in the place of the first.
    private func versioned(_ id: String, as status: JSONValue) -> String {
        status.string(at: "edited_at").map { "\(id) \($0)" } ?? id
    }

    private func hashtag(_ tag: String) -> Timeline {
        Timeline(name: "tag \(tag.digest)", query: "#\(tag)") { _, page in
            let path = "/api/v1/timelines/tag/\(FormEncoding.escape(tag))"
            let list = try await client.find(path, ["limit": "\(Self.pageSize)", "max_id": page])?.list ?? []
            return try await Timeline.Page(items: found(list), next: list.last?.string(at: "id"))
        }
    }

    private func search(_ term: String) -> Timeline {
        Timeline(name: "search \(term.digest)", query: term.searchPhrase) { _, page in
            let query = ["q": term.searchPhrase, "type": "statuses", "limit": "\(Self.pageSize)", "offset": page]
            let list = try await client.get("/api/v2/search", query).items(at: "statuses")
            let offset = (Int(page ?? "") ?? 0) + list.count
            return try await Timeline.Page(items: found(list), next: list.isEmpty ? nil : "\(offset)")
        }
    }

    /// Leaves out the private posts that a search also returns.
    private func found(_ statuses: [JSONValue]) async throws -> [Timeline.Item] {
        var items: [Timeline.Item] = []
        for status in statuses {
            let result = try await post(status, isAddressed: false)
            let item = Timeline.Item(
                id: status.string(at: "id").map { versioned($0, as: status) }, time: status.time(at: "created_at"),
                post: result?.message.visibility == .public ? result : nil)
            if let item { items.append(item) }
        }
        return items
    }

    private func post(_ status: JSONValue, isAddressed: Bool) async throws -> SocialPost? {
        guard let id = status.string(at: "id"), let author = status["account"], let handle = author.string(at: "acct")
        else {
            return nil
        }
        let address = (handle.contains("@") ? handle : "\(handle)@\(domain)").lowercased()
        guard "@\(address)" != client.account.ownAddress else { return nil }
        let audience = status.string(at: "visibility")
        let words = try await text(of: status)
        var message = IncomingMessage(externalId: versioned(id, as: status), from: address, text: words)
        message.visibility = audience == "public" || audience == "unlisted" ? .public : .private
        message.senderName = author.string(at: "display_name")?.nonBlank ?? "@\(address)"
        message.allowsAutomaticResponse = author["bot"]?.flag != true
        message.details = ["handle": "@\(address)", "url": status.string(at: "url"), "audience": audience]
            .compactMapValues { $0 }
        var post = SocialPost(
            message, isAddressed: isAddressed, time: status.time(at: "created_at") ?? client.context.services.now)
        if let edited = status.time(at: "edited_at") {
            post.message.relation = .edit(of: id)
            post.message.sentAt = edited
        }
        post.parent = status.string(at: "in_reply_to_id") ?? quoted(by: status)
        post.language = status.string(at: "language")
        if !message.text.links.isEmpty { post.contentType = .link }
        for media in status.items(at: "media_attachments") {
            guard let url = media.string(at: "url") ?? media.string(at: "remote_url") else { continue }
            post.attach(url, as: media.string(at: "type") == "image" ? .image : .video)
        }
        return post
    }

    /// Returns the quoted post, if the desktop shows it as the parent.
    private func quoted(by status: JSONValue) -> String? {
        guard status.string(at: "in_reply_to_id") == nil, status.string(at: "visibility") != "direct" else {
            return nil
        }
        return status.string(at: "quote", "quoted_status", "id")
    }

    private static func text(ofHTML content: String, hasQuote: Bool) -> String {
        // The targets of mentions and hashtags would only clutter the text.
        var html = content.replacing(/<a [^<>]*>(?=[@#])/, with: "<a>")
        if hasQuote {
            html = html.replacing(/^<p class="quote-inline">.*?<\/p>(?=.)/, with: "")
        }
        return (HTMLText.text(of: html) ?? html).nonBlank ?? ""
    }

    private func text(of status: JSONValue) async throws -> String {
        let content = status.string(at: "content") ?? ""
        let hasQuote = quoted(by: status) != nil
        var body = try await FileWork.forSize(content.utf8.count).run { Self.text(ofHTML: content, hasQuote: hasQuote) }
        // In a private mention, the leading handle is only the address.
        if status.string(at: "visibility") == "direct" { body = body.withoutLeadingHandle(client.account.ownAddress) }
        let options = status.items(at: "poll", "options").compactMap { $0.string(at: "title") }
        let warning = status.string(at: "spoiler_text")?.nonBlank.map { "[Content warning: \($0)]" }
        return String(lines: [warning, body, options.isEmpty ? nil : "[Poll: \(options.joined(separator: " / "))]"])
    }

    private func withParent(_ original: SocialPost) async throws -> SocialPost {
        guard let id = original.parent, original.message.details["audience"] != "direct" else { return original }
        let parent = try await client.get("/api/v1/statuses/\(FormEncoding.escape(id))")
        var post = original
        post.message.details["parentText"] = try await text(of: parent)
        post.message.details["parentUrl"] = parent.string(at: "url")
        return post
    }
}
