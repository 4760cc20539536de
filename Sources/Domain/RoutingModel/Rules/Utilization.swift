public import Primitives

/// How much an agent handles at once (routing-semantics 6): the organization's rules with the agent's own over them.
public struct Utilization: Sendable, Equatable {
    public enum Mode: String, Sendable, CaseIterable, WireValue {  // wire: since=23
        /// A maximum for each medium.
        case perMedia  // wire: tag=0
        /// A weight for each interaction, and a capacity for their sum.
        case weighted  // wire: tag=1
    }

    /// What holds for one medium.
    public struct Medium: Sendable, Equatable {
        public var maximum: Int
        public var mayBeInterruptedBy: MediaSet = []
        /// Without a rule as many fit as without weights.
        public var weight: Int
        /// The agent is kept for this medium once its highest-ranked interaction has waited so long; nil never.
        public var reserveAfter: TimeSpan?
        /// After-contact work keeps every offer away, and not only its own slot.
        public var afterContactWorkBlocksAll: Bool

        public init(_ media: MediaType) {
            maximum = media.defaultMaximum
            weight = 100 / maximum
            afterContactWorkBlocksAll = media.ringsAlone
        }
    }

    public var mode = Mode.perMedia
    /// What the weights may come to.
    public var capacity = 100
    public private(set) var media = MediaType.allCases.map { Medium($0) }
    public var labels: [String: UtilizationRules.Label] = [:]
    /// Whether no call is offered during one that no queue has sent.
    public var countsDirectCalls = false
    /// Media of which nothing more is taken now, whatever is in hand.
    package var closed: MediaSet = []

    public init() {}

    public subscript(media: MediaType) -> Medium {
        get { self.media[Int(media.rawValue)] }
        set { self.media[Int(media.rawValue)] = newValue }
    }

    /// Whether an agent is ever kept for a medium.
    package var reserves: Bool { media.contains { $0.reserveAfter != nil } }

    /// The same with what rules say over it.
    public func overridden(by rules: UtilizationRules) -> Utilization {
        var result = self
        if let mode = rules.mode { result.mode = mode }
        if let capacity = rules.capacity { result.capacity = capacity }
        for (media, rule) in rules.media {
            if let maximum = rule.maximum { result[media].maximum = maximum }
            if let others = rule.mayBeInterruptedBy { result[media].mayBeInterruptedBy = others }
            if let weight = rule.weight { result[media].weight = weight }
            if let reserveAfter = rule.reserveAfter { result[media].reserveAfter = reserveAfter }
            if let blocks = rule.afterContactWorkBlocksAll { result[media].afterContactWorkBlocksAll = blocks }
        }
        result.labels.merge(rules.labels) { $1 }
        if let countsDirectCalls = rules.countsDirectCalls { result.countsDirectCalls = countsDirectCalls }
        return result
    }
}
