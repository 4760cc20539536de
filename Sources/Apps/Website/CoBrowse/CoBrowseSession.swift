import AppCore
import Foundation

/// One sharing of a customer's page with one agent, from the agent's request to its end.
struct CoBrowseSession: Codable, Equatable, Sendable {
    enum State: String, Choice {
        case requested, active, ended
    }

    enum Control: String, Choice {
        case readOnly, requested, granted
    }

    enum EndReason: String, Choice {
        case customer, agent, declined, expired, inactivity, transferred, conversationEnded, disabled

        var text: String {
            switch self {
            case .customer: "the customer stopped it"
            case .agent: "the agent stopped it"
            case .declined: "the customer declined"
            case .expired: "the request expired"
            case .inactivity: "no activity"
            case .transferred: "the conversation was transferred"
            case .conversationEnded: "the conversation ended"
            case .disabled: "it was turned off for the site"
            }
        }
    }

    /// The page load whose frames the relay holds.
    struct Page: Codable, Equatable {
        let id: String
        let load: Int
        /// The customer's number of the last frame.
        var sequence: Int
        /// The size of the frames since the snapshot.
        var bytes: Int
    }

    static let requestLifetime: TimeInterval = 300

    let id: String
    let conversation: String
    /// The agent's segment. The session ends with it.
    let segment: String
    let agent: String
    let agentName: String
    let division: String
    let mediaType: String
    let requestedAt: Date
    /// The digits that the customer types, if the widget cannot ask.
    var key: String?
    var deployment: String?
    var origin: String?
    /// Chosen by the browser that joined, so that it can repeat its request.
    var clientID: String?
    var idleSeconds: Int?
    var control = Control.readOnly
    var startedAt: Date?
    var firstControlAt: Date?
    var activeAt: Date?
    var connectedUntil: Date?
    var endedAt: Date?
    var endReason: EndReason?
    var page: Page?
    /// Set when the agent's copy cannot be built from what the relay holds.
    var needsSnapshot = false
    /// The number of the last message in the relay.
    var lastMessage = 0

    var state: State { endedAt != nil ? .ended : startedAt != nil ? .active : .requested }

    /// When the session ends unless something happens.
    var deadline: Date? {
        guard let activeAt else { return requestedAt + Self.requestLifetime }
        return idleSeconds.map { activeAt + TimeInterval($0) }
    }

    mutating func end(_ reason: EndReason, now: Date) {
        guard endedAt == nil else { return }
        endedAt = now
        endReason = reason
        control = .readOnly
        page = nil
    }

    mutating func endIfDue(now: Date) {
        guard let deadline, deadline <= now else { return }
        end(startedAt == nil ? .expired : .inactivity, now: deadline)
    }

    func requireActive() throws {
        guard state == .active else {
            let detail = endReason.map { "Co-browse has ended: \($0.text)." } ?? "The customer has not agreed yet."
            throw Problem(409, "cobrowse-not-active", "The page is not shared", detail)
        }
    }
}
