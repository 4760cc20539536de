public import Cryptography
public import Primitives

/// A node's configuration, validated as a whole.
///
/// Written as YAML (`cluster-config/three-nodes/n1.yaml` is a commented example); ``init(yaml:)`` reads it. Paths are
/// relative to the working directory of the process. The code that opens a file checks that it exists.
public struct NodeConfiguration: Sendable, Equatable {
    /// A host name or address with a TCP port.
    public struct Endpoint: Sendable, Equatable, Hashable {
        public var host: String
        public var port: Int

        public init(host: String, port: Int) {
            self.host = host
            self.port = port
        }
    }

    /// Where clients reach the node.
    public struct HTTP: Sendable, Equatable {
        public var endpoint: Endpoint
        /// PEM files; HTTPS if both are there, which is required except on loopback or with `allowPlain`.
        public var certificate: String?
        public var key: String?
        public var minimumTLS: TLSVersion

        public var isSecure: Bool { certificate != nil }
    }

    /// A node of the cluster and where the others reach it.
    public struct Peer: Sendable, Equatable {
        public var node: NodeID
        public var endpoint: Endpoint
    }

    /// PEM files for the links between the nodes.
    public struct TLS: Sendable, Equatable {
        public var authority: String
        public var certificate: String
        public var key: String
    }

    /// The settings of this node's storage.
    public struct DataSettings: Sendable, Equatable {
        /// The directory of the log and the snapshots, created if missing. Each node needs its own.
        public var directory: String
        /// A shard takes a snapshot after this many bytes of records, or after the size of its last snapshot. Less
        /// means a faster restart and a shorter log; more means less work. `snapshotKiB` in the file, default 1 MiB.
        public var snapshotBytes: Int
        /// How long journey events are retained; must be equal on all nodes. `journeyDays` in the file, default 36,500.
        public var journeyAge = TimeSpan.seconds(36_500 * 86_400)
        /// How long the event feed retains events. `feedDays` in the file, default 7.
        public var feedAge = TimeSpan.seconds(7 * 86_400)
        /// How long ended conversations and idle customers stay in memory. `evictAfterSeconds`, default 600.
        public var evictAfter: TimeSpan
        /// How long an ended conversation is kept. `conversationDays` in the file; by default, for ever.
        public var conversationAge: TimeSpan?
        /// How long a busy node collects writes for one round of replication. `commitIntervalMilliseconds`, default 8.
        public var commitInterval: TimeSpan
        /// The most messages within a shard that follow one input without a commit; nil for the default.
        public var localMessages: Int?
        /// The most agents in a placement group; nil for the default.
        public var groupAgents: Int?
    }

    /// The least severe messages that are written.
    public enum LogLevel: String, Sendable, CaseIterable {
        case trace, debug, info, notice, warning, error, critical
    }

    /// How soon a silent node counts as failed.
    public enum Detection: String, Sendable, CaseIterable {
        /// For machines that are busy at times: an election after 1 to 1.5 s of silence.
        case usual
        /// An election after 0.2 to 0.3 s, for machines with spare cores and a quiet network. A node that stalls for
        /// that long loses its leaderships.
        case quick
    }

    /// The name in the certificates of all nodes.
    public var cluster: String
    public var node: NodeID
    /// The node's failure domain (a rack, a room, a data centre); empty if there are no zones.
    public var zone: String
    /// Where this node listens for the others.
    public var listen: Endpoint
    public var http: HTTP
    /// The nodes that found the cluster, this one included, sorted by id; empty for a node that joins.
    public var peers: [Peer]
    /// The settings for joining; nil for a founder.
    public var join: Join?
    /// Where the other nodes reach this one.
    public var advertised: Endpoint
    public var tls: TLS
    public var tokens: Tokens
    public var data: DataSettings
    /// A power of two from 1 to 1,024; equal on all nodes. Default 64.
    public var shardCount: UInt32
    /// Event loops that run entities, 0 to 256; 0 (the default) means one per core.
    public var loops: Int
    /// Default `info`.
    public var logLevel: LogLevel
    /// The replicas of a node that is down for this long are moved to other nodes; zero means never. Default 15
    /// minutes.
    public var replaceAfter: TimeSpan
    /// Should be equal on all nodes. Default `usual`.
    public var detection: Detection
    package var api = API()
}
