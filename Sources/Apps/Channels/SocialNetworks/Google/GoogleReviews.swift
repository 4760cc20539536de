import AppCore
import Channels
import Foundation
import JSONDocuments
import Social

/// The reviews of one location in the Google My Business API v4.
struct GoogleReviews {
    private static let ratings = ["ONE": 1, "TWO": 2, "THREE": 3, "FOUR": 4, "FIVE": 5]
    /// Moderation can delay a review for days.
    private static let lateness: TimeInterval = 14 * 86_400

    let location: GoogleBusinessLocation
    let context: ChannelContext

    /// Google's default order is by the time of the last change, newest first.
    var timeline: Timeline {
        Timeline(name: "reviews", lateness: Self.lateness) { _, page in
            let list = try body(of: await request("GET", "", ["pageSize": "50", "pageToken": page]))
            return Timeline.Page(
                items: list.items(at: "reviews").compactMap(Self.item), next: list.string(at: "nextPageToken")?.nonBlank
            )
        }
    }

    func count() async throws -> Int64 {
        try body(of: await request("GET", "", ["pageSize": "1"]))["totalReviewCount"]?.integer ?? 0
    }

    /// Creates or replaces the review's only reply.
    func setReply(_ text: String, of review: String) async throws {
        let response = try await request(
            "PUT", "/\(FormEncoding.escape(review))/reply", body: .json(["comment": .text(text)]))
        guard response.status != 404 else {
            throw ChannelFailure.rejected("The review was deleted. The reply was not published.")
        }
        _ = try body(of: response)
    }

    private static func item(_ review: JSONValue) -> Timeline.Item? {
        guard let id = review.string(at: "reviewId"), let time = review.time(at: "updateTime") else { return nil }
        let rating = ratings[review.string(at: "starRating") ?? ""]
        let text =
            review.string(at: "comment")?.nonBlank ?? rating.map { "[\($0) of 5 stars, without text]" } ?? "[No text]"
        // Only a change of the text or the rating is a new message.
        let version = "\(rating ?? 0) \(text)".digest.prefix(16)
        var message = IncomingMessage(externalId: "\(id) \(version)", from: id, text: text)
        message.reference = id
        message.visibility = .public
        message.allowsAutomaticResponse = false
        message.senderName = review.string(at: "reviewer", "displayName") ?? "Anonymous reviewer"
        message.details["rating"] = rating.map { "\($0)" }
        if review.time(at: "createTime") != time { message.details["edited"] = "true" }
        var post = SocialPost(message, isAddressed: true, time: time)
        post.contentType = .review
        return Timeline.Item(id: "\(id) \(time.timeIntervalSince1970)", time: time, post: post)
    }

    private func request(
        _ method: String, _ path: String, _ query: [String: String?] = [:], body: ProviderBody? = nil,
        renew: Bool = false
    ) async throws -> OutboundClient.Response {
        let grant = [
            "grant_type": "refresh_token", "refresh_token": location.refreshToken ?? "", "client_id": location.clientId,
            "client_secret": location.clientSecret ?? "",
        ]
        let token = try await context.accessToken(from: location.tokenUrl, grant: grant, renew: renew)
        let url = location.apiUrl.endpoint(
            "/v4/accounts/\(location.accountId)/locations/\(location.locationId)/reviews\(path)", query)
        let response = try await context.request(method, url, headers: ["Authorization": "Bearer \(token)"], body: body)
        guard response.status == 401, !renew else { return response }
        return try await request(method, path, query, body: body, renew: true)
    }

    private func body(of response: OutboundClient.Response) throws -> JSONValue {
        let body = response.json
        let reason = body.string(at: "error", "message")
        switch response.status {
        case 200..<300 where body == .null: throw ChannelFailure.unexpectedResponse
        case 200..<300: return body
        case 403: throw ChannelFailure.unauthorized(reason ?? "The Google account does not manage this location.")
        case 404:
            throw ChannelFailure.rejected("Google has no such location. Check the account ID and the location ID.")
        default: throw ChannelFailure(response, reason: reason)
        }
    }
}
