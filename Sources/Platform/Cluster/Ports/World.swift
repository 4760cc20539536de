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

/// Everything that a node needs of the world, so that the simulator can be one.
public struct NodeWorld: Sendable {
    /// Measures timeouts, elections and gossip.
    public let clock: any NodeClock
    /// The time that entities and their timers see. It differs from ``clock`` only on a node with a test clock.
    public let entityClock: any NodeClock
    /// Shards are spread over these.
    public let loops: [any EntityLoop]
    /// Runs no entity code: membership.
    public let control: any EntityLoop
    public let log: any ShardLog
    /// Keeps what entities put aside; the same as the log's. Without one, the older part of that is lost.
    public let snapshotStorage: (any SnapshotStorage)?
    /// How busy this node is, in thousandths.
    public let load: @Sendable () -> UInt16
    /// What the log's disk has taken.
    public let disk: @Sendable () -> DiskFigures
    /// When the certificate in use ends; nil where the node has none.
    public let certificateEnds: @Sendable () -> Instant?
    /// Nil where the node has no machine of its own, as in the simulator.
    public let host: @Sendable () -> HostFigures?
    /// Seals what entities put aside and not everybody may read.
    public let sealer: any Sealer
    /// Seeds every random decision of the node; another at each start.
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
