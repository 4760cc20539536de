import Foundation
package import JSONDocuments

/// The output of `tandemctl conversation explain`: why each offer was made, and why a conversation waits now.
package struct ConversationStory {
    private let conversation: JSONValue
    private let explanations: [JSONValue]
    private let now: JSONValue

    /// - Parameters: the responses of `/conversations/{id}`, its `/explanations` and its `/explanation`.
    package init(_ conversation: JSONValue, _ explanations: JSONValue, _ now: JSONValue) {
        self.conversation = conversation
        self.explanations = explanations["items"]?.list ?? []
        self.now = now
    }

    package var lines: [String] {
        var lines = ["\(word(conversation, "id")), \(word(conversation, "mediaType")): \(state)"]
        for offer in explanations { lines += [""] + told(offer) }
        if explanations.isEmpty { lines += ["", "It was offered to nobody yet."] }
        if now["stage"] != nil { lines += [""] + waits }
        return lines.map(TextTable.printable)
    }

    private var state: String {
        let (state, queue) = (word(now, "state"), word(now, "queue"))
        switch state {
        case "ended": return "ended (\(word(conversation, "endReason")))"
        case "selfService": return "in self-service, with the fallback queue \(queue)"
        case "scheduled": return "to be called later, for the queue \(queue)"
        default:
            guard let owner = conversation["owner"]?.shown else { return "\(state) in the queue \(queue)" }
            return "\(state), with \(owner) of the queue \(queue)"
        }
    }

    // MARK: an offer

    private func told(_ offer: JSONValue) -> [String] {
        let agent = word(offer, "agent")
        let waited = Self.span(offer["waitingSince"], offer["offeredAt"])
        var line = "\(clock(offer["offeredAt"]))  "
        switch offer["role"]?.shown {
        case "consult": line += "asked \(agent) to help"
        case "conference": line += "asked \(agent) to join"
        default: line += "offered to \(agent) after \(waited)"
        }
        return ["\(line): \(outcome(offer))"]
            + [place(offer), beaten(offer), rules(offer), choice(offer)].compactMap(\.self).map { "  " + $0 }
    }

    private func outcome(_ offer: JSONValue) -> String {
        switch word(offer, "outcome") {
        case "alerting": "rings"
        case "unanswered": "not answered"
        case "completed", "wrapUp", "connected": "accepted"
        case let other: other
        }
    }

    private func place(_ offer: JSONValue) -> String? {
        guard let position = offer["position"]?.number, let waiting = offer["waiting"]?.number else { return nil }
        let before = Int(position) - 1
        var text = "It stood at place \(Int(position)) of \(Int(waiting)) in \(word(offer, "queue"))"
        text += Self.moment(" from", offer["firstSince"], of: offer)
        if let rank = offer["rank"]?.number { text += ", rank \(Self.rounded(rank))" }
        if let next = offer["nextRank"]?.number { text += " (next: \(Self.rounded(next)))" }
        guard before > 0 else { return text + "." }
        return text
            + "; \(before == 1 ? "the one" : "the \(before)") before it could not go to \(word(offer, "agent"))."
    }

    private func beaten(_ offer: JSONValue) -> String? {
        let bids = (offer["beaten"]?.list ?? []).map { bid in
            let unit = bid["ordering"]?.shown == "priority" ? "priority" : "rank"
            let order = count(bid, "queueOrder") == 0 ? "" : ", queue order \(count(bid, "queueOrder"))"
            return "\(word(bid, "queue")) (\(unit) \(Self.rounded(bid["rank"]?.number ?? 0))\(order))"
        }
        return bids.isEmpty ? nil : "It went before the best of \(bids.joined(separator: ", "))."
    }

    private func rules(_ answer: JSONValue) -> String? {
        var parts: [String] = []
        switch word(answer, "stage") {
        case "lastAgent": parts.append("It waited for the agent of the last exchange")
        case "direct": parts.append("It was for one named agent")
        case "preferred":
            let names = (answer["preferredAgents"]?.list ?? []).map { "\(word($0, "agent")) (\(count($0, "score")))" }
            parts.append("It was for preferred agents\(names.isEmpty ? "" : ": " + names.joined(separator: ", "))")
        default: break
        }
        if let ring = answer["ring"]?.number {
            let since = Self.moment(" at", answer["ringSince"], of: answer)
            parts.append("ring \(Int(ring)) \(since.isEmpty ? "was open" : "opened" + since)")
        }
        if let groups = answer["groups"]?.list, !groups.isEmpty {
            parts.append("opened to \(groups.map(\.shown).joined(separator: ", "))")
        }
        if let dropped = answer["droppedSkills"]?.list, !dropped.isEmpty {
            parts.append("dropped \(dropped.map(\.shown).joined(separator: " and "))")
        }
        for decision in answer["decisions"]?.list ?? [] {
            let rows = (decision["rows"]?.list ?? []).map { "row \(Int($0.number ?? 0))" }.joined(separator: ", ")
            let table = "\(decision["table"]?.shown ?? ""), version \(Int(decision["version"]?.number ?? 0))"
            parts.append("decided by the table \(table), \(rows.isEmpty ? "no matching row" : rows)")
        }
        if let skills = Self.skills(answer) { parts.append("asked for \(skills)") }
        guard let first = parts.first else { return nil }
        return first.prefix(1).uppercased() + ([String(first.dropFirst())] + parts.dropFirst()).joined(separator: "; ")
            + "."
    }

    private func choice(_ offer: JSONValue) -> String? {
        switch offer["soughtFor"]?.shown {
        case "assignment": return "It was meant for this agent alone."
        case "taken": return "The agent picked it from the line."
        case "forced": return "It was given to this agent, whatever was in hand."
        default: break
        }
        let candidates = offer["candidates"]?.list ?? []
        if offer["soughtFor"]?.shown == "agent" {
            return "The agent had got free, and this was the first that it could take\(crew(offer))."
        }
        let names = candidates.map { candidate in
            var merits = [Self.span(candidate["idleSince"], offer["offeredAt"]) + " idle"]
            if let score = candidate["score"]?.number { merits.insert("score \(Int(score))", at: 0) }
            if let level = candidate["proficiency"]?.number { merits.insert("level \(Self.rounded(level))", at: 0) }
            if let load = candidate["load"]?.number { merits.insert("\(Int((load * 100).rounded())) % busy", at: 0) }
            return "\(word(candidate, "agent")) (\(merits.joined(separator: ", ")))"
        }
        let chosen = names.count > 1 ? "First of \(names.joined(separator: ", "))" : "The only one free for it"
        return chosen + crew(offer) + "."
    }

    /// Describes the agents that the queue knew, as the end of a sentence.
    private func crew(_ offer: JSONValue) -> String {
        guard let agents = offer["agents"] else { return "" }
        let (onQueue, free) = (count(agents, "onQueue"), count(agents, "free"))
        let reasons = [
            (onQueue - free, "busy"), (count(agents, "inLaterRings"), "in later rings"),
            (count(agents, "excluded"), "excluded"),
        ].filter { $0.0 > 0 }.map { "\($0) \($1)" }
        let parts = ["\(count(agents, "total")) agents", "\(onQueue) on queue"] + reasons
        return "; " + (parts + [Self.lacking(agents["lacking"])]).filter { !$0.isEmpty }.joined(separator: ", ")
    }

    // MARK: the wait

    private static let obstacles: KeyValuePairs<String, String> = [
        "busy": "busy", "unskilled": "without the skills", "notYetOpen": "not asked yet", "excluded": "excluded",
        "beingAsked": "being asked", "away": "away", "unheard": "not heard of yet",
    ]

    private var waits: [String] {
        var lines: [String] = []
        if let position = now["position"]?.number {
            let waited = Self.span(now["waitingSince"], now["asOf"])
            let since = Self.moment(" from", now["firstSince"], of: now)
            lines.append("Waiting for \(waited), at place \(Int(position)) of \(count(now, "waiting"))\(since).")
        }
        if let rules = rules(now) { lines.append("  " + rules) }
        let counts = Self.obstacles.compactMap { name, text in
            now["agents"]?[name]?.number.map { "\(Int($0)) \(text)" }
        }
        let lacking = Self.lacking(now["lacking"])
        if !counts.isEmpty {
            lines.append("  Agents: \(counts.joined(separator: ", "))\(lacking.isEmpty ? "" : " (\(lacking))").")
        }
        let changes = (now["nextChange"]?.list ?? []).map { Self.changes[$0.shown] ?? $0.shown }
        if !changes.isEmpty { lines.append("  At \(clock(now["nextChangeAt"])) \(changes.joined(separator: ", ")).") }
        return lines
    }

    private static let changes = [
        "entersLine": "it comes into the line", "stageEnds": "it goes on to others", "ringOpens": "the next ring opens",
        "groupsOpen": "more groups come in", "ruleIsAsked": "the next rule is looked at", "asksLess": "less is asked",
        "agentsJoin": "more agents come in", "exclusionEnds": "an excluded agent may be asked again",
        "flowsOut": "it leaves the queue", "callableHours": "its opening or calling hours begin or end",
    ]

    // MARK: words

    private func word(_ value: JSONValue, _ name: String) -> String { value[name]?.shown ?? "–" }
    private func count(_ value: JSONValue, _ name: String) -> Int { Int(value[name]?.number ?? 0) }
    private func clock(_ time: JSONValue?) -> String { String((time?.shown ?? "–").dropFirst(11).prefix(8)) }

    private static func lacking(_ counts: JSONValue?) -> String {
        guard let skills = counts?.dictionary else { return "" }
        return skills.sorted { $0.key < $1.key }.compactMap { skill, count in
            count.number.flatMap { $0 > 0 ? "\(Int($0)) without \(skill)" : nil }
        }.joined(separator: ", ")
    }

    private static func skills(_ answer: JSONValue) -> String? {
        guard let skills = answer["skills"]?.list, !skills.isEmpty else { return nil }
        return skills.map { skill in
            (skill["skill"]?.shown ?? "–") + (skill["minimumProficiency"]?.number.map { " from \(rounded($0))" } ?? "")
        }.joined(separator: " and ")
    }

    private static func rounded(_ number: Double) -> String {
        let tenths = (number * 10).rounded() / 10
        return Int64(exactly: tenths).map(String.init) ?? String(tenths)
    }

    /// Returns ` at 25 s`, counted from the start of the wait; nothing for the start itself.
    private static func moment(_ word: String, _ time: JSONValue?, of answer: JSONValue) -> String {
        guard let start = answer["waitingSince"]?.time, let end = time?.time, end.timeIntervalSince(start) >= 0.5
        else { return "" }
        return "\(word) \(span(answer["waitingSince"], time))"
    }

    /// `41 s`, `2 min 5 s`, `3 h 10 min`.
    private static func span(_ start: JSONValue?, _ end: JSONValue?) -> String {
        guard let start = start?.time, let end = end?.time else { return "–" }
        let seconds = Int(max(0, end.timeIntervalSince(start)).rounded())
        if seconds < 60 { return "\(seconds) s" }
        if seconds < 3_600 { return "\(seconds / 60) min \(seconds % 60) s" }
        return "\(seconds / 3_600) h \(seconds / 60 % 60) min"
    }
}
