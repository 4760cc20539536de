import AppCore
import Foundation
import JSONDocuments
import TandemSDK

enum RequestKind: String, Choice {
    case chat, `case`, voice
}

enum RequestState: String, Choice {
    case requested, queued, alerting, accepted, held, parked, closed, cancelled, expired, failed

    static let open = [requested, queued, alerting, accepted, held, parked].map(\.rawValue)

    var isOpen: Bool { Self.open.contains(rawValue) }
}

/// A request as the case system sees it.
struct RoutingRequest: APIModel, Equatable {
    static let rules: [String: FieldRule] = [
        "version": FieldRule(note: "Rises with each change. Ignore a state whose version is below one that you have."),
        "queue": FieldRule(note: "The case system's name. Absent in a queue that is not mapped."),
        "agent": FieldRule(note: "The case system's name of the agent who is alerted, has it, or closed it."),
        "assignment": FieldRule(note: "Identifies this offer to this agent."),
        "priority": FieldRule(RequestInput.priority),
        "position": FieldRule(note: "The position in the queue. Not in lists or callbacks."),
        "attributes": FieldRule(note: "The attached data, as text. Not in lists or callbacks."),
    ]

    let externalId: String
    let kind: RequestKind
    let createdAt: Date
    var state = RequestState.requested
    var version = 0
    var queue: String?
    var tandemQueue: String
    var priority = 0
    var skills: [String] = []
    var conversation: String?
    var agent: String?
    var tandemAgent: String?
    var assignment: String?
    var alertUntil: Date?
    var acceptedAt: Date?
    var expiresAt: Date?
    var endedAt: Date?
    var endReason: String?
    var position: Int?
    var attributes: [String: String]?

    var subject: String { "request/\(externalId)" }
    /// The assignment that rings at a user of the case system.
    var ringing: String? { state == .alerting && agent != nil ? assignment : nil }

    /// Returns the id of the conversation, which a request has from its first refresh on.
    func conversationID() throws -> String {
        guard let conversation else { throw SystemLink.contended }
        return conversation
    }

    /// Adopts the state of the cluster's conversation.
    mutating func observe(_ live: Conversation, _ system: CaseSystem, now: Date) {
        let segments = live.ownerSegments
        tandemQueue = live.queue
        queue = system.name(ofQueue: tandemQueue, preferring: queue)
        priority = live.priority ?? 0
        skills = (live.skills ?? []).map(\.skill)
        acceptedAt = acceptedAt ?? segments.compactMap(\.connectedAt).first
        if acceptedAt != nil { expiresAt = nil }
        endedAt = live.endedAt
        endReason = live.endReason
        state =
            switch live.stateValue {
            case .alerting: .alerting
            case .connected, .dialing: .accepted
            case .held: .held
            case .parked: .parked
            case .ended: finalState(at: now)
            default: .queued
            }
        let current: Segment? =
            switch state {
            case .alerting: segments.last { $0.stateValue == .alerting }
            case .accepted, .held, .parked, .closed: segments.last { $0.connectedAt != nil }
            default: nil
            }
        if state != .alerting || assignment != current?.id { alertUntil = nil }
        assignment = current?.id
        tandemAgent = live.owner ?? current?.agent
        agent = system.name(ofAgent: tandemAgent)
    }

    mutating func fail(_ reason: String, at now: Date) {
        state = .failed
        endReason = reason
        endedAt = now
        agent = nil
        tandemAgent = nil
        assignment = nil
        alertUntil = nil
    }

    private func finalState(at now: Date) -> RequestState {
        if endReason == "expired" { return .expired }
        // The cluster's time of the end cannot decide this, because its clock may be behind.
        if endReason == "abandoned", let expiresAt, expiresAt <= now { return .expired }
        return endReason == "completed" || endReason == "transferredOut" ? .closed : .cancelled
    }

    /// Returns the callbacks that lead from `old` to this state.
    func callbacks(since old: RoutingRequest, _ live: Conversation?) throws -> [CallbackOutbox.Message] {
        let data: JSONValue = ["request": try json()]
        var messages: [CallbackOutbox.Message] = []
        if let ended = old.ringing, ended != assignment {
            let segment = live?.ownerSegments.first { $0.id == ended }
            let reasons = ["declined": "rejected", "unanswered": "unanswered"]
            let reason = reasons[segment?.state ?? ""] ?? (state.isOpen ? "requeued" : state.rawValue)
            let details: JSONValue = [
                "assignment": .text(ended), "agent": .text(old.agent ?? ""), "reason": .text(reason),
            ]
            messages.append(.init(type: "withdrawn", data: data.setting("withdrawn", to: details)))
        }
        if let ringing, ringing != old.ringing {
            messages.append(.init(type: "assigned", data: data, assignment: ringing))
        }
        return messages.isEmpty ? [.init(type: "updated", data: data)] : messages
    }
}

extension Conversation {
    /// The segments without consults and supervision, oldest first.
    var ownerSegments: [Segment] { segments.filter { $0.roleValue == .owner } }
}
