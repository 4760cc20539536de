import Foundation

/// A row of `report_interactions`: a conversation from its start, or its customer's return, to its end.
struct Interaction: Fact {
    /// An event for the timeline that no leg records.
    struct Event: Codable, Equatable {
        let time: Date
        let type: String
        let agent: String?
    }

    static let source = FactSource.interactions
    static let key = "conversation, number"
    private static let eventLimit = 200

    let conversation: String
    /// The position among the conversation's interactions.
    let number: Int
    /// The range of its tickets and leases.
    let first: Int
    var last: Int
    let began: Date
    var updated: Date
    var division = ""
    /// The latest queue.
    var queue = ""
    /// The service line through which it arrived.
    var line: String?
    var media = ""
    var channel = ""
    var direction = "inbound"
    /// True for a campaign's or a program's contact, until the customer responds in it or it enters a queue.
    var unprompted: Bool?
    /// Milliseconds since the end of the previous interaction, if the customer reopened the conversation.
    var dormant: Double?
    var ended: Date?
    var reason = ""
    var messages = 0
    /// The number of the last counted message.
    var posted = 0
    /// The time of the oldest message of the customer that no agent has responded to.
    var unanswered: Date?
    /// Wrap-up codes by "ticket.attempt". They can arrive before their legs.
    var codes: [String: String]?
    var events: [Event]?

    var quarters: [Int] { [began, ended].compactMap { $0?.quarter } }

    /// Counts a posted message and returns its row, unless the event is a repetition.
    mutating func count(_ event: FactEvent) -> MessageFact? {
        guard event.time >= updated, ended == nil, event.integer("number") > posted else { return nil }
        updated = event.time
        messages = messages + 1
        posted = event.integer("number")
        let sender = event["from"] ?? ""
        var response: Double?
        if sender == "customer" {
            unanswered = unanswered ?? updated
            unprompted = nil
        }
        let forward = event.data["forward"]?.flag
        if sender == "agent", forward != true, let since = unanswered {
            response = updated.milliseconds(since: since)
            unanswered = nil
        }
        return MessageFact(
            conversation: conversation, interaction: number, number: posted, began: updated, updated: updated,
            division: division, queue: queue, media: media, channel: channel, sender: sender,
            agent: event["agent"] ?? "", response: response, unmeasured: response != nil, forward: forward)
    }

    mutating func apply(_ event: FactEvent) {
        // The centre's own reopening is no new contact, so it continues the interaction.
        if event.name == "reopened", event["cause"] != nil, event.time > updated {
            ended = nil
            reason = ""
        }
        guard event.time >= updated, ended == nil else { return }
        updated = event.time
        switch event.name {
        case "waiting", "leased":
            division = event.division
            queue = event["queue"] ?? ""
            line = event["serviceLine"] ?? line
            last = max(last, event.ticket)
            channel = event["channel"] ?? channel
            direction = event["direction"] ?? direction
            unprompted = event.name == "leased" && direction == "outbound" ? true : nil
            if media.isEmpty { media = event["mediaType"] ?? "" }
        case "connected": queue = event["queue"] ?? queue
        case "ended":
            ended = updated
            reason = event["endReason"] ?? ""
        default: break
        }
        let isReturn = ["reopened", "snoozeEnded"].contains(event.name)
        let type = isReturn ? "followUp.\(event["cause"] ?? "")" : event.name
        guard Timeline.sentences[type] != nil else { return }
        let known = events ?? []
        let new = Event(time: updated, type: type, agent: event["agent"])
        if known.count < Self.eventLimit, !known.contains(new) { events = known + [new] }
    }
}
