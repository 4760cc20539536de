import AppCore
import Database
import FlowEngine
import Foundation
import TandemSDK

/// A part of a conversation that a flow serves without a lease. The conversation's ticket takes the lease's place.
enum RunPhase: String, Choice {
    case waiting, afterAgent

    /// Sorts a conversation's runs by their ``number(in:)``, the latest first. A run can outlast the start of the next
    /// one, because its job learns from the feed that its phase is over.
    static var latestRunFirst: SQL { "abs(lease) DESC, lease" }

    /// The agent's segment and the conversation end this far apart at most.
    private static let endTolerance: TimeInterval = 5
    private static let mediaTypes = ["voice", "chat", "message"]

    /// Returns nil unless the conversation is in one of the phases.
    init?(of conversation: Conversation) {
        guard conversation.ticket != nil, Self.mediaTypes.contains(conversation.mediaType), !conversation.isErased
        else { return nil }
        switch conversation.state {
        case "new", "waiting", "alerting": self = .waiting
        // A thread that has reopened under a lease keeps its ticket.
        case "ended" where conversation.lease?.number ?? 0 < conversation.ticket ?? 0: self = .afterAgent
        default: return nil
        }
    }

    var kind: FlowKind { self == .waiting ? .waiting : .afterAgent }

    /// Returns the value for the column `lease`. Leases and tickets come from one sequence, so it is unique.
    func number(in conversation: Conversation) -> Int { (conversation.ticket ?? 0) * (self == .waiting ? 1 : -1) }

    /// Whether a run may start now.
    func isDue(in conversation: Conversation) -> Bool {
        switch self {
        // No customer waits for a snoozed or reopened conversation.
        case .waiting: return conversation.state == "waiting" && conversation.followUp == nil
        case .afterAgent:
            guard conversation.endReason == "completed", conversation.direction == "inbound",
                !["reopened", "replyFailed"].contains(conversation.followUp?.cause),
                let end = conversation.endedAt, let left = conversation.served.last?.endedAt
            else { return false }
            return end.timeIntervalSince(left) < Self.endTolerance
        }
    }
}

/// The state that only a run in a ``RunPhase`` has.
struct PhaseProgress: Codable {
    /// The number of agents who had served the customer at the start.
    let served: Int
    /// The run is stopped at this time.
    var limit: Date?
    /// The flow's messages since the customer's last one.
    var unanswered = 0
}

extension Conversation {
    /// The segments of the agents who have had the customer, oldest first.
    var served: [Segment] { segments.filter { $0.roleValue == .owner && $0.connectedAt != nil } }

    func waitFacts(now: Date) -> WaitFacts {
        WaitFacts(
            position: position, estimatedSeconds: ewt?.seconds, seconds: now.timeIntervalSince(waitingSince ?? now))
    }
}
