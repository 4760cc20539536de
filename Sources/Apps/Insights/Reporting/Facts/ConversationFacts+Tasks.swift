import AppCore
import Foundation
import JSONDocuments

/// The facts of a work item with a worktype.
extension ConversationFacts {
    /// Applies the state that an item had at a time. An older or repeated state changes nothing.
    /// - Parameter outcome: set if the item ended at that time.
    mutating func applyToTask(_ fields: JSONValue, division: String, at time: Date, outcome: String?) {
        guard let created = fields.time(at: "createdAt") else { return }
        if tasks.last.map({ created > $0.began }) ?? true {
            var task = TaskFact(
                conversation: id, number: tasks.count, began: created, updated: created, seen: created,
                division: division)
            task.adopt(fields, at: created, outcome: nil)
            tasks.append(task)
            backlog += [BacklogChange(task, sign: 1, at: created)].compactMap { $0 }
            // An item in a workbin enters no queue, so no other event starts its interaction.
            startIfNew(1, at: created)
        }
        guard let old = tasks.last, old.ended == nil, time >= old.seen else { return }
        var new = old
        new.division = division
        new.adopt(fields, at: time, outcome: outcome)
        tasks[new.number] = new
        let added = BacklogChange(new, sign: 1, at: time)
        if added != BacklogChange(old, sign: 1, at: time) {
            backlog += [BacklogChange(old, sign: -1, at: time), added].compactMap { $0 }
        }
        guard var interaction = interactions.last else { return }
        interaction.division = division
        interaction.queue = new.queue
        interaction.media = "workitem"
        if let outcome {
            interaction.ended = interaction.ended ?? time
            interaction.reason = outcome
            interaction.updated = max(interaction.updated, time)
        }
        interactions[interaction.number] = interaction
    }

    /// Applies an item of the cluster's list. Everything from `limit` on still arrives through the feed.
    mutating func applyListedTask(_ item: JSONValue, before limit: Date) {
        guard item.time(at: "createdAt") ?? limit < limit else { return }
        let division = item["division"]?.text ?? ""
        guard let ended = item.time(at: "endedAt"), ended < limit else {
            return applyToTask(item, division: division, at: limit, outcome: nil)
        }
        let agent = item["segments"]?.list?.last { $0["connectedAt"] != nil }?["agent"]
        let outcome = ["completed", "expired"].first { $0 == item["endReason"]?.text } ?? "cancelled"
        applyToTask(item.setting("assignee", to: agent), division: division, at: ended, outcome: outcome)
    }

    /// Copies to the latest task what only its legs state.
    mutating func linkTask() {
        guard let task = tasks.last else { return }
        let own = legs.filter { $0.interaction == interactions.count - 1 }
        let times: [Double] = own.flatMap { [$0.talk, $0.hold, $0.wrapup] }.compactMap { $0 }
        tasks[task.number].wait = own.compactMap(\.answered).min()?.milliseconds(since: task.began)
        tasks[task.number].handle = times.isEmpty ? nil : times.reduce(0, +)
    }
}
