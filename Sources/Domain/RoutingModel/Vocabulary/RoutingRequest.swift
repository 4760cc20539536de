public import Primitives

/// What an interaction asks of routing; may change as long as it waits (routing-semantics 1, 2 and 4).
public struct RoutingRequest: Sendable, Equatable, WireValue {  // wire: since=23
    public var priority: Int32  // wire: codec=SignedInt32
    public var skills: [SkillRequest]  // wire: limit=Self.skillLimit
    /// So much longer its rank says that it has waited. The reported wait does not change.
    public var ageOffset: TimeSpan  // wire: codec=SignedSpan
    /// Whom it aims at before its queue's own method.
    public var targets: TargetedAgents
    /// When the service line closes at which it came in; nil: never, or it came in elsewhere.
    public var closing: Instant?
    /// Whose it is, for the agent's screen.
    public var customer: CustomerID?
    /// What a treatment says to the agent.
    public var agentMessage: String?
    /// What is known of the customer did not come in time: it is routed as anybody's.
    public var isDegraded = false
    /// The last known status of the service line at which it arrived. The queue keeps its own copy up to date.
    public var line: LineStatus?  // wire: since=24
    /// It arrived while that line was closed, and is not offered before this time.
    public var opening: Instant?  // wire: since=24
    /// The decision tables that chose its queue, skills or priority, in order of evaluation.
    public var decisions: [TableDecision] = []  // wire: since=24 limit=TableDecision.limit
    /// Set while a work item has an escalation due.
    public var recall: Recall?  // wire: since=24

    /// The queue's action as soon as the ticket is waiting: at once, or when its offer ends unaccepted.
    public enum Recall: UInt8, Sendable, WireValue {  // wire: since=24
        /// Notifies the work item, and keeps the ticket.
        case report = 0
        /// Closes the ticket before it can be offered again.
        case release = 1
    }

    package static let skillLimit = 100

    public init(
        priority: Int32 = 0, skills: [SkillRequest] = [], ageOffset: TimeSpan = .zero,
        targets: TargetedAgents = TargetedAgents(), closing: Instant? = nil, customer: CustomerID? = nil
    ) {
        self.priority = priority
        self.skills = skills
        self.ageOffset = ageOffset
        self.targets = targets
        self.closing = closing
        self.customer = customer
    }

    /// Somebody has served it: whom it aimed at is not waited for again.
    package var served: RoutingRequest {
        var copy = self
        (copy.targets.direct, copy.targets.patience, copy.targets.preferred) = (nil, nil, [])
        (copy.opening, copy.targets.subscriber) = (nil, nil)
        return copy
    }

    package var aimingAtNobody: RoutingRequest {
        var copy = self
        copy.targets = TargetedAgents()
        return copy
    }
}
