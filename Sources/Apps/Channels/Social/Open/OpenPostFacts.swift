import AppCore
import Channels
import Foundation
import JSONDocuments
import Sentiment
import TandemSDK

/// The fields that the open social interface adds to the event `message` of open messaging.
struct OpenPostFacts: APIModel {
    /// Lists every field, for ``split(_:)``.
    static let rules = [
        "addressed": FieldRule(standard: true), "time": FieldRule(.text(1...40)), "contentType": FieldRule(),
        "language": FieldRule(.text(2...35)), "sentiment": FieldRule(), "rating": FieldRule(.integer(1...5)),
        "handle": FieldRule(.text(1...200)), "parentText": FieldRule(.text(0...4_000)),
    ]
    private static let derivedSchema = schema

    let addressed: Bool
    let time: String?
    let contentType: SocialPost.ContentType?
    let language: String?
    let sentiment: Sentiment?
    let rating: Int?
    let handle: String?
    let parentText: String?

    private var date: Date? { time.flatMap { try? TandemJSON.date(from: $0) } }

    func problems() -> [FieldProblem] {
        time != nil && date == nil ? [FieldProblem("/time", "must be an RFC 3339 time, as 2026-01-05T09:00:00Z")] : []
    }

    /// Returns these fields of an event, and the event without them.
    static func split(_ event: JSONValue) throws -> (OpenPostFacts, JSONValue) {
        let members = event.members ?? []
        let facts = try OpenPostFacts(json: .object(members.filter { rules[$0.name] != nil }), schema: derivedSchema)
        return (facts, .object(members.filter { rules[$0.name] == nil }))
    }

    func post(of message: IncomingMessage, now: Date) -> SocialPost {
        var post = SocialPost(message, isAddressed: addressed, time: date ?? now)
        post.contentType = contentType ?? (rating == nil ? .text : .review)
        post.language = language
        post.statedSentiment = sentiment
        post.message.details["handle"] = handle
        post.message.details["parentText"] = parentText
        post.message.details["rating"] = rating.map { "\($0)" }
        return post
    }
}
