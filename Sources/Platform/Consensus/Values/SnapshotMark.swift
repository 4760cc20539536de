public import Primitives

/// A snapshot's metadata: the last entry that it covers, and the configuration at that entry (Raft paper, 7).
///
/// The driver handles the snapshot's bytes. A new group starts from a mark at index 0 that carries its first
/// configuration; a replica that joins later starts from ``SnapshotMark/nothing``.
public struct SnapshotMark: Hashable, Sendable, WireValue, CustomStringConvertible {
    public let index: UInt64
    public let term: UInt64
    public let configuration: GroupConfiguration
    /// The index of the entry that introduced `configuration`. The next change must name it as the one that it
    /// replaces.
    public let configurationIndex: UInt64

    /// The mark of a replica that knows nothing yet. It has no configuration, and does not campaign.
    public static let nothing = SnapshotMark(index: 0, term: 0, configuration: .nobody, configurationIndex: 0)

    public init(index: UInt64, term: UInt64, configuration: GroupConfiguration, configurationIndex: UInt64) {
        self.index = index
        self.term = term
        self.configuration = configuration
        self.configurationIndex = configurationIndex
    }

    /// The mark of the founding replicas of a new group.
    public init(founding configuration: GroupConfiguration) {
        self.init(index: 0, term: 0, configuration: configuration, configurationIndex: 0)
    }

    public var position: LogPosition { LogPosition(index: index, term: term) }
    public var description: String { "\(position) of \(configuration)" }

    public func encode(into writer: inout ByteWriter) {
        writer.writeVariable(index)
        writer.writeVariable(term)
        writer.write(configuration)
        writer.writeVariable(configurationIndex)
    }

    public init(from reader: inout ByteReader) throws(WireError) {
        index = try reader.readVariable()
        term = try reader.readVariable()
        configuration = try reader.read()
        configurationIndex = try reader.readVariable()
    }
}
