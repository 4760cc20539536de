public import Primitives

/// The separate connections between two nodes, so that one kind of traffic never waits for another.
public enum LinkClass: UInt8, Sendable, CaseIterable, CustomStringConvertible {
    /// Pings, Raft messages and gossip, on a thread that runs no entity code.
    case control = 0
    /// Calls, replies, streams and soft messages.
    case calls = 1
    /// Published events and snapshots.
    case bulk = 2

    public var description: String {
        switch self {
        case .control: "control"
        case .calls: "calls"
        case .bulk: "bulk"
        }
    }
}

/// The handshake that two nodes exchange before a link is up. Both sides check it, and refuse the link on a mismatch.
public struct Hello: WireValue, Equatable {
    public var cluster: String
    public var node: NodeID
    public var linkClass: LinkClass
    /// Changes at each start without a log. Peers then release what the previous incarnation held (forced recovery).
    public var incarnation: UInt64
    /// Hash of the method table and of the founding. It is the same in every release.
    public var methodTable: UInt64
    public var shardCount: UInt32
    /// The number of the node's data directory (``NodeProfile/disk``); 0 without one.
    public var disk: UInt64
    /// From the sender's version floor to the newest that it supports. Carried in the frame header, not in the payload.
    public var formats: FormatRange

    public init(
        cluster: String, node: NodeID, linkClass: LinkClass, incarnation: UInt64, methodTable: UInt64,
        shardCount: UInt32, disk: UInt64 = 0, formats: FormatRange = FormatRange(through: .v23)
    ) {
        self.cluster = cluster
        self.node = node
        self.linkClass = linkClass
        self.incarnation = incarnation
        self.methodTable = methodTable
        self.shardCount = shardCount
        self.disk = disk
        self.formats = formats
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(cluster)
        writer.write(node.name)
        writer.write(linkClass.rawValue)
        writer.write(incarnation)
        writer.write(methodTable)
        writer.write(shardCount)
        writer.write(disk)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        cluster = try reader.readString()
        node = NodeID(try reader.readString())
        let raw = try reader.read(UInt8.self)
        guard let linkClass = LinkClass(rawValue: raw) else { throw .unknownTag("link class", Int(raw)) }
        self.linkClass = linkClass
        incarnation = try reader.read(UInt64.self)
        methodTable = try reader.read(UInt64.self)
        shardCount = try reader.read(UInt32.self)
        disk = try reader.read(UInt64.self)
        formats = FormatRange(through: .v23)
    }

    /// Returns a `hello` or `welcome` frame.
    ///
    /// Nodes of format 23 refuse a longer payload but ignore the header's request number, so the range goes there.
    public func frame(_ type: FrameType) -> Frame {
        Frame(type, request: UInt64(formats.oldest) << 32 | UInt64(formats.newest), payload: encoded)
    }

    /// Reads a `hello` or `welcome` frame. A sender that names no range supports only format 23.
    public init(_ frame: Frame) throws(WireError) {
        try self.init(decoding: frame.payload)
        guard frame.request != 0 else { return }
        formats = FormatRange(oldest: UInt32(frame.request >> 32), newest: UInt32(truncatingIfNeeded: frame.request))
    }
}

/// Carries frames between nodes, real (TLS) or simulated. One link per peer and class, used both ways; the node with
/// the lower id dials. Frames are ordered within a link, but not across links.
public protocol Transport: AnyObject, Sendable {
    /// Queues a frame on a link. Thread-safe; never blocks.
    /// - Returns: false when no link is up or its buffer is full: then nothing was sent.
    func send(_ frame: Frame, to peer: NodeID, on linkClass: LinkClass) -> Bool
    /// Sets the nodes to which links are maintained, and drops all other links.
    func follow(_ members: [ClusterMember])
    /// The links' metrics since the start.
    var linkFigures: LinkFigures { get }
}

extension Transport {
    /// For a transport whose peers are fixed.
    public func follow(_ members: [ClusterMember]) {}
    public var linkFigures: LinkFigures { LinkFigures() }
}

/// The callbacks from the transport to the node. They run on the link's own loop, and must return quickly.
public protocol TransportDelegate: AnyObject, Sendable {
    /// The range that the node offers in a handshake (``Hello/formats``).
    var formats: FormatRange { get }
    /// The link is up: the peer's certificate, name and hello agree.
    func linkUp(_ peer: Hello)
    /// The link is down. Frames that were in flight on it may or may not have arrived.
    func linkDown(_ peer: NodeID, _ linkClass: LinkClass, reason: String)
    /// Frames in the order of their link; never `hello`, `welcome`, `refusal`, `ping` or `pong`.
    func received(_ frames: [Frame], from peer: NodeID, on linkClass: LinkClass)
    /// Handles a request to join, from a node whose certificate matches the request.
    /// - Parameters:
    ///   - digest: the digest of the token that the node presented.
    ///   - answer: called once, on any loop.
    func join(_ request: JoinRequest, digest: [UInt8], answer: @escaping @Sendable (JoinAnswer) -> Void)
}

extension TransportDelegate {
    public var formats: FormatRange { .ours }

    /// Refuses every request, for a node that admits no new members.
    public func join(_ request: JoinRequest, digest: [UInt8], answer: @escaping @Sendable (JoinAnswer) -> Void) {
        answer(.refused("this node takes nobody in"))
    }
}
