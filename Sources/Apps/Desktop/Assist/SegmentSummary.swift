import AppCore
import Foundation

/// The summary of one agent's part in a conversation.
struct SegmentSummary: APIModel {
    static let rules = ["isEdited": FieldRule(note: "Whether the agent changed it.")]
    let segment: String
    let agent: String
    let text: String
    let reason: String
    let resolution: String
    let isFromModel: Bool
    let isEdited: Bool
    let createdAt: Date

}
