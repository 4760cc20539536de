public import Primitives

/// A node's view of another node's status (SWIM, sections 3 and 4.2).
public enum MemberStatus: UInt8, Sendable, Hashable, CaseIterable {
    case alive = 1
    /// Some node got no response from it. It can still refute the suspicion.
    case suspect = 2
    /// It did not refute a suspicion in time. Like every status, this is only a hint and removes nothing.
    case dead = 3
    /// It announced that it is leaving.
    case left = 4

    /// Whether the member is active: it is probed, used as a helper and sent updates.
    public var takesPart: Bool { self == .alive || self == .suspect }
}

/// The metadata that a node gossips about itself. It changes only together with the node's incarnation.
public struct MemberMetadata: Sendable, Hashable {
    /// Longest address, zone and version, in bytes of UTF-8.
    public static let textLimit = 255
    /// Longest list of led shards, in bytes: a bit for each of 1,024.
    public static let leadsLimit = 128

    /// Where other nodes reach it, `host:port`.
    public var address: String
    /// The node's failure zone; empty if there are no zones.
    public var zone: String
    /// The program's version.
    public var version: String
    /// How busy its loops are, in thousandths.
    public var load: UInt16
    /// A bitmap of the shards that it leads, lowest number first. It is a hint for routing.
    public var leads: [UInt8]

    public init(address: String = "", zone: String = "", version: String = "", load: UInt16 = 0, leads: [UInt8] = []) {
        self.address = address
        self.zone = zone
        self.version = version
        self.load = load
        self.leads = leads
    }

    public func leads(_ shard: ShardID) -> Bool {
        let byte = Int(shard.number / 8)
        return byte < leads.count && leads[byte] & (1 << (shard.number % 8)) != 0
    }
}

/// A node as another one sees it.
public struct Member: Sendable, Hashable {
    public let id: NodeID
    /// The node raises this itself: to refute an accusation, when its metadata changes, and at each start. An update
    /// with a lower incarnation is stale.
    public var incarnation: UInt64
    public var status: MemberStatus
    public var metadata: MemberMetadata
    /// Since when it has this status here.
    public var since: Instant

    public init(id: NodeID, incarnation: UInt64, status: MemberStatus, metadata: MemberMetadata, since: Instant) {
        self.id = id
        self.incarnation = incarnation
        self.status = status
        self.metadata = metadata
        self.since = since
    }
}

/// A change of a member in this node's view.
public struct MemberChange: Sendable, Hashable {
    public enum Kind: Sendable, Hashable {
        /// It is new, or has returned after it died or left.
        case joined
        case suspected
        /// This node is healthy and gets no response, and enough others (`min(2, n − 2)`) agree that a follower may
        /// look for another leader.
        case confirmed
        /// It refuted a suspicion.
        case refuted
        /// Its metadata or incarnation changed.
        case updated
        case died
        case left
        /// It was dead or gone for so long that it is forgotten.
        case forgotten
    }

    public let kind: Kind
    public let member: Member

    public init(_ kind: Kind, _ member: Member) {
        self.kind = kind
        self.member = member
    }
}
