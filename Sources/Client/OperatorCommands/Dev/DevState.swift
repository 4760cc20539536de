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
    package var sample: SampleStatus

    package init(nodes: Int, sample: SampleStatus) {
        self.nodes = nodes
        self.sample = sample
    }

    /// Returns the state to run with, or throws if `--nodes` or `--sample` contradicts the folder's data.
    package static func resolve(
        stored: DevState?, nodes: Int?, sample: Bool, folder: String
    ) throws(CommandFailure) -> DevState {
        guard let stored else { return DevState(nodes: nodes ?? 1, sample: sample ? .pending : .absent) }
        func conflict(_ fact: String, _ remedy: String) -> CommandFailure {
            CommandFailure(
                .failed, "\(folder) \(fact). \(remedy), use another --dir, or delete the folder. Nothing was started.")
        }
        if let nodes, nodes != stored.nodes {
            throw conflict("was created with --nodes \(stored.nodes), not \(nodes)", "Use --nodes \(stored.nodes)")
        }
        if sample, stored.sample == .absent {
            throw conflict("was created without --sample, which could overwrite its data", "Leave out --sample")
        }
        return stored
    }
}
