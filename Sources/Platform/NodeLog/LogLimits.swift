/// Every fixed limit of the log's files.
public enum LogLimits {
    /// A record collects consecutive entries of a group up to this many raw bytes.
    public static let recordBytes = 64 << 10
    /// The maximum size of one entry. Its record then exceeds ``recordBytes``.
    public static let entryBytes = 3 << 20
    /// The maximum raw size of a record. Decoders check it before they allocate.
    public static let rawBytes = entryBytes + 1_024
    /// Entries in one record.
    public static let entriesPerRecord = 4_096
    /// The highest valid index, low enough that adding a record's entries cannot overflow.
    static let index = UInt64.max - UInt64(entriesPerRecord)
    /// Groups of one node; the votes file has a block for each.
    public static let groups = 4_096
    /// Shorter payloads are stored as they are.
    public static let compressFrom = 512
    /// The page size. Each file header and vote slot has its own page, so that a torn write of one cannot damage
    /// another.
    public static let page = 4_096
    /// The unit that a disk writes atomically.
    public static let sector = 512
    /// One block of a snapshot, raw.
    public static let snapshotBlockBytes = 256 << 10
    /// The configuration and the caller's header of a snapshot, each.
    public static let snapshotHeaderBytes = 16 << 20
    /// A whole snapshot file; a peer that announces more is refused.
    public static let snapshotFileBytes: UInt64 = 64 << 30
    /// Snapshots kept for each group.
    public static let snapshotsKept = 2
    /// Bytes that one call of ``WriteAheadLog/prepare()`` zeroes.
    public static let prepareBytes = 1 << 20
}

/// The configurable settings of a log.
public struct LogSettings: Sendable, Equatable {
    /// Length of a segment file in bytes.
    public var segmentBytes: Int
    /// Whether payloads are compressed where it pays.
    public var compresses: Bool
    /// The bytes of the last segment that are reserved for terms, votes and marks once no new segment can be allocated.
    public var voteReserveBytes: Int
    /// The log reports ``LogSpace/reserve`` while the disk has less free.
    public var reserveFreeBytes: UInt64
    /// Emptied segments kept for reuse; more are removed.
    public var spareSegments: Int
    /// A planted fault. Only the simulator sets it.
    public var fault: LogFault

    public init(
        segmentBytes: Int = 64 << 20, compresses: Bool = true, voteReserveBytes: Int = 256 << 10,
        reserveFreeBytes: UInt64 = 256 << 20, spareSegments: Int = 2, fault: LogFault = .none
    ) {
        self.segmentBytes = segmentBytes
        self.compresses = compresses
        self.voteReserveBytes = voteReserveBytes
        self.reserveFreeBytes = reserveFreeBytes
        self.spareSegments = spareSegments
        self.fault = fault
    }

    func validate() throws(LogError) {
        guard segmentBytes % LogLimits.page == 0, (4 * LogLimits.page...1 << 31).contains(segmentBytes) else {
            throw .invalidSettings(
                "a segment has whole pages of 4 KiB, from 16 KiB to 2 GiB, not \(segmentBytes) bytes")
        }
        guard (0...segmentBytes / 4).contains(voteReserveBytes) else {
            throw .invalidSettings("the reserve for votes is at most a quarter of a segment")
        }
        guard spareSegments >= 0 else { throw .invalidSettings("the number of spare segments is negative") }
    }

    /// The longest entry that these segments hold.
    package var entryLimit: Int { min(LogLimits.entryBytes, segmentBytes / 4) }
}

/// Defects that the simulator plants to prove that its checks detect them. No configuration or message can set one.
public enum LogFault: Sendable, Equatable, CaseIterable {
    case none
    /// Syncs do nothing.
    case skipFsync
    /// Completions run before the sync. The log's driver implements this fault.
    case acknowledgeBeforeDurable
    /// Recycled segments are not zeroed, and records from their earlier use are accepted.
    case acceptStaleEpoch
}
