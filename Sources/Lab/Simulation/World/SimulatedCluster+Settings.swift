internal import Cluster
internal import Primitives

extension SimulatedCluster {
    struct Settings {
        var nodes = 3
        var shardCount: UInt32 = 16
        /// Copies of each shard; with one, a wiped disk is a forced recovery.
        var replicationFactor = 3
        /// Longest time for a record to become durable.
        var longestCommit = TimeSpan.milliseconds(3)
        /// Small, so that a run takes snapshots, and followers need them.
        var snapshotBytes = 16 << 10
        var trailingEntries: UInt64 = 64
        /// Entries between two comparisons of replicas.
        var checkEvery: UInt64 = 32
        /// Bytes after which a part of a shard's archive ends.
        var archivePartBytes = 400
        /// The size above which a record is logged in fragments; nil for that of production.
        var recordBytes: Int?
        /// The bounds of local delivery, of which each node takes one; empty for that of production.
        var localMessages: [Int] = []
        /// The sizes of placement groups, of which each node takes one; empty for nodes without a directory.
        var groupAgents: [Int] = []
        var needsRetentionPermit = false
        var history = HistorySettings()
        /// The share of syncs that take up to 600 ms, in thousandths.
        var slowSyncs = 0
        /// Largest difference of a clock from virtual time, and its rate in parts per million.
        var clockOffset: Int64 = 0
        var clockDrift: Int64 = 0
        /// Whether nodes report their zones.
        var isOperated = false
        var origin = Origin.newest
        var planted: PlantedBug?

        /// Gives some seeds so few shards that most messages are local, and bounds that most inputs exceed.
        mutating func varyLocalDelivery(seed: UInt64) {
            var random = SeededRandom(seed: ~seed)
            if random.chance(300) { shardCount = random.chance(600) ? 1 : 2 }
            if random.chance(500) { localMessages = (0..<3).map { _ in [0, 1, 3, 8, 256][Int(random.pick(0...4))] } }
        }

        /// Gives some seeds groups that the centre outgrows, and nodes that disagree on their size.
        mutating func varyPlacement(seed: UInt64) {
            var random = SeededRandom(seed: StableHash.combine(seed, StableHash.of("placement")))
            groupAgents = [[1_000], [1_000], [0], [3], [0, 1, 1_000]][Int(random.pick(0...4))]
        }
    }
}
