public import Primitives

/// What a queue went by when it gave a ticket to an agent (routing-semantics 12).
public struct Receipt: Sendable, Equatable {
    /// Who was sought for whom.
    public enum Cause: String, Sendable, CaseIterable, WireValue {  // wire: since=23
        /// An agent for the interaction.
        case interaction  // wire: tag=0
        /// Work for an agent who had got free.
        case agent  // wire: tag=1
        /// Nobody: it was meant for this agent alone.
        case assignment  // wire: tag=2
        /// Nobody: the agent has picked it from the line.
        case taken  // wire: tag=3
        /// Nobody: somebody has given it to the agent, whatever was in hand.
        case forced  // wire: tag=4
    }

    /// An agent who could have been chosen, and what counted for it.
    public struct Candidate: Sendable, Equatable {
        public var agent: AgentID
        /// By the queue's method: the levels of the skills asked, added up in tenths; the share of capacity in use; or the score of
        /// a preferred agent. 0 where only the idle time counts.
        public var merit: Double
        public var idleSince: Instant
        /// The number of interactions that the agent had; 0 where it did not count.
        public var assigned = 0

        public init(_ agent: AgentID, merit: Double = 0, idleSince: Instant) {
            self.agent = agent
            self.merit = merit
            self.idleSince = idleSince
        }
    }

    /// Whom the queue knew of.
    public struct AgentCounts: Sendable, Equatable {
        /// Members, and those of groups that a rule may open.
        public var agents: UInt32
        public var onQueue: UInt32
        /// With room for more work.
        public var free: UInt32
        /// How many of the free ones lack a skill that was asked, by its name.
        public var lacking: [String: UInt32]
        /// How many of the free ones the interaction does not ask: it names them, or they have just declined it.
        public var excluded: UInt32
        /// Members of rings that were not open yet, free or not.
        public var inLaterRings: UInt32

        public init(
            agents: Int, onQueue: Int, free: Int, lacking: [String: UInt32] = [:], excluded: Int = 0,
            inLaterRings: Int = 0
        ) {
            (self.excluded, self.inLaterRings) = (UInt32(clamping: excluded), UInt32(clamping: inLaterRings))
            (self.agents, self.onQueue) = (UInt32(clamping: agents), UInt32(clamping: onQueue))
            (self.free, self.lacking) = (UInt32(clamping: free), lacking)
        }
    }

    public var cause: Cause
    /// Version of the queue's settings.
    public var version: UInt64
    public var ordering: Ordering
    public var evaluation: Evaluation
    public var priority: Int32
    public var waitingSince: Instant
    /// The static key of ``Rank``; smaller is served first.
    public var key: Int64
    /// The key of the next in line, which it went before.
    public var nextKey: Int64?
    /// In a line of so many; 0 for what stood in no line.
    public var position: UInt32
    public var waiting: UInt32
    /// Since when it has stood first in the line; nil at another place.
    public var firstSince: Instant?
    /// The best that other queues had bid to the agent, who chose this one; the highest first, at most ``othersListed``.
    public var beaten: [Rank] = []
    public var stage: StageProgress.Stage
    /// From 1; nil where the queue has none.
    public var ring: UInt32?
    /// When that ring opened.
    public var ringSince: Instant?
    /// The preferred agents whom it had aimed at by then, free or not; the first ``namesListed``.
    public var preferred: [PreferredAgent]
    /// Opened by rings and rules; the first ``namesListed``.
    public var groups: [String]
    /// Asked after relaxation; the first ``namesListed``.
    public var skills: [SkillRequest]
    /// The skills that it came with and that were not asked any more; the first ``namesListed``.
    public var dropped: [String] = []
    /// See ``RoutingRequest/decisions``.
    public var decisions: [TableDecision] = []
    /// Who was chosen, then a few of the others.
    public var candidates: [Candidate]
    /// Where the queue chose; nil where somebody else did.
    public var crew: AgentCounts?

    public init(
        _ cause: Cause, settings: QueueSettings, priority: Int32, waitingSince: Instant, key: Int64,
        nextKey: Int64? = nil, position: Int? = nil, waiting: Int = 0, stage: StageProgress.Stage, ring: Int? = nil,
        preferred: [PreferredAgent] = [], groups: [String] = [], skills: [SkillRequest] = [],
        candidates: [Candidate] = [], crew: AgentCounts? = nil
    ) {
        self.cause = cause
        (version, ordering, evaluation) = (settings.version, settings.rank.ordering, settings.routing.evaluation)
        (self.priority, self.waitingSince, self.key, self.nextKey) = (priority, waitingSince, key, nextKey)
        self.position = UInt32(clamping: position ?? 0)
        self.waiting = position == nil ? 0 : UInt32(clamping: waiting)
        (self.stage, self.ring) = (stage, ring.map { UInt32(clamping: $0) })
        self.preferred = Array(preferred.prefix(Self.namesListed))
        (self.groups, self.skills) = (Array(groups.prefix(Self.namesListed)), Array(skills.prefix(Self.namesListed)))
        (self.candidates, self.crew) = (candidates, crew)
    }

    /// Groups and skills; a decision may make hundreds of offers, which one record of the log has to hold.
    package static let namesListed = 20
    /// Others beside the one who was chosen.
    package static let othersListed = 3

    /// Whether a candidate who was not chosen stands before the one who was, by the queue's method: never, unless the receipt
    /// was altered.
    public var passesSomebody: Bool {
        guard let chosen = candidates.first else { return false }
        let isLowest = evaluation == .leastLoaded && stage != .preferred
        return candidates.dropFirst().contains { other in
            if other.merit != chosen.merit { return isLowest == (other.merit < chosen.merit) }
            if other.assigned != chosen.assigned { return other.assigned < chosen.assigned }
            if other.idleSince != chosen.idleSince { return other.idleSince < chosen.idleSince }
            return other.agent < chosen.agent
        }
    }
}
