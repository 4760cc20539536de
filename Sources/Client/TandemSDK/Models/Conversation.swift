public import Foundation

/// A conversation. `stateValue` and `mediaTypeValue` give the text fields as open types.
public struct Conversation: Decodable, Sendable {
    /// An estimated wait time with its likely range.
    public struct EstimatedWait: Decodable, Sendable {
        public let seconds: Double
        public let low: Double
        public let high: Double
    }

    /// The treatment that the customer's classification selected.
    public struct Treatment: Decodable, Sendable {
        public let id: String
        /// The greeting for the customer.
        public let message: String?
        public let agentMessage: String?
    }

    /// An agent who alerts or is connected.
    public struct Participant: Decodable, Sendable, Equatable {
        public let segment: String
        /// Nil while a consultation waits in a queue.
        public let agent: String?
        public let role: SegmentRole
        public let state: SegmentState
    }

    public let id: String
    public let division: String
    public let mediaType: String
    /// `inbound` or `outbound`.
    public let direction: String
    public let queue: String
    /// `new`, `selfService`, `scheduled`, `waiting`, `alerting`, `dialing`, `connected`, `held`, `parked`,
    /// `snoozed` or `ended`.
    public let state: String
    public let endReason: String?
    public let createdAt: Date
    public let endedAt: Date?
    /// Nil also if it was erased below version floor 3.
    public let erasedAt: Date?
    /// The connected agent.
    public let owner: String?
    /// The position in the queue, from 1, while the conversation waits.
    public let position: Int?
    public let ewt: EstimatedWait?
    public let customerId: String?
    /// True if the person has only claimed to be this customer, for example by typing an address.
    public let customerUnverified: Bool?
    /// How the person is known to be this customer.
    public let customerBasis: CustomerBasis?
    /// True if that is a proof. Only then may the person be told the customer's stored data.
    public let customerProved: Bool?
    /// The `email`, `phone`, `handle` and `externalId` that the conversation was created with.
    public let customer: [String: String]?
    /// The number of the newest message.
    public let messageCount: Int?
    public let treatment: Treatment?
    /// Present if the interaction started in self-service. While it is active, `queue` is only the fallback.
    public let lease: Lease?
    /// The number of its latest entry into a queue.
    public let ticket: Int?
    public let attributes: [String: String]
    public let skills: [SkillRequest]?
    public let segments: [Segment]
    public let priority: Int?
    public let externalId: String?
    public let waitingSince: Date?
    /// `alerting`, `talking` or `held`, during a consultation.
    public let consult: String?
    public let participants: [Participant]?
    public let callback: Callback?
    /// The outside number that the conversation was transferred to.
    public let transferredTo: String?
    public let followUp: FollowUp?
    private let identification: String?

    public var stateValue: ConversationState { ConversationState(rawValue: state) }
    public var mediaTypeValue: MediaType { MediaType(rawValue: mediaType) }

    /// Whether the customer's record may decide its route.
    public var routesByCustomer: Bool { customerId != nil && customerBasis != .claim }

    /// Whether its content was erased together with its customer.
    public var isErased: Bool { identification == "forgotten" }
}

/// One agent's part in a conversation.
public struct Segment: Decodable, Sendable, Equatable {
    public let id: String
    public let queue: String
    public let agent: String
    public let role: String
    public let state: String
    public let offeredAt: Date?
    public let connectedAt: Date?
    public let endedAt: Date?
    public let wrapUpCode: String?
    /// Whether the queue set the code because the agent chose none in time.
    public let wrapUpByDefault: Bool?
    /// The agent's notes from the wrap-up.
    public let notes: String?

    public var roleValue: SegmentRole { SegmentRole(rawValue: role) }
    public var stateValue: SegmentState { SegmentState(rawValue: state) }
}

public enum TransferTarget: Sendable {
    case queue(String)
    case agent(String)

    var body: [String: String] {
        switch self {
        case .queue(let queue): ["queue": queue]
        case .agent(let agent): ["agent": agent]
        }
    }
}
