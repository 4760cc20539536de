/// A queue's configuration. A setting that is nil has its default.
public struct Queue: Decodable, Sendable {
    /// What happens to work that exceeds the queue's limits.
    public struct Overflow: Decodable, Sendable {
        /// `queue`, `callback`, `message` or `end`.
        public let action: String
        public let queue: String?
        public let maxWaiting: Int?
        public let maxWaitSeconds: Double?
    }

    public struct CallbackRules: Decodable, Sendable {
        public let enabled: Bool
        /// The prefixes of the numbers that may be called back.
        public let allowedNumbers: [String]?
    }

    public struct LastAgentStage: Decodable, Sendable {
        public let waitSeconds: Double?
    }

    /// The stages in which work waits for particular agents first.
    public struct RoutingStages: Decodable, Sendable {
        /// Nil if the queue does not wait for the customer's last agent.
        public let lastAgent: LastAgentStage?
    }

    public struct RoutingRules: Decodable, Sendable {
        public let stages: RoutingStages?
    }

    public let id: String
    public let name: String
    public let division: String?
    public let mediaTypes: [MediaType]?
    public let overflow: Overflow?
    public let callback: CallbackRules?
    public let routing: RoutingRules?
    public let wrapUpCodes: [String]?
    /// How long an offer alerts, by media type.
    public let alertSeconds: [String: Double]?
    /// How long a thread continues its conversation, by media type.
    public let threadingHours: [String: Double]?
}
