import JSONDocuments
import AppCore
import Database
import Foundation
import TandemSDK

/// A visitor's verdict on the last agent of a conversation.
struct ChatRating: APIModel {
    static let rules = ["score": FieldRule(.integer(1...5))]

    let agent: String
    let score: Int
    let comment: String?
    let time: Date
}

/// The table `web_ratings`.
struct RatingStore {
    let database: any SQLExecutor

    /// Oldest first.
    func ratings(of conversation: String) async throws -> [ChatRating] {
        try await database.query(
            "SELECT *, updated AS time FROM web_ratings WHERE conversation = \(conversation) ORDER BY updated"
        ).decode()
    }

    /// Replaces an earlier rating of the segment.
    func put(score: Int, comment: String?, of segment: Segment, in conversation: Conversation, now: Date) async throws {
        try await database.query(
            """
            INSERT INTO web_ratings
            VALUES (\(conversation.id), \(segment.id), \(conversation.division), \(segment.queue), \(segment.agent),
                \(conversation.mediaType), \(score), \(comment), \(min(segment.connectedAt ?? now, now)), \(now))
            ON CONFLICT (conversation, segment)
            DO UPDATE SET score = excluded.score, comment = excluded.comment, updated = excluded.updated
            """)
    }
}

extension Conversation {
    /// The segment of the last agent who served the visitor, once the conversation has ended.
    var segmentToRate: Segment? {
        endedAt == nil || isErased ? nil : segments.last { $0.connectedAt != nil && $0.roleValue == .owner }
    }
}
