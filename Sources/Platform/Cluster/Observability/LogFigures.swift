public import Primitives

/// The metrics of a node's replicated log.
public struct LogFigures: Sendable, Equatable, WireValue {
    /// The groups that the node hosts, in order of their numbers.
    public var groups: [GroupFigures] = []
    /// How often the node has become a leader since it started, including for groups that it no longer hosts.
    public var changes = LeaderChanges()
    /// From the proposal of a record to its commit, in the groups that the node leads.
    public var commitTime = LatencyBuckets()
    /// The delay of ticks.
    public var tickLateness = LatencyBuckets()
    /// The largest delay of any tick.
    public var latestTick = TimeSpan.zero
    /// How far the median of the cluster's clocks was ahead of this node's clock at the last check.
    public var clockDistance = TimeSpan.zero
    public var duty = LeaderDuty.leads
    /// Whether the disk refuses entries, or did a moment ago.
    public var isDiskFull = false

    public init() {}

    public func encode(into writer: inout ByteWriter) {
        writer.write(groups)
        writer.write(changes)
        writer.write(commitTime)
        writer.write(tickLateness)
        writer.write(latestTick.microseconds)
        writer.write(clockDistance.microseconds)
        writer.write(duty)
        writer.write(isDiskFull)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        groups = try reader.readList(limit: ShardMap.groupLimit)
        changes = try LeaderChanges(from: &reader)
        commitTime = try LatencyBuckets(from: &reader)
        tickLateness = try LatencyBuckets(from: &reader)
        latestTick = TimeSpan(microseconds: try reader.read(Int64.self))
        clockDistance = TimeSpan(microseconds: try reader.read(Int64.self))
        duty = try LeaderDuty(from: &reader)
        isDiskFull = try reader.readFlag()
    }

    /// Groups that this node leads.
    public var led: Int { groups.count { $0.role == .leader } }
    /// Groups whose local log is damaged or incomplete.
    public var repairing: Int { groups.count { $0.condition != .intact } }
    /// Groups without a known leader.
    public var leaderless: Int { groups.count { !$0.hasLeader } }
}

extension LeaderDuty: WireValue {
    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .leads: writer.write(UInt8(1))
        case .clockIsOff(let distance):
            writer.write(UInt8(2))
            writer.write(distance.microseconds)
        case .diskIsFull: writer.write(UInt8(3))
        case .drains: writer.write(UInt8(4))
        case .linkIsMissing(let peer):
            writer.write(UInt8(5))
            writer.write(peer.name)
        }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        switch try reader.read(UInt8.self) {
        case 1: self = .leads
        case 2: self = .clockIsOff(by: TimeSpan(microseconds: try reader.read(Int64.self)))
        case 3: self = .diskIsFull
        case 4: self = .drains
        case 5: self = .linkIsMissing(to: NodeID(try NodeFigures.text(&reader)))
        case let tag: throw .unknownTag("duty of a node", Int(tag))
        }
    }

    /// All values of ``word``.
    public static let words = ["leads", "clockIsOff", "diskIsFull", "linkIsMissing", "drains"]

    /// The label of this case in metrics.
    public var word: String {
        switch self {
        case .leads: "leads"
        case .clockIsOff: "clockIsOff"
        case .diskIsFull: "diskIsFull"
        case .linkIsMissing: "linkIsMissing"
        case .drains: "drains"
        }
    }
}
