import Foundation

/// A row of `report_messages`: one message of a transcript, without its content.
struct MessageFact: Fact {
    static let source = FactSource.messages
    static let key = "conversation, number, interaction"

    let conversation: String
    let interaction: Int
    /// The position in the transcript.
    let number: Int
    /// The time of posting, like `updated`.
    let began: Date
    let updated: Date
    let division: String
    let queue: String
    let media: String
    let channel: String
    /// `customer`, `agent` or `system`.
    let sender: String
    let agent: String
    /// Of an agent's response: milliseconds since the customer's oldest unanswered message.
    let response: Double?
    /// Whether ``OpenResponseJob`` has yet to set the column `open_response`.
    let unmeasured: Bool
    /// True for a message to a third party, which is no response.
    let forward: Bool?
    var failed = false

    var quarters: [Int] { [began.quarter] }
}
