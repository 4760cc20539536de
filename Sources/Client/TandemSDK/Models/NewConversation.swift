/// A request to create a conversation. Set either `queue` or `serviceLine`.
public struct NewConversation: Encodable, Sendable {
    /// Identifiers by which the cluster finds or creates the customer.
    public struct Contact: Encodable, Sendable {
        public var email: String?
        public var phone: String?
        public var handle: String?
        public var externalId: String?

        public init(email: String? = nil, phone: String? = nil, handle: String? = nil, externalId: String? = nil) {
            self.email = email
            self.phone = phone
            self.handle = handle
            self.externalId = externalId
        }
    }

    /// The agents who are asked before the queue's other members.
    public struct Targets: Encodable, Sendable {
        /// Need not be a member of the queue.
        public var direct: String?
        /// For the queue's stage `lastAgent`.
        public var lastAgent: String?
        /// An offer that this member declines or misses is parked with them.
        public var subscriber: String?

        public init() {}
    }

    public var mediaType: String
    /// `outbound` for a conversation that an agent or a program starts.
    public var direction: String?
    /// The agent who starts an outbound conversation; by default the caller.
    public var agent: String?
    /// Makes an outbound conversation one without an agent, which waits in its queue or has a lease.
    public var automated: Bool?
    public var excludedAgents: [String]?
    public var routing: Targets?
    public var queue: String?
    public var serviceLine: String?
    /// The digits that the caller chose in the service line's menu.
    public var menuKeys: String?
    public var skills: [SkillRequest]?
    public var language: String?
    public var priority: Int?
    /// The kind of request, by which predictive routing scores agents. Needs version floor 3.
    public var contactClass: String?
    public var customer: Contact?
    /// True if the person has only claimed these identifiers. Needs version floor 3.
    public var customerUnverified: Bool?
    /// How the person is known. Needs version floor 4.
    public var customerBasis: CustomerBasis?
    public var attributes: [String: String]?
    /// The caller's own name for the conversation; a second request with it returns the first conversation.
    public var externalId: String?
    /// The customer's thread; later requests with it continue the conversation within the queue's threading window.
    public var threadKey: String?
    /// Starts the conversation in self-service, with its queue as the fallback.
    public var lease: NewLease?

    public init(mediaType: String, queue: String? = nil, serviceLine: String? = nil) {
        self.mediaType = mediaType
        self.queue = queue
        self.serviceLine = serviceLine
    }
}

/// A skill that the agent must have, optionally within a range of proficiency from 0 to 5.
public struct SkillRequest: Codable, Sendable {
    public var skill: String
    public var minimumProficiency: Double?
    public var maximumProficiency: Double?
    /// Whether a queue's cascade may drop it.
    public var supplementary: Bool?

    public init(_ skill: String, minimumProficiency: Double? = nil, maximumProficiency: Double? = nil) {
        self.skill = skill
        self.minimumProficiency = minimumProficiency
        self.maximumProficiency = maximumProficiency
    }
}
