public import Primitives

/// How a queue chooses among candidates (routing-semantics 3).
public enum Evaluation: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    /// All skills asked now are held; the longest idle wins.
    case allSkills  // wire: tag=0
    /// The same, then the highest average proficiency over the skills asked.
    case bestAvailableSkills  // wire: tag=1
    /// The longest idle, whatever is asked.
    case disregardSkills  // wire: tag=2
    /// The smallest share of capacity in use.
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
    /// With bestAvailableSkills: it looks at so many of the longest idle; absent, at all.
    // api: .integer(1...20_000)
    public var candidateWindow: Int?  // wire: codec=NilAsZero
    public var idleClock = IdleClock.any  // api: .choice
    /// Among equally suited agents, prefers the one with the fewest interactions to the longest idle.
    // api: .flag omitDefault
    public var spread = true  // wire: since=24
    /// How long the agent of the previous exchange is waited for; nil where the queue has no such stage.
    public var lastAgent: TimeSpan?
    public var direct = DirectStage()
    public var preferred = PreferredStage()
    public var method = RoutingMethod.standard
    /// By `after`, ascending.
    public var cascade: [CascadeStep] = []  // wire: limit=Self.stepLimit

    /// Steps of a cascade, rings, and rules of the preferred stage.
    static let stepLimit = 100

    public init() {}
}

/// One named agent, member or not, and where to go when the wait for it is over.
public struct DirectStage: Sendable, Equatable, WireValue {  // wire: since=23
    public var wait = TimeSpan.seconds(60)
    /// nil: the queue itself.
    public var backupQueue: QueueID?

    public init() {}
}

/// The agents whom an interaction prefers, in growing pools.
public struct PreferredStage: Sendable, Equatable, WireValue {  // wire: since=23
    /// A step of the pool: all of at least this score.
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

/// The last stage: the queue's own.
public enum RoutingMethod: Sendable, Equatable, WireValue {  // wire: since=23
    case standard  // wire: tag=0
    case bullseye([Ring])  // wire: tag=1 0.limit=RoutingRules.stepLimit
    case conditionalGroups([ConditionalRule])  // wire: tag=2 0.limit=RoutingRules.stepLimit

    /// All groups that it may open, each once, in byte order.
    public var groups: [String] {
        switch self {
        case .standard: []
        case .bullseye(let rings): Set(rings.flatMap(\.addGroups)).sorted()
        case .conditionalGroups(let rules): Set(rules.flatMap(\.groups)).sorted()
        }
    }
}

/// A ring of a bullseye: what changes when it is left after `wait`.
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

/// Opens groups while a metric of a queue fulfils a comparison at the moment at which the rule becomes current.
public struct ConditionalRule: Sendable, Equatable, WireValue {  // wire: since=23
    public enum Metric: String, Sendable, CaseIterable, WireValue {  // wire: since=23
        /// Seconds that a new interaction would wait.
        case ewt  // wire: tag=0
        /// Percent of the running half-hour.
        case serviceLevel  // wire: tag=1
        /// Interactions in the line.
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
    /// Until the next rule becomes current.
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

/// What is asked less of an interaction that has been in the queue for `after`.
public struct CascadeStep: Sendable, Equatable, WireValue {  // wire: since=23
    public var after: TimeSpan
    public var dropSupplementary: Bool
    public var dropSkills: [String]  // wire: limit=RoutingRules.stepLimit
    /// Tenths of a level.
    public var lowerMinimumBy: UInt8

    public init(after: TimeSpan, dropSupplementary: Bool = false, dropSkills: [String] = [], lowerMinimumBy: UInt8 = 0)
    {
        self.after = after
        self.dropSupplementary = dropSupplementary
        self.dropSkills = dropSkills
        self.lowerMinimumBy = lowerMinimumBy
    }
}

/// Where an interaction goes that its queue lets go of.
public enum OverflowAction: Sendable, Equatable, WireValue {  // wire: since=23 label="way out"
    case queue(QueueID)  // wire: tag=0
    /// Its customer is called back. `boost` is added to the priority.
    case callback(boost: Int32)  // wire: tag=1
    /// Its customer is asked to leave a message.
    case message  // wire: tag=2
    case end  // wire: tag=3
    /// Its customer cannot be called: the number is not allowed, or somebody else's callback has it.
    case noCall  // wire: tag=4
}

/// When work leaves a queue that cannot serve it, and where to (routing-semantics 4). Each is a flow-out.
public struct Overflow: Sendable, Equatable, WireValue {  // wire: since=23
    public enum Action: Sendable, Equatable, WireValue {  // wire: since=23
        case queue(QueueID)  // wire: tag=0
        case callback  // wire: tag=1
        case message  // wire: tag=2
        case end  // wire: tag=3
    }

    /// An interaction that would make the line longer flows out.
    public var maxWaiting: Int?  // wire: as=UInt64
    /// So does one that has waited so long.
    public var maxWait: TimeSpan?
    /// Nobody on queue: true lets everything flow out, false keeps it.
    public var flowsOutWithoutAgents = false
    /// So does what still waits when the service line closes at which it came in.
    public var flowsOutAtClosing = false
    public var action: Action

    public init(action: Action) { self.action = action }
}
