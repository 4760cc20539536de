import AppCore
import Foundation

/// Everything that the store has about a conversation, as far as the user may see it.
struct InteractionDetail: APIModel {
    let id: String
    let columns: [ReportColumn]
    /// The list's rows: one, and another for each time the conversation was reopened.
    let interactions: [ReportRow]
    let segments: [InteractionSegment]
    let timeline: [InteractionEvent]
}

/// A stay in a queue with the work that followed it, or an offer that failed.
struct InteractionSegment: APIModel {
    let queue: String
    let queueName: String
    let agent: String?
    let agentName: String?
    let role: String
    let outcome: String?
    let startedAt: Date
    let answeredAt: Date?
    let endedAt: Date?
    let waitSeconds: Double?
    let alertSeconds: Double?
    let talkSeconds: Double?
    let holdSeconds: Double?
    let afterContactWorkSeconds: Double?
    /// The name of the code.
    let wrapUpCode: String?
}

struct InteractionEvent: APIModel {
    let time: Date
    let type: String
    let text: String
}
