internal import Membership
public import Primitives

/// A node's failure detection metrics since it started.
public struct MembershipFigures: Sendable, Equatable, WireValue {
    /// The local health score: 0 when this node meets its own deadlines, and at most 8.
    public var healthScore: UInt64 = 0
    public var probes: UInt64 = 0
    public var failedProbes: UInt64 = 0
    /// This node's own accusations.
    public var suspicions: UInt64 = 0
    /// Suspicions of other nodes that proved false, because those nodes refuted them.
    public var refuted: UInt64 = 0
    /// Suspicions of this node, which it refuted.
    public var refutations: UInt64 = 0
    public var deaths: UInt64 = 0
    /// How often this node's process was paused.
    public var pauses: UInt64 = 0

    public init() {}

    init(healthScore: Int, _ counters: Swim.Counters) {
        self.healthScore = UInt64(clamping: healthScore)
        probes = counters.probes
        failedProbes = counters.failedProbes
        suspicions = counters.suspicions
        refuted = counters.refuted
        refutations = counters.refutations
        deaths = counters.deaths
        pauses = counters.pauses
    }

    public func encode(into writer: inout ByteWriter) {
        for number in [healthScore, probes, failedProbes, suspicions, refuted, refutations, deaths, pauses] {
            writer.writeVariable(number)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        healthScore = try reader.readVariable()
        probes = try reader.readVariable()
        failedProbes = try reader.readVariable()
        suspicions = try reader.readVariable()
        refuted = try reader.readVariable()
        refutations = try reader.readVariable()
        deaths = try reader.readVariable()
        pauses = try reader.readVariable()
    }
}
