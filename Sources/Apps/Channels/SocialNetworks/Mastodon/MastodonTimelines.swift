import AppCore
import Channels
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

    var mentions: Timeline { Timeline(name: "mentions", fetch: notifications, complete: withParent) }

    /// Reads a word as a hashtag too, because full-text search covers only some servers and authors.
    func searches() async throws -> [Timeline] {
        let terms = try await SocialIntake(client.context).searchTerms()
        return terms.compactMap(\.hashtag).map(hashtag) + terms.filter { !$0.hasPrefix("#") }.map(search)
    }

    private func notifications(since: Date, page: String?) async throws -> Timeline.Page {
        // The account's notification policy would otherwise hide private mentions from strangers.
        let query = ["types[]": "mention", "include_filtered": "true", "limit": "\(Self.pageSize)", "max_id": page]
        let list = try await client.get("/api/v1/notifications", query).items()
        let items = list.compactMap { notification in
            Timeline.Item(
                id: notification.string("id"), time: notification.time("created_at"),
                post: post(notification["status"] ?? .null, isAddressed: true))
        }
        return Timeline.Page(items: items, next: list.last?.string("id"))
    }

    private func hashtag(_ tag: String) -> Timeline {
        Timeline(name: "tag \(tag.digest)", query: "#\(tag)") { _, page in
            let path = "/api/v1/timelines/tag/\(FormEncoding.escape(tag))"
            let list = try await client.find(path, ["limit": "\(Self.pageSize)", "max_id": page])?.list ?? []
            return Timeline.Page(items: list.compactMap(found), next: list.last?.string("id"))
        }
    }

    private func search(_ term: String) -> Timeline {
        Timeline(name: "search \(term.digest)", query: term.searchPhrase) { _, page in
            let query = ["q": term.searchPhrase, "type": "statuses", "limit": "\(Self.pageSize)", "offset": page]
            let list = try await client.get("/api/v2/search", query).items("statuses")
            let offset = (Int(page ?? "") ?? 0) + list.count
            return Timeline.Page(items: list.compactMap(found), next: list.isEmpty ? nil : "\(offset)")
        }
    }

    /// Leaves out the private posts that a search also returns.
    private func found(_ status: JSONValue) -> Timeline.Item? {
        let post = post(status, isAddressed: false)
        return Timeline.Item(
            id: status.string("id"), time: status.time("created_at"),
            post: post?.message.visibility == .public ? post : nil)
    }

    private func post(_ status: JSONValue, isAddressed: Bool) -> SocialPost? {
        guard let id = status.string("id"), let author = status["account"], let handle = author.string("acct") else {
            return nil
        }
        let address = (handle.contains("@") ? handle : "\(handle)@\(domain)").lowercased()
        guard "@\(address)" != client.account.ownAddress else { return nil }
        let audience = status.string("visibility")
        var message = IncomingMessage(externalId: id, from: address, text: text(of: status))
        message.visibility = audience == "public" || audience == "unlisted" ? .public : .private
        message.senderName = author.string("display_name")?.nonBlank ?? "@\(address)"
        message.allowsAutomaticResponse = author["bot"]?.flag != true
        message.details = ["handle": "@\(address)", "url": status.string("url"), "audience": audience].compactMapValues
        { $0 }
        var post = SocialPost(
            message, isAddressed: isAddressed, time: status.time("created_at") ?? client.context.services.now)
        post.parent = status.string("in_reply_to_id")
        post.language = status.string("language")
        if !message.text.links.isEmpty { post.contentType = .link }
        for media in status.items("media_attachments") {
            guard let url = media.string("url") ?? media.string("remote_url") else { continue }
            post.attach(url, as: media.string("type") == "image" ? .image : .video)
        }
        return post
    }

    private func text(of status: JSONValue) -> String {
        // The targets of mentions and hashtags would only clutter the text.
        let html = (status.string("content") ?? "").replacing(/<a [^<>]*>(?=[@#])/, with: "<a>")
        var body = (HTMLText.text(of: html) ?? html).nonBlank ?? ""
        // In a private mention, the leading handle is only the address.
        let first = body.prefix { !$0.isWhitespace }.lowercased()
        let own = client.account.ownAddress
        if status.string("visibility") == "direct", first == own || own.hasPrefix("\(first)@") {
            body = String(body.dropFirst(first.count)).nonBlank ?? body
        }
        let options = status.items("poll", "options").compactMap { $0.string("title") }
        let warning = status.string("spoiler_text")?.nonBlank.map { "[Content warning: \($0)]" }
        return String(lines: [warning, body, options.isEmpty ? nil : "[Poll: \(options.joined(separator: " / "))]"])
    }

    private func withParent(_ original: SocialPost) async throws -> SocialPost {
        guard let id = original.parent, original.message.details["audience"] != "direct" else { return original }
        let parent = try await client.get("/api/v1/statuses/\(FormEncoding.escape(id))")
        var post = original
        post.message.details["parentText"] = text(of: parent)
        post.message.details["parentUrl"] = parent.string("url")
        return post
    }
}
