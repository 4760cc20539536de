import AppCore
import Foundation

/// One call or message to one address, or the record that a contact was skipped.
package struct Attempt: APIModel {
    package static let schemaName = "CampaignAttempt"
    package static let rules = [
        "campaign": FieldRule(note: "Absent for a message that was sent by the API."),
        "mode": FieldRule(note: "The dialing mode, campaign for a campaign's message, or api."),
        "address": FieldRule(note: "Absent after an erasure, and after its conversation's retention."),
        "sender": FieldRule(note: "The caller ID, or the sending number or address."),
        "placed": FieldRule(note: "Whether the call or message has left, or may have."),
        "result": FieldRule(note: "Absent while it is in progress."),
        "secondsToFlow": FieldRule(note: "From the answer to the start of the message or the flow."),
    ]

    package let id: String
    let position: Int
    package let campaign: String?
    package let division: String?
    let list: String?
    package let contact: Int?
    package let channel: OutboundChannel
    package let mode: String
    package let address: String?
    package let queue: String?
    package let agent: String?
    let tag: String?
    let sender: String?
    let senderName: String?
    package let conversation: String?
    package let startedAt: Date
    package let placed: Bool
    let answeredAt: Date?
    package let endedAt: Date?
    package let result: AttemptResult?
    package let detail: String?
    let wrapUpCode: String?
    let parts: Int?
    let secondsToFlow: Double?
    let talkSeconds: Double?
    let wrapUpSeconds: Double?

    package var isPreview: Bool { mode == DialingSettings.Mode.preview.rawValue }
}
