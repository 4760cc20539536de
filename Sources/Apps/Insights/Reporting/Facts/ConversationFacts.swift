import Foundation
import JSONDocuments

/// The rows of one conversation.
///
/// The feed orders events only within the conversation and within each queue, and a resynchronization repeats events.
/// The result depends on neither: each row follows one entity, and ignores events older than its last change.
package struct ConversationFacts: Encodable {
    /// The most that the clocks of a conversation's shard and a queue's shard can differ.
    private static let clockTolerance: TimeInterval = 60

    let id: String
    var interactions: [Interaction] = []
    var legs: [Leg] = []
    var tasks: [TaskFact] = []
    /// The changes that are not stored yet.
    var backlog: [BacklogChange] = []
    /// The messages that are not stored yet.
    var messages: [MessageFact] = []

    package init(id: String) { self.id = id }

    package mutating func apply(_ event: FactEvent) {
        switch event.entity {
        case "queue": applyToLeg(event)
        case "workitem":
            let ends = ["completed", "cancelled"].contains(event.name) || event.data["terminal"]?.flag == true
            applyToTask(event.data, division: event.division, at: event.time, outcome: ends ? event.name : nil)
        default: applyToInteraction(event)
        }
    }

    /// Copies to each leg what only the conversation's own events state.
    package mutating func link() {
        if let source = tasks.last?.source, !source.isEmpty, let last = interactions.indices.last {
            interactions[last].channel = source
        }
        for (index, leg) in legs.enumerated() {
            guard let found = interaction(of: leg.ticket, at: leg.began + Self.clockTolerance) else { continue }
            legs[index].interaction = found
            legs[index].channel = interactions[found].channel
            if interactions[found].events?.contains(where: {
                $0.type == "callbackAgreed" && $0.time <= leg.ended ?? .distantFuture
            }) == true {
                legs[index].converted = true
            }
            if leg.role == "followUp" {
                let tickets = interactions[found].first..<leg.ticket
                let isKnown = legs.contains {
                    tickets.contains($0.ticket) && $0.agent == leg.agent && $0.answered != nil
                }
                legs[index].repeated = isKnown ? true : nil
            }
            if let code = interactions[found].codes?["\(leg.ticket).\(leg.attempt)"], !leg.agent.isEmpty {
                legs[index].code = code
            }
        }
        linkTask()
    }

    /// The time matters because the id of a deleted conversation can be used again, with the same ticket numbers.
    private func interaction(of ticket: Int, at time: Date) -> Int? {
        interactions.lastIndex { $0.first <= ticket && $0.began <= time }
    }

    private mutating func applyToLeg(_ event: FactEvent) {
        let ticket = event.ticket
        let time = event.time
        var index = legs.lastIndex { $0.ticket == ticket && $0.part == 0 && $0.began <= time }
        if event.name == "waiting", index.map({ time > legs[$0].ended ?? .distantFuture }) ?? true {
            index = legs.count
            legs.append(
                Leg(
                    conversation: id, number: legs.count, ticket: ticket, division: event.division,
                    queue: event.subject, began: time, updated: time))
        }
        guard let index, var offer = legs[index].apply(event) else { return }
        guard !legs[index...].contains(where: { $0.ticket == ticket && $0.part == offer.part }) else { return }
        offer.number = legs.count
        legs.append(offer)
    }

    private mutating func applyToInteraction(_ event: FactEvent) {
        switch event.name {
        case "waiting", "leased": startIfNew(event.ticket, at: event.time)
        case "messagePosted":
            if let last = interactions.indices.last, let row = interactions[last].count(event) { messages.append(row) }
            return
        case "wrappedUp":
            guard let index = interaction(of: event.ticket, at: event.time) else { return }
            var codes = interactions[index].codes ?? [:]
            codes["\(event.ticket).\(event.integer("attempt"))"] = event["code"]
            return interactions[index].codes = codes
        // A conversation can end and reopen in the same instant.
        case "ended" where interactions.contains { $0.ended == event.time }: return
        default: break
        }
        if !interactions.isEmpty { interactions[interactions.count - 1].apply(event) }
    }

    mutating func startIfNew(_ ticket: Int, at time: Date) {
        var new = Interaction(
            conversation: id, number: interactions.count, first: ticket, last: ticket, began: time, updated: time)
        if let previous = interactions.last {
            guard let ended = previous.ended, time > ended || (time == ended && ticket > previous.last) else { return }
            if ticket > 1 {
                new.dormant = time.milliseconds(since: ended)
                new.posted = previous.posted
            }
        }
        interactions.append(new)
    }
}
