public import Primitives

/// The clock of a node: real, or the simulator's.
public protocol NodeClock: Sendable {
    var now: Instant { get }
}

/// A loop that runs entity code of many shards, one piece of work at a time: an event loop, or the simulator.
public protocol EntityLoop: AnyObject, Sendable {
    /// True while the caller runs on this loop.
    var isCurrent: Bool { get }
    /// Runs `work` on the loop, after what is queued already.
    func execute(_ work: @escaping @Sendable () -> Void)
    /// Runs `work` on the loop after at least `delay`.
    func schedule(after delay: TimeSpan, _ work: @escaping @Sendable () -> Void)
}

/// A node's environment: clocks, loops, log and storage. The simulator supplies its own.
public struct NodeWorld: Sendable {
    /// Measures timeouts, elections and gossip.
    public let clock: any NodeClock
    /// The time that entities and their timers see. It differs from ``clock`` only on a node with a test clock.
    public let entityClock: any NodeClock
    /// Shards are spread over these.
    public let loops: [any EntityLoop]
    /// The loop for membership. It runs no entity code.
    public let control: any EntityLoop
    public let log: any ShardLog
    /// Stores the entities' archives, and must be the log's storage. Without it, older archived entries are lost.
    public let snapshotStorage: (any SnapshotStorage)?
    /// How busy this node is, in thousandths.
    public let load: @Sendable () -> UInt16
    /// The metrics of the log's disk.
    public let disk: @Sendable () -> DiskFigures
    /// When the certificate in use expires; nil if the node has none.
    public let certificateEnds: @Sendable () -> Instant?
    /// Nil where the node has no machine of its own, as in the simulator.
    public let host: @Sendable () -> HostFigures?
    /// Encrypts confidential data that entities archive.
    public let sealer: any Sealer
    /// Seeds every random decision of the node. It differs at each start.
    public let seed: UInt64

    /// - Parameters:
    ///   - entityClock: `clock` if absent.
    ///   - control: the first of `loops` if there is none of its own.
    public init(
        clock: any NodeClock, entityClock: (any NodeClock)? = nil, loops: [any EntityLoop],
        control: (any EntityLoop)? = nil, log: any ShardLog,
        snapshotStorage: (any SnapshotStorage)? = nil,
        load: @escaping @Sendable () -> UInt16 = { 0 }, disk: @escaping @Sendable () -> DiskFigures = { DiskFigures() },
        certificateEnds: @escaping @Sendable () -> Instant? = { nil },
        host: @escaping @Sendable () -> HostFigures? = { nil }, sealer: any Sealer = NoSealer(), seed: UInt64
    ) {
        self.sealer = sealer
        precondition(!loops.isEmpty, "a node needs a loop")
        self.clock = clock
        self.entityClock = entityClock ?? clock
        self.loops = loops
        self.control = control ?? loops[0]
        self.load = load
        self.disk = disk
        self.certificateEnds = certificateEnds
        self.host = host
        self.log = log
        self.snapshotStorage = snapshotStorage
        self.seed = seed
    }
}
