public import Primitives

/// A node that is part of the cluster.
public struct ClusterMember: Sendable, Equatable, WireValue {
    public let node: NodeID
    /// The node's number in replica names. It is never given to another node.
    public let number: UInt32
    /// The profile that the node last announced.
    public package(set) var profile: NodeProfile
    /// Whether the node is being drained: it gets no new replicas, and its replicas move away.
    public package(set) var isDraining: Bool

    public init(node: NodeID, number: UInt32, profile: NodeProfile = NodeProfile(), isDraining: Bool = false) {
        self.node = node
        self.number = number
        self.profile = profile
        self.isDraining = isDraining
    }

    /// The node's failure zone; empty if it has not announced one.
    public var zone: String { profile.zone }

    public func encode(into writer: inout ByteWriter) {
        writer.write(node.name)
        writer.write(number)
        writer.write(profile)
        writer.write(isDraining)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        node = NodeID(try reader.readString())
        number = try reader.read(UInt32.self)
        profile = try reader.read()
        isDraining = try reader.readFlag()
    }
}

/// The properties that a node announces to the registry.
public struct NodeProfile: Sendable, Equatable, WireValue {
    /// Longest zone and address, in bytes of UTF-8.
    public static let textLimit = 255

    /// The node's failure zone; empty if there are no zones.
    public var zone: String
    /// The `host:port` at which other nodes reach it; empty if it has not announced one.
    public var address: String
    /// The number that its data directory got at creation, which reveals a replacement by an empty directory. 0 if it
    /// has not announced one.
    public var disk: UInt64
    public var formats: FormatRange

    public init(zone: String = "", address: String = "", disk: UInt64 = 0, formats: FormatRange = .ours) {
        self.zone = zone
        self.address = address
        self.disk = disk
        self.formats = formats
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(zone)
        writer.write(address)
        writer.write(disk)
        writer.write(formats)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        zone = try reader.readString()
        address = try reader.readString()
        guard zone.utf8.count <= Self.textLimit, address.utf8.count <= Self.textLimit else {
            throw .tooLong(max(zone.utf8.count, address.utf8.count))
        }
        disk = try reader.read(UInt64.self)
        formats = try reader.read()
    }
}
