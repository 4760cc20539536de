import Foundation
import JSONDocuments
import JourneyEvents

/// The state that turns one conversation's feed events into the events of a journey.
struct ConversationProgress: Codable, Sendable {
    enum Change: String, CaseIterable {
        case identified, leased, leaseReleased, waiting, dialing, connected, transferred, wrappedUp, ended, reopened
        case unlinked, snoozed, callbackAgreed, notReached, consulting, messagePosted, replyCorrected

        /// Whether its events only change the outcome of earlier ones.
        var isCorrection: Bool { self == .messagePosted || self == .replyCorrected }
    }

    /// A flow, a wait in a queue, or an agent's part.
    struct Stage: Codable {
        let end: AnalysisEvent.Kind
        let since: Date
        let properties: [String: String]
        var lease: Int?
    }

    /// The most segments whose queue and agent are retained for their wrap-up codes.
    private static let segmentLimit = 20
    /// The most entries whose outcome a failed reply can still change, as in the cluster.
    private static let repliedLimit = 4
    private static let writtenMedia: Set<String?> = ["chat", "message", "email", "social"]

    let id: String
    var division: String
    var customer: String?
    /// The properties that all events of the conversation get.
    var context: [String: String] = [:]
    var isOpen = false
    var stage: Stage?
    var openedAt: Date?
    var hasDialled: Bool?
    /// The `segment`, `queue` and `agent` of the latest parts.
    var segments: [[String: String]]?
    /// A conversation without messages is written in another system, so its replies are unknown.
    var hasMessages: Bool?
    /// The ends of the waits for written work that an agent has accepted since the last reply.
    var unreplied: [AnalysisEvent]?
    /// The ticket of the first of those waits.
    var ticket: Int?
    /// The ends of the waits that replies have answered, by that ticket.
    var replied: [Int: [AnalysisEvent]]?

    /// Whether a message can change anything.
    var awaitsMessage: Bool { hasMessages != true || unreplied != nil }

    mutating func apply(_ change: Change, _ data: JSONValue, at time: Date) -> [AnalysisEvent] {
        let opening = change == .leased || change == .waiting ? open(data, at: time) : []
        let place = data.texts("queue", "agent")
        if [.connected, .consulting, .dialing].contains(change) {
            segments = (segments ?? []).suffix(Self.segmentLimit - 1) + [data.texts("segment", "queue", "agent")]
        }
        switch change {
        case .identified: customer = data["customerId"]?.text
        case .unlinked: customer = nil
        case .leased:
            let lease = data["lease"]?.integer.map { Int($0) }
            return opening + [begin(.flowStartEvent, until: .flowEndEvent, place, lease: lease, at: time)]
        case .leaseReleased: return finish(data["outcome"]?.text, at: time)
        case .waiting:
            if unreplied == nil { ticket = data["ticket"]?.integer.map { Int($0) } }
            return opening + finish("requeued", at: time) + [
                begin(.acdStartEvent, until: .acdEndEvent, place, at: time)
            ]
        case .callbackAgreed: return [event(.callbackRequestEvent, stage?.properties ?? [:], at: time)]
        case .dialing: return finish("answered", at: time) + [outboundStart(place, at: time)]
        case .notReached:
            let result = data["outcome"]?.text ?? "failed"
            return [event(.outboundResultEvent, place.merging(["result": result]) { $1 }, at: time)]
        case .connected:
            let end = stage?.end == .acdEndEvent ? accept(data, at: time) : finish("transferred", at: time)
            return end + [begin(.userStartEvent, until: .userEndEvent, place, at: time)]
        case .messagePosted: return notePosted(data)
        case .replyCorrected:
            let waits = data["ticket"]?.integer.flatMap { replied?[Int($0)] }
            return Self.corrected(waits ?? [], isAnswered: data["outcome"] == "replied")
        case .consulting: return [event(.consultEvent, place, at: time)]
        case .transferred: return transfer(data, at: time)
        case .snoozed: return finish("snoozed", at: time)
        case .wrappedUp:
            var part = segments?.last { $0["segment"] == data["segment"]?.text } ?? [:]
            part["segment"] = nil
            return [event(.wrapUpEvent, part.merging(data.texts("code")) { $1 }, at: time)]
        case .ended:
            isOpen = false
            unreplied = nil
            var properties = data.texts("endReason")
            properties["seconds"] = openedAt.map { Self.seconds(from: $0, to: time) }
            return finish(data["endReason"]?.text, at: time) + [event(.customerEndEvent, properties, at: time)]
        case .reopened:
            isOpen = false
            stage = nil
        }
        return []
    }

