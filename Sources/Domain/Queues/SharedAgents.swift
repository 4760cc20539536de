internal import Primitives

/// What queues that share agents know of each other's pushes (docs/decisions/0034-spoken-for.md).
///
/// The agent who has been idle longest is the first choice of all its queues, and they hear that it is busy only two commits
/// after one of them has chosen it. So that one tells the others with the first, and they take the next best where there is one.
struct SharedAgents: Sendable, Equatable {

    /// All queues of those who have several.
    private var queues: [AgentID: [QueueID]] = [:]
    private var pushes: [AgentID: Push] = [:]

    /// Of another queue: on which word of the agent, and of what.
    private struct Push: Sendable, Equatable {
        let sequence: Instant
        let media: MediaType

        /// Other media may interrupt it, or go beside it.
        func blocks(_ other: MediaType) -> Bool { other == media || media.ringsAlone }
    }

    func queues(of agent: AgentID) -> [QueueID] { queues[agent] ?? [] }

    mutating func note(_ known: [QueueID], of agent: AgentID) {
        if known != queues(of: agent) { queues[agent] = known.isEmpty ? nil : known }
    }

    func isTentativelyReserved(_ agent: AgentID, _ media: MediaType) -> Bool {
        !pushes.isEmpty && pushes[agent]?.blocks(media) ?? false
    }

    /// How many of those who seem free are spoken for.
    func countTentativelyReserved(_ media: MediaType, among free: [AgentID: AgentSnapshot]) -> Int {
        pushes.count { $0.value.blocks(media) && free[$0.key] != nil }
    }

    mutating func reserveTentatively(_ agent: AgentID, _ media: MediaType, on sequence: Instant) {
        if sequence >= pushes[agent]?.sequence ?? sequence { pushes[agent] = Push(sequence: sequence, media: media) }
    }

    /// Whatever has become of a push, a later word of the agent counts more; there is one every two seconds.
    mutating func record(_ snapshot: AgentSnapshot) {
        guard !pushes.isEmpty, let push = pushes[snapshot.agent], push.sequence < snapshot.sequence else { return }
        pushes[snapshot.agent] = nil
    }

    mutating func forget(_ agent: AgentID) { (queues[agent], pushes[agent]) = (nil, nil) }
}
