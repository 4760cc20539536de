public import Primitives
public import Routing

/// A period in a contact centre: its configuration, its agents, the arriving interactions and timed actions.
///
/// Times count from 0, the beginning. The format of the file: `docs/scenarios.md`.
public struct Scenario: Sendable {
    public var queues: [Queue] = []
    public var groups: [String: [AgentID]] = [:]
    public var agents: [Agent] = []
    /// In the order of the file, which is the order of arrival within one instant.
    public var interactions: [Interaction] = []
    public var answers = Answers()
    /// By time; within one instant in the order of the file.
    public var controls: [Control] = []
    /// The replay stops before this time. Nil runs it to the last event.
    public var until: Instant?

    public init() {}

    /// A queue with all its rules.
    public struct Queue: Sendable {
        public var id: QueueID
        public var rank = RankRules()
        public var routing = RoutingRules()
        public var offers = OfferRules()
        public var callback = CallbackRules()
        public var overflow: Overflow?
        public var assumedHandle: [MediaType: TimeSpan] = [:]
        public var serviceLevel: [MediaType: TimeSpan] = [:]
        public var members: [Membership] = []
        /// Its times count from the scenario's 0.
        public var scores: ScoreTable?

        public init(_ id: QueueID) { self.id = id }
    }

    /// An agent at the beginning.
    public struct Agent: Sendable {
        public var id: AgentID
        public var skills: [HeldSkill] = []
        public var utilization = Utilization()
        public var presence = Presence.available
        public var onQueue = true
        public var idleSince = Instant.zero
        /// The work that is assigned at the start, with its end time.
        public var busyUntil: [Busy] = []
        public var reconnect = TimeSpan.seconds(120)

        public init(_ id: AgentID) { self.id = id }
    }

    public struct Busy: Sendable {
        public var at: Instant
        public var media: MediaType
    }

    /// How a callback's attempt went, and how long the dialling took.
    public struct Dial: Sendable, Equatable {
        public var after: TimeSpan
        public var outcome: DialOutcome

        public init(after: TimeSpan, outcome: DialOutcome) {
            self.after = after
            self.outcome = outcome
        }
    }

    /// The condition on which a customer makes contact again.
    public struct Repeat: Sendable, Equatable {
        /// The interaction that must be completed first.
        public var interaction: String
        /// The agents of whom one must have been its last owner; nil for any.
        public var agents: [AgentID]?

        public init(of interaction: String, agents: [AgentID]? = nil) {
            self.interaction = interaction
            self.agents = agents
        }
    }

    /// A time for which the agent parks an interaction.
    public struct Parking: Sendable {
        /// The handle time before it.
        public var after: TimeSpan
        public var length: TimeSpan
    }

    /// The reason why an interaction is routed again, without being a new entry in its queue's statistics.
    public enum Continuation: String, CaseIterable, Sendable {
        case transfer, followUp
    }

    /// One interaction with its customer's and agent's behaviour.
    public struct Interaction: Sendable {
        public var id: String
        public var at: Instant
        public var queue: QueueID
        public var media = MediaType.voice
        public var priority: Int32 = 0
        public var skills: [SkillRequest] = []
        public var label: String?
        public var contactClass: String?
        /// If set, `at` counts from the completion of that interaction.
        public var repeatOf: Repeat?
        public var excluded: [AgentID] = []
        public var preferred: [PreferredAgent] = []
        public var lastAgent: AgentID?
        public var direct: AgentID?
        /// How long it waits for ``direct`` even while that agent is away.
        public var ownerWait: TimeSpan?
        public var subscriber: AgentID?
        public var continuation: Continuation?
        public var ageOffset = TimeSpan.zero
        /// When its service line opens, if that is closed at its arrival.
        public var opening: Instant?
        public var closing: Instant?
        /// When it is cancelled, unless an agent has it by then.
        public var cancellation: Instant?
        /// In order.
        public var parkings: [Parking] = []
        /// Begun by this agent, on behalf of the queue.
        public var outboundBy: AgentID?
        /// How long it takes once connected; nil until a control ends it.
        public var handle: TimeSpan?
        /// Replaces `handle` if one of these agents is the first to be connected. Routing does not see it.
        public var handleByAgent: [AgentID: TimeSpan] = [:]
        /// How long the customer waits; nil for ever.
        public var patience: TimeSpan?
        /// How long the agent takes for the wrap-up code.
        public var afterContact = TimeSpan.zero
        /// The time that its offers ring, all together, before an agent accepts.
        public var ring = TimeSpan.zero
        /// Where the customer can be called.
        public var number: String?
        /// A callback's time.
        public var scheduledAt: Instant?
        /// A callback's attempts in their order; further ones connect at once.
        public var dial: [Dial] = []
        /// The time within which an agent must be connected.
        public var sla: TimeSpan?
        public var escalations: [Escalation] = []

