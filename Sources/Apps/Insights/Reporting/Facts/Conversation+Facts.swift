import Foundation
import TandemSDK

/// Estimates facts from a conversation in the cluster's list, when its events are gone.
///
/// The list has no moves between queues, holds, after-contact work or service level targets.
extension Conversation {
    /// Adds what the store has missed. Everything from `limit` on still arrives through the feed.
    func complete(_ facts: inout ConversationFacts, before limit: Date) {
        if facts.interactions.isEmpty {
            facts.interactions = [
                Interaction(
                    conversation: id, number: 0, first: 1, last: 1, began: createdAt, updated: createdAt,
                    division: division, queue: queue, media: mediaType, direction: direction)
            ]
        }
        guard let endedAt, endedAt < limit, var interaction = facts.interactions.last, interaction.ended == nil,
            endedAt >= interaction.updated
        else { return }
        interaction.ended = endedAt
        interaction.updated = endedAt
        interaction.reason = endReason ?? ""
        facts.interactions[interaction.number] = interaction
        var waitStart = interaction.began
        for segment in segments where segment.roleValue == .owner && segment.stateValue != .withdrawn {
            guard let connected = segment.connectedAt, connected >= interaction.began else { continue }
            let offeredAt = segment.offeredAt ?? connected
            let end = segment.endedAt ?? endedAt
            defer { waitStart = end }
            if facts.legs.contains(where: { $0.agent == segment.agent && $0.handled ?? .distantPast > connected }) {
                continue
            }
            finishLeg(in: &facts, segment.queue, from: min(waitStart, offeredAt), to: end) { leg in
                leg.agent = segment.agent
                leg.code = segment.wrapUpCode ?? ""
                leg.alerted = max(leg.began, offeredAt)
                leg.answer(at: leg.answered ?? max(leg.began, connected))
                guard leg.counted else { return }
                leg.handled = leg.ended
                leg.transferred = end < endedAt || endReason == "transferredOut"
                leg.talk = end.milliseconds(since: connected)
                leg.hold = 0
                leg.wrapup = 0
            }
        }
        guard endReason == "abandoned" else { return }
        finishLeg(in: &facts, queue, from: waitStart, to: endedAt) { $0.endWait(at: $0.updated, as: "abandoned") }
    }

    /// Finishes the entry that the store has open in the queue, or else a new one.
    private func finishLeg(
        in facts: inout ConversationFacts, _ queue: String, from start: Date, to end: Date,
        _ finish: (inout Leg) -> Void
    ) {
        let ticket = facts.interactions.last?.first ?? 1
        let open = facts.legs.firstIndex { (leg: Leg) in
            guard leg.queue == queue, leg.part == 0, leg.ticket >= ticket, leg.handled == nil else { return false }
            return leg.outcome != "removed" && leg.outcome != "flowOut"
        }
        if open == nil {
            var leg = Leg(
                conversation: id, number: facts.legs.count, ticket: ticket, division: division, queue: queue,
                began: start, updated: start, media: mediaType, skills: (skills ?? []).map(\.skill).sorted())
            if direction == "outbound" {
                leg.role = direction
                leg.counted = false
            } else {
                leg.offered = start
            }
            facts.legs.append(leg)
        }
        let index = open ?? facts.legs.count - 1
        facts.legs[index].updated = max(end, facts.legs[index].updated)
        facts.legs[index].ended = facts.legs[index].updated
        finish(&facts.legs[index])
    }
}
