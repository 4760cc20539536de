import AppCore
import Foundation
import MessageStore

/// An agent's mail that waits for a supervisor's decision, or has one.
struct MailReview: APIModel {
    enum State: String, Choice {
        case pending, approved, rejected
    }

    static let rules = ["position": FieldRule(note: "Rises in the order of arrival.")]

    let id: String
    let position: Int
    let conversation: String
    let division: String
    let queue: String
    let agent: String
    let agentName: String
    let mail: OutgoingMail
    let text: String
    let files: [StoredFile]
    let time: Date
    let state: State
    let reviewer: String?
    let reviewerName: String?
    let comment: String?
    let decidedAt: Date?
}
