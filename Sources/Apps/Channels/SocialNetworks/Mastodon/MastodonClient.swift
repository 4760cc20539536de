import AppCore
import Channels
import Foundation
import JSONDocuments
import MessageStore
import TandemSDK

/// The requests to a Mastodon server.
struct MastodonClient: Sendable {
    /// The seconds that one attempt waits for the server to process an upload.
    private static let processingLimit = 10

    let account: MastodonAccount
    let context: ChannelContext

    func get(_ path: String, _ query: [String: String?] = [:]) async throws -> JSONValue {
        try body(of: await request(path, query))
    }

    /// Returns nil if the server has no such thing.
    func find(_ path: String, _ query: [String: String?] = [:]) async throws -> JSONValue? {
        let response = try await request(path, query)
        guard response.status != 404, response.status != 410 else { return nil }
        return try body(of: response)
    }

    /// Checks that the token belongs to the handle. Returns the domain of local handles, which need not be the URL's.
    func verifiedDomain() async throws -> String {
        let user = try await get("/api/v1/accounts/verify_credentials").required("username")
        let domain = try await get("/api/v2/instance").required("domain")
        guard "@\(user)@\(domain)".lowercased() == account.ownAddress else {
            throw ChannelFailure.unauthorized(
                "The access token belongs to @\(user)@\(domain). Correct the handle or the token.")
        }
        return domain
    }

    func publish(_ reply: MastodonReply, of message: OutgoingMessage, key: String) async throws -> String {
        var status: JSONValue = ["status": .text(reply.text), "media_ids": .list(try await upload(message.files))]
        if message.visibility == .public {
            status = status.setting(
                "visibility", to: message.inReplyTo?.details["audience"] == "public" ? "public" : "unlisted")
        } else {
            // The server would accept a private mention of an unknown account, and deliver it nowhere.
            guard let recipient = try await find("/api/v1/accounts/lookup", ["acct": message.to])?["id"] else {
                throw ChannelFailure.rejected("The server does not know the customer's account.")
            }
            status = status.setting("visibility", to: "direct").setting("allowed_mentions", to: [recipient])
        }
        let threaded = status.setting("in_reply_to_id", to: message.inReplyTo.map { .text($0.reference) })
        var response = try await request("/api/v1/statuses", body: .json(threaded), key: key)
        if response.status == 404 {
            guard message.visibility == .private else { throw ChannelFailure.deletedPost }
            response = try await request("/api/v1/statuses", body: .json(status), key: key)
        }
        return try body(of: response).required("id")
    }

    private func upload(_ files: [StoredFile]) async throws -> [JSONValue] {
        var ids: [JSONValue] = []
        for file in files {
            let form = ProviderBody.multipart([:], file: file, as: "file", content: try await context.content(of: file))
            var media = try body(of: await request("/api/v2/media", body: form))
            let id = try media.required("id")
            for _ in 0..<Self.processingLimit where media["url"] == nil {
                try await Task.sleep(for: .seconds(1))
                media = try await get("/api/v1/media/\(FormEncoding.escape(id))")
            }
            guard media["url"] != nil else { throw ChannelFailure.deferred("The server has not processed the image.") }
            ids.append(.text(id))
        }
        return ids
    }

    private func request(
        _ path: String, _ query: [String: String?] = [:], body: ProviderBody? = nil, key: String? = nil
    ) async throws -> OutboundClient.Response {
        var headers = ["Authorization": "Bearer \(account.accessToken ?? "")"]
        headers["Idempotency-Key"] = key
        return try await context.request(
            body == nil ? "GET" : "POST", account.serverUrl.endpoint(path, query), headers: headers, body: body)
    }

    private func body(of response: OutboundClient.Response) throws -> JSONValue {
        let body = response.json
        if response.isSuccess {
            guard body != .null else { throw ChannelFailure.unexpectedResponse }
            return body
        }
        // A missing scope, or a disabled account.
        if response.status == 403, let reason = body.string(at: "error") { throw ChannelFailure.unauthorized(reason) }
        let reset = response.headers["x-ratelimit-reset"].flatMap { try? TandemJSON.date(from: $0) }
        throw ChannelFailure(
            response, reason: body.string(at: "error"), reset: reset?.timeIntervalSince1970, now: context.services.now)
    }
}
