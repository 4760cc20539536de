/// The identity of the node that owns a data directory.
public struct NodeIdentity: Sendable, Equatable, CustomStringConvertible {
    public let cluster: String
    public let node: String
    /// Assigned when the directory is created. A replacement directory has a different one, and so has different
    /// replicas.
    public let generation: UInt64
    /// The newest format that entries and snapshots may have. The log itself decodes neither.
    public let forms: UInt32

    public init(cluster: String, node: String, generation: UInt64, forms: UInt32) {
        self.cluster = cluster
        self.node = node
        self.generation = generation
        self.forms = forms
    }

    public var description: String { "node \(node) of cluster \(cluster), generation \(generation)" }

    /// Returns the directory's stored identity, or nil if it has none yet.
    public static func kept(on disk: any Disk) throws(LogError) -> NodeIdentity? { try DataDirectory.read(disk) }

    static let magic: UInt32 = 0x4449_4454  // "TDID"
    static let formatVersion: UInt32 = 2
    /// A name of a cluster or node, in UTF-8.
    static let nameLimit = 1_024

    /// The identity file (docs/log-format.md, "identity").
    var bytes: [UInt8] {
        var bytes: [UInt8] = []
        bytes.append(little: Self.magic)
        bytes.append(little: Self.formatVersion)
        bytes.append(little: forms)
        bytes.append(little: generation)
        for name in [cluster, node] {
            bytes.append(little: UInt32(name.utf8.count))
            bytes.append(contentsOf: Array(name.utf8))
        }
        bytes.append(little: CRC32C.checksum(bytes))
        return bytes
    }

    /// Owner checksums treat later formats as this one, so that raising the format leaves all other files valid.
    private static let ownerFormat: UInt32 = 23

    /// Names the owner in the header of every other file: the checksum that ends the identity file in format 23.
    package var checksum: UInt32 {
        let bytes = with(format: min(forms, Self.ownerFormat)).bytes
        return bytes.little32(at: bytes.count - 4)
    }

    public func with(format: UInt32) -> NodeIdentity {
        NodeIdentity(cluster: cluster, node: node, generation: generation, forms: format)
    }

    /// Replaces the identity file atomically: after a crash, the directory has either the old or the new one.
    public func store(on disk: any Disk) throws(DiskError) {
        let file = try disk.open(LogPath.identityPart, creating: true)
        defer { file.close() }
        try file.write(bytes, at: 0)
        try file.sync()
        try disk.rename(LogPath.identityPart, to: LogPath.identity)
        try disk.syncDirectory("")
    }

    init(file bytes: [UInt8]) throws(LogError) {
        let version = bytes.little32(at: 4)
        guard bytes.count >= 32, bytes.count <= 32 + 2 * Self.nameLimit, bytes.little32(at: 0) == Self.magic,
            bytes.little32(at: bytes.count - 4) == CRC32C.checksum(bytes, in: 0..<bytes.count - 4)
        else { throw .damaged(LogPath.identity) }
        guard version == Self.formatVersion else {
            throw .unsupportedVersion(file: LogPath.identity, version: version)
        }
        forms = bytes.little32(at: 8)
        generation = bytes.little64(at: 12)
        var place = 20
        var names: [String] = []
        for _ in 0..<2 {
            let length = Int(bytes.little32(at: place))
            guard length <= bytes.count - 4 - (place + 4),
                let name = String(validating: bytes[place + 4..<place + 4 + length], as: UTF8.self)
            else { throw .damaged(LogPath.identity) }
            names.append(name)
            place += 4 + length
        }
        guard place == bytes.count - 4 else { throw .damaged(LogPath.identity) }
        cluster = names[0]
        node = names[1]
    }
}
