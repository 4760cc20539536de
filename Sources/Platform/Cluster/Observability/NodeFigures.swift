public import Primitives

/// A node's metrics at one moment, for operators and monitoring. Counters start when the node does.
public struct NodeFigures: Sendable, Equatable, WireValue {
    /// The maximum length of names and versions, in bytes.
    public static let textLimit = 255
    private static let form: UInt8 = 2
    private static let formWithHost: UInt8 = 3

    public var node: NodeID
    /// The program's version; empty if it is not set.
    public var version = ""
    /// The node's failure zone; empty if it is not set.
    public var zone = ""
    /// When the metrics were collected, by the node's own clock.
    public var time = Instant.zero
    public var isDraining = false
    /// When the node's certificate expires; nil if it has none.
    public var certificateEnds: Instant?
    /// The other nodes of the map to which every class of link is up. `peers` is the number of all other nodes.
    public var linked: UInt64 = 0
    public var peers: UInt64 = 0
    /// The epoch of the node's shard map.
    public var mapEpoch: UInt64 = 0
    public var log = LogFigures()
    public var disk = DiskFigures()
    public var membership = MembershipFigures()
    public var calls = CallFigures()
    public var links = LinkFigures()
    /// Sent to other nodes from format 24 on.
    public var host: HostFigures?

    public init(node: NodeID) { self.node = node }

    /// Whole days until the certificate expires, negative afterwards; nil if the node has none.
    public var certificateDaysLeft: Int64? { daysLeft(until: certificateEnds) }

    /// Whole days until an expiry, negative after it.
    public func daysLeft(until expiry: Instant?) -> Int64? {
        expiry.map { ends in
            let left = (ends - time).microseconds
            let day = TimeSpan.seconds(86_400).microseconds
            return left >= 0 ? left / day : (left + 1) / day - 1
        }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(host == nil ? Self.form : Self.formWithHost)
        writer.write(node.name)
        writer.write(version)
        writer.write(zone)
        writer.write(time)
        writer.write(isDraining)
        writer.write(certificateEnds)
        for number in [linked, peers, mapEpoch] { writer.writeVariable(number) }
        writer.write(log)
        writer.write(disk)
        writer.write(membership)
        writer.write(calls)
        writer.write(links)
        if let host { writer.write(host) }
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        let form = try reader.read(UInt8.self)
        guard form == Self.form || form == Self.formWithHost else {
            throw .unknownTag("form of a node's figures", Int(form))
        }
        node = NodeID(try Self.text(&reader))
        version = try Self.text(&reader)
        zone = try Self.text(&reader)
        time = try reader.readInstant()
        isDraining = try reader.readFlag()
        certificateEnds = try reader.readOptional(Instant.self)
        linked = try reader.readVariable()
        peers = try reader.readVariable()
        mapEpoch = try reader.readVariable()
        log = try LogFigures(from: &reader)
        disk = try DiskFigures(from: &reader)
        membership = try MembershipFigures(from: &reader)
        calls = try CallFigures(from: &reader)
        links = try LinkFigures(from: &reader)
        if form == Self.formWithHost { host = try HostFigures(from: &reader) }
    }

    static func text(_ reader: inout ByteReader) throws(WireError) -> String {
        let text = try reader.readString()
        guard text.utf8.count <= textLimit else { throw .tooLong(text.utf8.count) }
        return text
    }
}
