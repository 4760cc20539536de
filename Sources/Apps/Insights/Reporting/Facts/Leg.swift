import Foundation
import JSONDocuments

/// A row of `report_legs`: one entry into a queue with the work that followed it, or one failed offer of that entry.
///
/// Durations are whole milliseconds, so that their sums are exact. An empty text means "none".
struct Leg: Fact {
    static let source = FactSource.legs
    static let key = "conversation, number"

    let conversation: String
    /// The position among the conversation's legs.
    var number: Int
    /// The `number` of its interaction; nil until the conversation's own event has arrived.
    var interaction: Int?
    let ticket: Int
    /// 0 for an entry, and the attempt for a failed offer.
    var part = 0
    let division: String
    let queue: String
    /// The first and the last of the row's times.
    var began: Date
    var updated: Date
    var media = ""
    var channel = ""
    /// `owner`, `consult`, `conference`, `outbound`, `followUp`, `pulled` from a workbin, or `transfer` to a colleague,
    /// which includes the return after a lost agent.
    var role = "owner"
    /// Whether it counts as offered to its agent: an owner's entry, a transfer, or a consult that was handed the
    /// customer. It counts for the queue only if it also has `offered`.
    var counted = true
    var skills: [String] = []
    /// The event's `skillTerms`.
    var terms: [String]?
    /// The event's `contactClass`.
    var `class`: String?
    /// The arm of predictive routing that chose its agent.
    var arm: String?
    var priority = 0
    var routing: RecordedRouting?
    /// The time of the service level.
    var target: Double?
    /// The start of the wait, if a callback has returned to the queue since `began`.
    var requeued: Date?
    /// True for a call that became a callback or a voicemail. Its medium stays the first.
    var converted: Bool?
    /// True for a follow-up whose agent has already had a part in the interaction.
    var repeated: Bool?
    /// When a counted entry was offered, and when its wait ended.
    var offered: Date?
    var exited: Date?
    var overflowed: Date?
    /// When it counts as accepted by its agent, unless that is `exited`.
    var taken: Date?
    /// True for accepted written work without a reply. Its wait has no end until the conversation moves on.
    var unreplied: Bool?
    /// `answered`, `abandoned`, `flowOut` or `removed`; of a failed offer `declined`, `unanswered` or `withdrawn`.
    var outcome: String?
    var wait: Double?
    var agent = ""
    var attempt = 0
    var alerted: Date?
    var ring: Double?
    var answered: Date?
    var ended: Date?
    var transferred = false
    /// The end of after-contact work. Nil for work that its agent started, which the metrics of handling leave out.
    var handled: Date?
    var talk: Double?
    var hold: Double?
    var wrapup: Double?
    var code = ""

    var quarters: [Int] { [offered, exited, taken, overflowed, alerted, ended, handled].compactMap { $0?.quarter } }

    /// Applies an event of the entry's queue. Returns the row of an offer that has failed.
    mutating func apply(_ event: FactEvent) -> Leg? {
        let mayFollowEnd = ["handled", "outboundHandled", "replied", "notReplied", "replyCorrected"].contains(
            event.name)
        guard event.time >= updated, ended == nil || mayFollowEnd else { return nil }
        updated = event.time
        switch event.name {
        case "waiting":
            route(event)
            role = event["role"] ?? "owner"
            counted = role == "owner" || role == "transfer"
            if updated > began { requeued = updated } else { routing = RecordedRouting(entry: event) }
            if role == "owner" { offered = offered ?? updated }
        case "changed": if answered == nil { change(event) }
        case "alerting": alert(event)
        case "connected":
            agent = event["agent"] ?? ""
            attempt = event.integer("attempt")
            arm = event["arm"]
            answer(at: updated)
        case "returned":
            // A decline can reach the queue before the agent's report of the ring, and then has no `alerting`.
            if event["outcome"] == "declined", event.integer("attempt") > attempt { alert(event) }
            if event.integer("attempt") == attempt { return withdraw(as: event["outcome"]) }
        case "scheduled": return withdraw(as: "withdrawn")
        case "replyAwaited":
            taken = answered
            awaitReply()
        case "replied", "notReplied":
            if event.name == "replied" { unreplied = nil }
            endWait(at: updated, as: "answered")
        case "replyCorrected": correctReply(event)
        case "handedOver": takeOver(isEntry: event.data["direct"]?.flag != true)
        case "flowedOut": overflowed = updated
        case "closed":
            ended = updated
            transferred = event["outcome"] == "transferred" && counted
            if answered == nil { endWait(at: updated, as: event["outcome"] ?? "removed") }
        case "handled", "outboundHandled":
            if event.name == "handled" { handled = updated }
            code = event["code"] ?? code
            talk = event.milliseconds("talkSeconds")
            hold = event.milliseconds("holdSeconds")
            wrapup = event.milliseconds("afterContactWorkSeconds")
        default: break
        }
        return nil
    }

    mutating func answer(at time: Date) {
        ring = time.milliseconds(since: alerted ?? time)
        alerted = alerted ?? time
        answered = time
        unreplied = nil
        if counted, offered == nil { taken = time }
        endWait(at: time, as: "answered")
    }

    mutating func endWait(at time: Date, as outcome: String) {
        self.outcome = outcome
        wait = time.milliseconds(since: requeued ?? began)
        if offered != nil { exited = time }
    }

    private mutating func awaitReply() {
        unreplied = true
        exited = nil
        wait = nil
    }

    private mutating func correctReply(_ event: FactEvent) {
        awaitReply()
        if event["outcome"] != "waiting" { endWait(at: updated, as: "answered") }
        guard event["outcome"] == "replied" else { return }
        unreplied = nil
        wait = event.milliseconds("waitSeconds")
    }

    private mutating func takeOver(isEntry: Bool) {
        counted = true
        guard isEntry else { return taken = updated }
        offered = updated
        exited = updated
    }

    private mutating func alert(_ event: FactEvent) {
        agent = event["agent"] ?? ""
        attempt = event.integer("attempt")
        alerted = updated
    }

    private mutating func change(_ event: FactEvent) {
        let plain = RecordedRouting.Request(priority: priority, skills: terms ?? skills)
        let time = updated.milliseconds(since: began) / 1_000
        routing = (routing ?? RecordedRouting()).adding(event, at: time, to: plain) ?? routing
        route(event)
    }

    private mutating func route(_ event: FactEvent) {
        media = event["mediaType"] ?? media
        priority = event.integer("priority")
        skills = Set(event.texts("skills") ?? []).sorted()
        terms = event.texts("skillTerms")
        `class` = event["contactClass"]
        target = event.milliseconds("targetSeconds")
    }

    /// Also takes back the answer of an offer that was accepted but reached no customer.
    private mutating func withdraw(as reason: String?) -> Leg? {
        guard let start = alerted else { return nil }
        let rang = (answered ?? updated).milliseconds(since: start)
        exited = nil
        taken = nil
        unreplied = nil
        outcome = nil
        wait = nil
        answered = nil
        ring = nil
        code = ""
        var offer = self
        offer.part = attempt
        offer.began = start
        offer.ended = updated
        offer.outcome = reason
        offer.ring = rang
        offer.offered = nil
        offer.overflowed = nil
        offer.requeued = nil
        agent = ""
        alerted = nil
        return offer
    }
}