        /// Whether it runs as a work item entity.
        var hasPlan: Bool { sla != nil || !escalations.isEmpty }

        public init(_ id: String, at: Instant, queue: QueueID) {
            self.id = id
            self.at = at
            self.queue = queue
        }
    }

    /// How agents answer offers. An agent who is not listed accepts at once.
    public struct Answers: Sendable {
        public struct Pair: Sendable, Hashable {
            public var agent: AgentID
            public var interaction: String

            public init(_ agent: AgentID, _ interaction: String) {
                self.agent = agent
                self.interaction = interaction
            }
        }

        public var delay: [Pair: TimeSpan] = [:]
        /// How many of the offers are left to ring out.
        public var unanswered: [Pair: Int] = [:]
        /// How many of the offers are declined.
        public var declined: [Pair: Int] = [:]
        /// How many of the accepted offers get no media.
        public var connectFailed: [Pair: Int] = [:]

        public init() {}
    }

    /// An action at a given time.
    public struct Control: Sendable {
        public enum Action: Sendable {
            /// nil leaves the value unchanged.
            case presence(AgentID, Presence?, onQueue: Bool?)
            case connection(AgentID, isLost: Bool)
            case utilization(AgentID, Utilization)
            case agentSkills(AgentID, [HeldSkill])
            case edit(String, Edit)
            case transfer(String, Transfer)
            case consult(String, AgentID)
            case act(String, Act)
            case callback(String)
            /// Publishes a table, or with nil removes it.
            case scores(QueueID, ScoreTable?)
        }

        public var at: Instant
        public var action: Action

        public init(at: Instant, action: Action) {
            self.at = at
            self.action = action
        }
    }

    /// The changes to a waiting or ringing interaction; nil leaves a field unchanged.
    public struct Edit: Sendable {
        public var priority: Int32?
        public var skills: [SkillRequest]?
        public var queue: QueueID?
        public var routingAgeOffset: TimeSpan?
        /// The agent to wait for first, as after a supervisor's assignment.
        public var direct: AgentID?

        public init(
            priority: Int32? = nil, skills: [SkillRequest]? = nil, queue: QueueID? = nil,
            routingAgeOffset: TimeSpan? = nil
        ) {
            self.priority = priority
            self.skills = skills
            self.queue = queue
            self.routingAgeOffset = routingAgeOffset
        }
    }

    public struct Transfer: Sendable {
        public enum Target: Sendable {
            case queue(QueueID)
            case agent(AgentID)
        }

        public var target: Target
        public var keepsAge = false
        public var priority: Int32?
        public var skills: [SkillRequest]?
        /// Replaces the rest of the original handle time.
        public var handle: TimeSpan?

        public init(
            target: Target, keepsAge: Bool = false, priority: Int32? = nil, skills: [SkillRequest]? = nil,
            handle: TimeSpan? = nil
        ) {
            self.target = target
            self.keepsAge = keepsAge
            self.priority = priority
            self.skills = skills
            self.handle = handle
        }
    }

    public enum Act: String, Sendable, CaseIterable {
        case hold, resume, park, unpark, end
        case completeConsult = "consult/complete"
        case cancelConsult = "consult/cancel"
    }
}
