internal import Primitives

/// Tracks the pushes of other queues to shared agents (docs/decisions/0034-spoken-for.md).
///
/// The longest idle agent is the first choice of all its queues, and they learn that it is busy only two commits after
/// one of them has chosen it. That queue therefore notifies the others with the first commit. They treat the agent as
/// tentatively reserved, and take the next best agent if there is one.
struct SharedAgents: Sendable, Equatable {

    /// The queues of each agent that has several.
    private var queues: [AgentID: [QueueID]] = [:]
    private var pushes: [AgentID: Push] = [:]

    /// Another queue's push: the sequence of the snapshot on which it was based, and its medium.
    private struct Push: Sendable, Equatable {
        let sequence: Instant
        let media: MediaType

        /// Other media may interrupt the pushed work or run beside it, unless it rings alone.
        func blocks(_ other: MediaType) -> Bool { other == media || media.ringsAlone }
    }

    func queues(of agent: AgentID) -> [QueueID] { queues[agent] ?? [] }

    /// A list of one queue stands for the previous list.
    mutating func note(_ known: [QueueID], of agent: AgentID) {
        if known.count != 1, known != queues(of: agent) { queues[agent] = known.isEmpty ? nil : known }
    }

    func isTentativelyReserved(_ agent: AgentID, _ media: MediaType) -> Bool {
        !pushes.isEmpty && pushes[agent]?.blocks(media) ?? false
    }

    /// Counts the seemingly free agents who are tentatively reserved.
    func countTentativelyReserved(_ media: MediaType, among free: [AgentID: AgentSnapshot]) -> Int {
        pushes.count { $0.value.blocks(media) && free[$0.key] != nil }
    }

    mutating func reserveTentatively(_ agent: AgentID, _ media: MediaType, on sequence: Instant) {
        if sequence >= pushes[agent]?.sequence ?? sequence { pushes[agent] = Push(sequence: sequence, media: media) }
    }

    /// A newer snapshot supersedes a push, whatever its outcome. The queue asks for one if none comes.
    mutating func record(_ snapshot: AgentSnapshot) {
        guard !pushes.isEmpty, let push = pushes[snapshot.agent], push.sequence < snapshot.sequence else { return }
        pushes[snapshot.agent] = nil
    }

    mutating func forget(_ agent: AgentID) {
        queues[agent] = nil
        pushes[agent] = nil
    }
}
