/// The choices that a development folder was created with, stored beside the nodes' data.
package struct DevState: Codable, Sendable, Equatable {
    package enum SampleStatus: String, Codable, Sendable {
        /// The folder was created without the sample.
        case absent
        /// The sample was requested and is not completely loaded yet.
        case pending
        case loaded
    }

    package let nodes: Int
    /// Nil if the folder was created without `--shards`.
    private let shards: Int?
    package var sample: SampleStatus

    var shardCount: Int { shards ?? DevLayout.defaultShardCount }

    package init(nodes: Int, shards: Int? = nil, sample: SampleStatus) {
        self.nodes = nodes
        self.shards = shards
        self.sample = sample
    }

    /// Returns the state to run with, or throws if an option contradicts the folder's data.
    package static func resolve(
        stored: DevState?, nodes: Int?, shards: Int? = nil, sample: Bool, folder: String
    ) throws(CommandFailure) -> DevState {
        guard let stored else {
            return DevState(nodes: nodes ?? 1, shards: shards, sample: sample ? .pending : .absent)
        }
        func conflict(_ fact: String, _ remedy: String) -> CommandFailure {
            CommandFailure(
                .failed, "\(folder) \(fact). \(remedy), use another --dir, or delete the folder. Nothing was started.")
        }
        if let nodes, nodes != stored.nodes {
            throw conflict("was created with --nodes \(stored.nodes), not \(nodes)", "Use --nodes \(stored.nodes)")
        }
        if let shards, shards != stored.shardCount {
            throw conflict("was created with --shards \(stored.shardCount), not \(shards)", "Leave out --shards")
        }
        if sample, stored.sample == .absent {
            throw conflict("was created without --sample, which could overwrite its data", "Leave out --sample")
        }
        return stored
    }
}