    private mutating func open(_ data: JSONValue, at time: Date) -> [AnalysisEvent] {
        // The centre's reopening is outbound, also after a later snooze or transfer.
        let usual = isOpen ? context["direction"] : data["followUp"] == nil ? nil : "outbound"
        let line = context["serviceLine"]
        context = data.texts("mediaType", "channel")
        context["serviceLine"] = data["serviceLine"]?.text ?? line
        context["direction"] = data["direction"]?.text ?? usual ?? "inbound"
        guard !isOpen else { return [] }
        isOpen = true
        openedAt = time
        let start = event(.customerStartEvent, [:], at: time)
        if context["direction"] == "outbound" { return [outboundStart(data.texts("queue"), at: time), start] }
        return [start]
            + (context["mediaType"] == "callback" ? [event(.callbackRequestEvent, data.texts("queue"), at: time)] : [])
    }

    /// Ends the wait in a queue. Written work gets a key, so that its first reply can change the outcome.
    private mutating func accept(_ data: JSONValue, at time: Date) -> [AnalysisEvent] {
        guard Self.writtenMedia.contains(context["mediaType"]), let segment = data["segment"]?.text else {
            return finish("answered", at: time)
        }
        let key = "accepted \(id) \(segment) \(time.timeIntervalSince1970)"
        let events = finish(hasMessages == true ? "notReplied" : "answered", at: time, key: key)
        unreplied = (unreplied ?? []).suffix(Self.segmentLimit - 1) + events
        return events
    }

    /// Returns the ends of waits whose outcome the message changes.
    private mutating func notePosted(_ data: JSONValue) -> [AnalysisEvent] {
        let isReply = data["agent"] != nil && data["forward"]?.flag != true
        guard isReply || hasMessages != true else { return [] }
        hasMessages = true
        let events = Self.corrected(unreplied ?? [], isAnswered: isReply)
        guard isReply else { return events }
        unreplied = nil
        if let ticket, !events.isEmpty {
            let earlier = (replied ?? [:]).sorted { $0.key < $1.key }.suffix(Self.repliedLimit - 1)
            replied = Dictionary(earlier.map { ($0.key, $0.value) } + [(ticket, events)]) { $1 }
        }
        return events
    }

    private static func corrected(_ waits: [AnalysisEvent], isAnswered: Bool) -> [AnalysisEvent] {
        var events = waits
        for index in events.indices { events[index].properties["outcome"] = isAnswered ? "answered" : "notReplied" }
        return events
    }

    private mutating func outboundStart(_ properties: [String: String], at time: Date) -> AnalysisEvent {
        let key = hasDialled == true ? nil : AnalysisEvent.key(ofOutboundStartIn: id)
        hasDialled = true
        return event(.outboundInitEvent, properties, at: time, key: key)
    }

    private mutating func transfer(_ data: JSONValue, at time: Date) -> [AnalysisEvent] {
        if data["queue"] != nil { unreplied = nil }
        var properties = stage?.properties ?? [:]
        properties["toQueue"] = data["queue"]?.text
        properties["toAgent"] = data["agent"]?.text
        properties["target"] = data["external"]?.flag == true ? "external" : data["agent"] == nil ? "queue" : "agent"
        return finish("transferred", at: time) + [event(.transferEvent, properties, at: time)]
    }

    private mutating func begin(
        _ start: AnalysisEvent.Kind, until end: AnalysisEvent.Kind, _ properties: [String: String], lease: Int? = nil,
        at time: Date
    ) -> AnalysisEvent {
        stage = Stage(end: end, since: time, properties: properties, lease: lease)
        return event(start, properties, at: time, key: lease.map { AnalysisEvent.key(of: start, lease: $0, in: id) })
    }

    private mutating func finish(_ outcome: String?, at time: Date, key: String? = nil) -> [AnalysisEvent] {
        guard let ended = stage else { return [] }
        stage = nil
        var properties = ended.properties
        properties["outcome"] = outcome
        properties["seconds"] = Self.seconds(from: ended.since, to: time)
        let key = key ?? ended.lease.map { AnalysisEvent.key(of: ended.end, lease: $0, in: id) }
        return [event(ended.end, properties, at: time, key: key)]
    }

    private func event(
        _ type: AnalysisEvent.Kind, _ properties: [String: String], at time: Date, key: String? = nil
    ) -> AnalysisEvent {
        AnalysisEvent(
            type, at: time, division: division, conversation: id, properties: context.merging(properties) { $1 },
            key: key)
    }

    private static func seconds(from start: Date, to end: Date) -> String {
        "\(max(0, Int(end.timeIntervalSince(start))))"
    }
}

extension JSONValue {
    /// Returns those of the named fields that are texts.
    func texts(_ names: String...) -> [String: String] { names.reduce(into: [:]) { $0[$1] = self[$1]?.text } }
}
