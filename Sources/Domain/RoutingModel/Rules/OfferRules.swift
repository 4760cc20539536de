public import Primitives

/// The effect of a declined offer on the agent (routing-semantics 5).
public enum DeclineAction: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    case stayAvailable  // wire: tag=0
    case notResponding  // wire: tag=1
}

/// Where a declined interaction goes (routing-semantics 5).
public enum DeclineReturn: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    /// Back to its rank.
    case rank  // wire: tag=0
    /// To the front of its queue.
    case front  // wire: tag=1
}

/// The action for an interaction whose agent is disconnected for too long (routing-semantics 5).
public enum OnAgentLost: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    /// It waits for another agent, and keeps its age.
    case requeue  // wire: tag=0
    case end  // wire: tag=1
}

/// How offers of a queue ring and end (routing-semantics 5).
// api: shared
public struct OfferRules: Sendable, Equatable, WireValue {  // wire: since=23
    /// How long an offer rings.
    // api: .perMedia("AlertSeconds", .wholeSeconds(1...900)) name=alertSeconds
    public var alert: [MediaType: TimeSpan] = [:]
    /// An offer is connected as soon as it rings.
    public var autoAnswer = false  // api: .flag
    public var declineAction = DeclineAction.stayAvailable  // api: .choice
    public var declineReturn = DeclineReturn.rank  // api: .choice
    public var afterContactWork = AfterContactWork.none  // api: .afterContactWork default="none" after=onAgentLost
    /// The action for a customer whose agent is away for longer than its reconnectSeconds.
    public var onAgentLost = OnAgentLost.requeue  // api: .choice

    public init() {}

    public init(alert: [MediaType: TimeSpan] = [:], afterContactWork: AfterContactWork) {
        self.alert = alert
        self.afterContactWork = afterContactWork
    }

    /// Returns how long an offer of this medium rings.
    public func alert(_ media: MediaType) -> TimeSpan { alert[media] ?? media.defaultAlert }
}
