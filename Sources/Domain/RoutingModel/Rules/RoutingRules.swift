public import Primitives

/// How a queue chooses among candidates (routing-semantics 3).
public enum Evaluation: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    /// The longest idle agent who has all required skills.
    case allSkills  // wire: tag=0
    /// The agent with all required skills and the highest average proficiency in them.
    case bestAvailableSkills  // wire: tag=1
    /// The longest idle agent, regardless of skills.
    case disregardSkills  // wire: tag=2
    /// The agent with the smallest share of capacity in use.
    case leastLoaded  // wire: tag=3
}

/// Which events start an agent's idle clock in a queue (routing-semantics 3).
public enum IdleClock: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    case any  // wire: tag=0
    case inboundOnly  // wire: tag=1
    case lastInteraction  // wire: tag=2
}

/// How a queue's interactions find their agents, stage by stage (routing-semantics 3 and 4).
// api: shared
public struct RoutingRules: Sendable, Equatable, WireValue {  // wire: since=23
    public var evaluation = Evaluation.allSkills  // api: .choice
    /// With bestAvailableSkills: the number of longest-idle agents to compare. Default: all.
    // api: .integer(1...20_000)
    public var candidateWindow: Int?  // wire: codec=NilAsZero
    public var idleClock = IdleClock.any  // api: .choice
    /// Among equally suited agents, prefers the one with the fewest interactions to the longest idle.
    // api: .flag omitDefault
    public var spread = true  // wire: since=24
    /// How long to wait for the agent of the previous exchange; nil if the queue has no such stage.
    public var lastAgent: TimeSpan?
    public var direct = DirectStage()
    public var preferred = PreferredStage()
    public var method = RoutingMethod.standard
    /// Sorted by `after`.
    public var cascade: [CascadeStep] = []  // wire: limit=Self.stepLimit

    /// The most cascade steps, rings, or rules of the preferred stage.
    static let stepLimit = 100

    public init() {}
}

/// The stage that waits for one named agent, who need not be a member.
public struct DirectStage: Sendable, Equatable, WireValue {  // wire: since=23
    public var wait = TimeSpan.seconds(60)
    /// Where the interaction goes after the wait; nil keeps it in this queue.
    public var backupQueue: QueueID?
    /// Replaces ``wait`` for a follow-up, whose owner may first have to finish another mail.
    public var followUpWait = TimeSpan.seconds(600)  // wire: since=25

    public init() {}
}

/// The stage that waits for an interaction's preferred agents, in a growing pool.
public struct PreferredStage: Sendable, Equatable, WireValue {  // wire: since=23
    /// A step that admits the preferred agents with at least this score.
    public struct Rule: Sendable, Equatable, WireValue {  // wire: since=23
        /// 0 admits any.
        public var minimumScore: Int  // wire: as=varint64
        public var wait: TimeSpan

        public init(minimumScore: Int = 0, wait: TimeSpan = .seconds(5)) {
            self.minimumScore = minimumScore
            self.wait = wait
        }
    }

    public var rules: [Rule] = [Rule()]  // wire: limit=RoutingRules.stepLimit
    public var asksSkills = false

    public init() {}
}

/// The routing method of the last stage, which is called the queue's own stage.
public enum RoutingMethod: Sendable, Equatable, WireValue {  // wire: since=23
    case standard  // wire: tag=0
    case bullseye([Ring])  // wire: tag=1 0.limit=RoutingRules.stepLimit
    case conditionalGroups([ConditionalRule])  // wire: tag=2 0.limit=RoutingRules.stepLimit

    /// All groups that the method can open, without duplicates and in byte order.
    public var groups: [String] {
        switch self {
        case .standard: []
        case .bullseye(let rings): Set(rings.flatMap(\.addGroups)).sorted()
        case .conditionalGroups(let rules): Set(rules.flatMap(\.groups)).sorted()
        }
    }
}

