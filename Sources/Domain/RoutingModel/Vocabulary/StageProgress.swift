public import Primitives

/// An interaction's progress through the stages of its queue (routing-semantics 4).
public struct StageProgress: Sendable, Equatable, WireValue {
    /// The stages, in the order in which they run.
    public enum Stage: UInt8, Sendable, Comparable {
        case lastAgent = 0
        case direct = 1
        case preferred = 2
        /// The queue's own stage: `standard`, `bullseye` or `conditionalGroups`.
        case own = 3
        /// The ticket is leaving the queue, and is not offered.
        case leaving = 4

        public static func < (left: Stage, right: Stage) -> Bool { left.rawValue < right.rawValue }
    }

    public let stage: Stage
    /// When the stage began. Its clock keeps running through declines, timeouts and failovers.
    public let since: Instant
    /// Whether the ticket has passed the direct stage.
    package let isPastDirect: Bool
    /// For `conditionalGroups`: the number of rules evaluated so far. `groups` has the groups that they opened.
    public private(set) var rulesAsked = 0
    public private(set) var groups: [String] = []

    public init(_ stage: Stage, since: Instant) {
        self.stage = stage
        self.since = since
        isPastDirect = stage > .direct
    }

    /// Creates the progress of a ticket that leaves the queue from an earlier stage.
    package init(leaving earlier: StageProgress, at time: Instant) {
        stage = .leaving
        since = time
        isPastDirect = earlier.isPastDirect
    }

    /// Returns when the next rule becomes current, or nil if all have been evaluated.
    package func nextRule(of rules: [ConditionalRule]) -> Instant? {
        guard rulesAsked < rules.count else { return nil }
        return rules.prefix(rulesAsked).reduce(since) { $0 + $1.wait }
    }

    package mutating func ask(_ rules: [ConditionalRule], holds: Bool) {
        guard rulesAsked < rules.count else { return }
        if holds {
            let known = Set(rules.flatMap(\.groups))
            groups = known.intersection(groups + rules[rulesAsked].groups).sorted()
        }
        rulesAsked += 1
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(stage.rawValue)
        writer.write(since)
        writer.write(isPastDirect)
        writer.writeVariable(UInt64(rulesAsked))
        writer.write(groups)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        stage = try readCase(Stage.self, from: &reader)
        since = try reader.readInstant()
        isPastDirect = try reader.readFlag()
        rulesAsked = Int(clamping: try reader.readVariable())
        groups = try reader.readList(limit: QueueSettings.groupLimit)
    }
}

extension StageProgress.Stage {
    /// Finds the first stage after `last` that applies to an interaction. A nil `last` starts from the beginning.
    package init(after last: Self?, for targets: TargetedAgents, _ rules: RoutingRules) {
        let all: [Self] = [
            targets.subscriber != nil || (targets.lastAgent != nil && rules.lastAgent != nil) ? .lastAgent : nil,
            targets.direct != nil ? .direct : nil,
            targets.preferred.isEmpty ? nil : .preferred,
        ].compactMap(\.self)
        self = all.first { stage in last.map { $0 < stage } ?? true } ?? .own
    }
}
