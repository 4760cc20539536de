public import Primitives

/// What a declined offer does to the agent (routing-semantics 5).
public enum DeclineAction: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    case stayAvailable  // wire: tag=0
    case notResponding  // wire: tag=1
}

/// Where a declined interaction goes (routing-semantics 5).
public enum DeclineReturn: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    /// To its rank.
    case rank  // wire: tag=0
    /// Before all others of its queue.
    case front  // wire: tag=1
}

/// What becomes of an interaction whose agent is lost for too long (routing-semantics 5).
public enum OnAgentLost: String, Sendable, CaseIterable, WireValue {  // wire: since=23
    /// It waits for the next one, as long as it has.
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

    /// How long an offer of this medium rings.
    public func alert(_ media: MediaType) -> TimeSpan { alert[media] ?? media.defaultAlert }
}