/// A bullseye ring. After `wait`, the interaction leaves it, dropping `dropSkills` and opening `addGroups`.
public struct Ring: Sendable, Equatable, WireValue {  // wire: since=23
    public var wait: TimeSpan
    public var dropSkills: [String]  // wire: limit=RoutingRules.stepLimit
    public var addGroups: [String]  // wire: limit=RoutingRules.stepLimit

    public init(wait: TimeSpan, dropSkills: [String] = [], addGroups: [String] = []) {
        self.wait = wait
        self.dropSkills = dropSkills
        self.addGroups = addGroups
    }
}

/// Opens groups if a queue's metric satisfies a comparison at the moment when the rule becomes current.
public struct ConditionalRule: Sendable, Equatable, WireValue {  // wire: since=23
    public enum Metric: String, Sendable, CaseIterable, WireValue {  // wire: since=23
        /// The estimated wait of a new interaction, in seconds.
        case ewt  // wire: tag=0
        /// The service level of the current half-hour, in percent.
        case serviceLevel  // wire: tag=1
        /// The number of waiting interactions.
        case waiting  // wire: tag=2
    }

    public enum Comparison: String, Sendable, CaseIterable, WireValue {  // wire: since=23
        case lessThan  // wire: tag=0
        case lessThanOrEqual  // wire: tag=1
        case greaterThan  // wire: tag=2
        case greaterThanOrEqual  // wire: tag=3
    }

    public var metric: Metric
    public var queue: QueueID
    public var comparison: Comparison
    public var value: Double
    public var groups: [String]  // wire: limit=RoutingRules.stepLimit
    /// The time until the next rule becomes current.
    public var wait: TimeSpan

    public init(
        metric: Metric, queue: QueueID, comparison: Comparison, value: Double, groups: [String], wait: TimeSpan
    ) {
        self.metric = metric
        self.queue = queue
        self.comparison = comparison
        self.value = value
        self.groups = groups
        self.wait = wait
    }
}

/// Relaxes the required skills of an interaction that has been in the queue for `after`.
public struct CascadeStep: Sendable, Equatable, WireValue {  // wire: since=23
    public var after: TimeSpan
    public var dropSupplementary: Bool
    public var dropSkills: [String]  // wire: limit=RoutingRules.stepLimit
    /// In tenths of a level.
    public var lowerMinimumBy: UInt8

    public init(after: TimeSpan, dropSupplementary: Bool = false, dropSkills: [String] = [], lowerMinimumBy: UInt8 = 0)
    {
        self.after = after
        self.dropSupplementary = dropSupplementary
        self.dropSkills = dropSkills
        self.lowerMinimumBy = lowerMinimumBy
    }
}

/// The action that a queue sends to a conversation whose ticket it will not serve. ``Overflow/Action`` is the
/// configured rule from which it usually derives.
public enum OverflowAction: Sendable, Equatable, WireValue {  // wire: since=23 label="way out"
    case queue(QueueID)  // wire: tag=0
    /// The customer is called back. `boost` is added to the priority.
    case callback(boost: Int32)  // wire: tag=1
    /// The customer is asked to leave a message.
    case message  // wire: tag=2
    case end  // wire: tag=3
    /// The customer cannot be called back: the number is not allowed, or another callback has claimed it.
    case noCall  // wire: tag=4
}

/// When work leaves a queue that cannot serve it, and where it goes (routing-semantics 4). Each exit is a flow-out.
public struct Overflow: Sendable, Equatable, WireValue {  // wire: since=23
    public enum Action: Sendable, Equatable, WireValue {  // wire: since=23
        case queue(QueueID)  // wire: tag=0
        case callback  // wire: tag=1
        case message  // wire: tag=2
        case end  // wire: tag=3
    }

    /// An interaction that would make the waiting list longer than this flows out.
    public var maxWaiting: Int?  // wire: as=UInt64
    /// An interaction that has waited this long flows out.
    public var maxWait: TimeSpan?
    /// Whether all interactions flow out while no agent is on queue.
    public var flowsOutWithoutAgents = false
    /// Whether a waiting interaction flows out when the service line at which it arrived closes.
    public var flowsOutAtClosing = false
    public var action: Action

    public init(action: Action) { self.action = action }
}
