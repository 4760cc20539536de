/// Why a snapshot operation failed. None of these errors affects the log.
public enum SnapshotError: Error, Sendable, Equatable, CustomStringConvertible {
    /// The disk failed; a failed sync ends the process.
    case disk(DiskError)
    /// The file is corrupt. Retain it, and fetch the snapshot from a peer.
    case damaged(String)
    /// More than the named limit.
    case tooLarge(UInt64)
    /// A piece does not follow the previous one. The next must start at this offset.
    case misplaced(expected: UInt64)
    case notFound(group: UInt32, index: UInt64)
    /// An archive part that belongs to the snapshot is unavailable.
    case archive(ArchiveError)

    public var description: String {
        switch self {
        case .disk(let error): "the snapshot's disk failed: \(error)"
        case .damaged(let what): "a snapshot is damaged: \(what); it is kept, fetch it from a peer"
        case .tooLarge(let bytes): "a snapshot of \(bytes) bytes exceeds its limit; nothing was changed"
        case .misplaced(let expected): "the piece does not begin at byte \(expected); nothing was changed"
        case .archive(let error): "\(error)"
        case .notFound(let group, let index): "group \(group) has no snapshot at index \(index)"
        }
    }

    static func onDisk<Result>(_ body: () throws(DiskError) -> Result) throws(SnapshotError) -> Result {
        do { return try body() } catch { throw .disk(error) }
    }
}
