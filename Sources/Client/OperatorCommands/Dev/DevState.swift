/// The choices that a development folder was created with, stored beside the nodes' data.
package struct DevState: Codable, Sendable, Equatable {
    package enum SampleStatus: String, Codable, Sendable {
        /// The folder was created without the sample.
        case absent
        /// The sample was requested and is not completely loaded yet.
        case pending
        case loaded
    }

    /// The options of one start.
    package struct Request: Sendable {
        let nodes: Int?
        let port: Int
        let sample: Bool
        let testClock: Bool

        package init(nodes: Int?, port: Int, sample: Bool, testClock: Bool) {
            self.nodes = nodes
            self.port = port
            self.sample = sample
            self.testClock = testClock
        }
    }

    package var nodes: Int
    package var port: Int
    package var sample: SampleStatus
    package var testClock: Bool

    package init(nodes: Int, port: Int, sample: SampleStatus, testClock: Bool) {
        self.nodes = nodes
        self.port = port
        self.sample = sample
        self.testClock = testClock
    }

    /// Returns the state to run with, or throws if the options contradict the folder's data.
    package static func resolve(
        _ request: Request, stored: DevState?, folder: String
    ) throws(CommandFailure) -> DevState {
        guard var state = stored else {
            return DevState(
                nodes: request.nodes ?? 1, port: request.port, sample: request.sample ? .pending : .absent,
                testClock: request.testClock)
        }
        func conflict(_ fact: String, _ remedy: String) -> CommandFailure {
            CommandFailure(
                .failed, "\(folder) \(fact). \(remedy), use another --dir, or delete the folder. Nothing was started.")
        }
        if let nodes = request.nodes, nodes != state.nodes {
            throw conflict("was created with --nodes \(state.nodes), not \(nodes)", "Use --nodes \(state.nodes)")
        }
        if request.sample, state.sample == .absent {
            throw conflict("was created without --sample, which could overwrite its data", "Leave out --sample")
        }
        if state.testClock, !request.testClock {
            throw conflict("has run with --test-clock, so its data may be dated in the future", "Add --test-clock")
        }
        state.port = request.port
        state.testClock = request.testClock
        return state
    }
}
