import Foundation
import JSONDocuments

/// The state that turns one conversation's feed events into start and end events.
struct ConversationProgress: Codable, Sendable {
    enum Change: String, CaseIterable {
        case identified, leased, leaseReleased, waiting, dialing, connected, transferred, wrappedUp, ended, reopened
        case unlinked, snoozed
    }

    /// A flow, a wait in a queue, or an agent's part.
    struct Stage: Codable {
        let end: AnalysisEvent.Kind
        let since: Date
        let properties: [String: String]
    }

    let id: String
    var division: String
    var customer: String?
    /// The properties that all events of the conversation get.
    var context: [String: String] = [:]
    var isOpen = false
    var stage: Stage?

    mutating func apply(_ change: Change, _ data: JSONValue, at time: Date) -> [AnalysisEvent] {
        var events: [AnalysisEvent] = []
        func fields(_ names: String...) -> [String: String] { names.reduce(into: [:]) { $0[$1] = data[$1]?.text } }
        func emit(_ type: AnalysisEvent.Kind, _ properties: [String: String] = [:]) {
            let all = context.merging(properties) { $1 }
            events.append(AnalysisEvent(type, at: time, division: division, conversation: id, properties: all))
        }
        func finish(_ outcome: String?) {
            guard let ended = stage else { return }
            var properties = ended.properties
            properties["outcome"] = outcome
            properties["seconds"] = "\(max(0, Int(time.timeIntervalSince(ended.since))))"
            emit(ended.end, properties)
            stage = nil
        }
        func begin(_ start: AnalysisEvent.Kind, until end: AnalysisEvent.Kind) {
            emit(start, fields("queue", "agent"))
            stage = Stage(end: end, since: time, properties: fields("queue", "agent"))
        }

        if change == .leased || change == .waiting {
            // The centre's reopening is outbound, also after a later snooze or transfer.
            let usual = isOpen ? context["direction"] : data["followUp"] == nil ? nil : "outbound"
            context = fields("mediaType", "channel")
            context["direction"] = data["direction"]?.text ?? usual ?? "inbound"
            if !isOpen, context["direction"] == "outbound" { emit(.outboundInitEvent, fields("queue")) }
            if !isOpen { emit(.customerStartEvent) }
            isOpen = true
        }
        switch change {
        case .identified: customer = data["customerId"]?.text
        case .unlinked: customer = nil
        case .leased: begin(.flowStartEvent, until: .flowEndEvent)
        case .leaseReleased: finish(data["outcome"]?.text)
        case .waiting:
            finish("requeued")
            begin(.acdStartEvent, until: .acdEndEvent)
        case .dialing:
            finish("answered")
            emit(.outboundInitEvent, fields("queue", "agent"))
        case .connected:
            finish(stage?.end == .acdEndEvent ? "answered" : "transferred")
            begin(.userStartEvent, until: .userEndEvent)
        case .transferred: finish("transferred")
        case .snoozed: finish("snoozed")
        case .wrappedUp: emit(.wrapUpEvent, fields("code"))
        case .ended:
            finish(data["endReason"]?.text)
            emit(.customerEndEvent, fields("endReason"))
            isOpen = false
        case .reopened:
            isOpen = false
            stage = nil
        }
        return events
    }
}
